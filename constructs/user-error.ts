/** An error that the user can correct. Its message names the place, the value and the way out, and is printed without a stack trace. */
export class UserError extends Error {}
