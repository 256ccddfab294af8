/** The error that ends a run at its time limit. */
export class TimeUp extends Error {}
