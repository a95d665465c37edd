// With the user's folder of charts, the stacks would be other ones.
delete process.env['STRONGROOM_CHARTS'];

// CDKTF takes a stack trace for each token and shows none of them. That would double the CPU time of the tests.
const { captureStackTrace } = Error;
Error.captureStackTrace = (target, below) => {
  if (target instanceof Error) captureStackTrace(target, below);
};
