import { createColors } from 'picocolors';

/** Colours text only on a terminal. The default of picocolors would also colour logs in CI. */
export const colour = createColors(Boolean(process.stdout.isTTY && process.stderr.isTTY) && !process.env['NO_COLOR']);
