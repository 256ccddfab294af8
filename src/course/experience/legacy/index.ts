/** Translates a behavioral round that an earlier release has stored. */
export { listStoredFollowUps } from './round.ts';
