/** A mistake on the command line or in a test's tag. Its message says all there is to know, so no stack is printed. */
export class UsageError extends Error {}
