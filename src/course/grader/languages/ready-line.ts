/**
 * The line that our drivers get in `DSIM_READY`, and print before any of the learner's code runs. Whatever comes before
 * it, such as a shell's banner, and however long that takes, is the machine's doing.
 */
export const READY = 'dsim: ready';
