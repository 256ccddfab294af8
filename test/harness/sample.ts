/**
 * Scales down long campaigns in CI, which tries a tenth of their cases (`DSM_CAMPAIGNS=sample`). They run in full in
 * `npm run test:full`, with `--changed`, and when their file is named.
 *
 * The sample is fixed, so CI never tries the other cases. Sample only like things, such as seeds or scenes, and never
 * cases that each stand for a feature, such as languages or ways to install. README.md, beside this file, lists them.
 */
const isSample = process.env['DSM_CAMPAIGNS'] === 'sample';

const STRIDE = 10;

/** How many of these seeds to try. */
export function sampleSize(count: number): number {
  return isSample ? Math.ceil(count / STRIDE) : count;
}

/** Every tenth case, beginning with the first. A short list needs a smaller stride. */
export function sampleOf<Case>(cases: readonly Case[], stride = STRIDE): readonly Case[] {
  return cases.filter((_, index) => !isSample || index % stride === 0);
}

/** Returns a `sampleOf` that counts across calls. Otherwise, the first case of every short list would be sampled. */
export function sampleAcrossLists(): <Case>(cases: readonly Case[]) => readonly Case[] {
  let index = 0;
  return (cases) => cases.filter(() => !isSample || index++ % STRIDE === 0);
}
