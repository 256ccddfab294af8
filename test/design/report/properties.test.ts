// @tag slow
/** What holds for the report about any design. A row's claims are checked in a run of its own, made from its replay. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { sentenceOf, type Breaks, type ReportRow } from '#design/report/answers.ts';
import { buildOverview } from '#design/report/overview.ts';
import { Trial } from '#design/report/trial.ts';
import { whatBreaks } from '#design/report/what-breaks.ts';
import { computeCapacity } from '#design/report/capacity/capacity.ts';
import { ownLoad } from '#design/report/load.ts';
import { maxLoadFactorOf } from '#design/report/capacity/ceilings.ts';
import { buildCapacityReport } from '#design/report/capacity/report.ts';
import { applyCounts, withSizes } from '#design/report/capacity/sizing.ts';
import type { Design } from '#design/run/design.ts';
import { experienceOf } from '#design/run/measurements.ts';
import { designOf } from '../drawings.ts';
import { drawn } from './told.ts';

const optional = (text: string) => fc.constantFrom('', text);

/**
 * Random drawings with small and slow servers, so that a low load is enough for trouble. Each box is named by its id.
 */
const drawings = fc
  .record({
    load: fc.constantFrom(8, 15, 30),
    front: optional('lb --> '),
    behind: fc.subarray(['api --> redis', 'api --> queue --> worker', 'api --> stripe', 'api --> pricing --> db'], {
      maxLength: 2,
    }),
    servers: fc.integer({ min: 1, max: 3 }),
    threads: fc.constantFrom(2, 4, 32),
    retries: optional(', timeout 400 ms, 2 retries'),
    time: fc.constantFrom(10, 40, 80),
    replica: optional(', 1 replica, lag 1 s'),
    goal: fc.constantFrom('p99 below 1 s', 'p99 below 150 ms', 'people see their own writes'),
  })
  .map(({ load, front, behind, servers, threads, retries, time, replica, goal }) =>
    drawn(
      [`users --> ${front}api --> db`, ...behind].join('\n'),
      `users: ${load} requests a second`,
      `api: ${servers} servers, ${threads} at a time${retries}`,
      `db: 2 at a time, ${time} ms, writes ${2 * time} ms${replica}`,
      `goal: ${goal}`,
    ),
  );

/** For each phrase of a row, whether the run shows it. */
function* claimsIn(row: ReportRow, design: Design): Iterable<readonly [string, boolean]> {
  const { scale, schedule, seed, at, counts = [] } = row.replay;
  const end = Math.ceil(Math.max(at, ...schedule.map((each) => each.at)) / 1e6) + (schedule.length > 1 ? 60 : 0);
  const trial = new Trial(applyCounts(design, counts), scale, schedule, seed).runUntil(
    row.cause.includes('empty') ? 62 : end,
  );
  const partOf = (id: string) => trial.plan.parts.find(({ box }) => box.id === id)!;
  const seconds = (id: string) => trial.seconds(partOf(id), [0, trial.now]);
  const arrows = (from: string, to: string) =>
    seconds(from).flatMap((each) => each.arrows.filter((arrow) => arrow.to === partOf(to).node));
  const isFull = (id: string) => seconds(id).some(({ busy }) => busy >= 0.9);
  const checks: readonly (readonly [RegExp, (...names: string[]) => boolean])[] = [
    [/(\w+) can't keep up/g, isFull],
    [/(\w+) is at (?:9[89]|100)% utilization/g, isFull],
    [/reach (\w+), more than it can take/g, isFull],
    [
      /(\w+) runs out of threads waiting for (\w+)/g,
      (id, callee) => isFull(id) && arrows(id, callee).some(({ waiting }) => waiting >= 1),
    ],
    [/calls from (\w+) to (\w+) time out/g, (from, to) => arrows(from, to).some(({ timeouts }) => timeouts > 0)],
    [
      /calls from (\w+) to (\w+) time out and are retried/g,
      (from, to) => arrows(from, to).some(({ retries }) => retries > 0),
    ],
    [/requests to (\w+) time out/g, (to) => arrows('users', to).some(({ timeouts }) => timeouts > 0)],
    [/a replica of (\w+) takes over/g, (id) => trial.takeovers.some(({ node }) => node === partOf(id).node)],
    [/(?:pile up in|the backlog of) (\w+)/g, (id) => seconds(id).some(({ queue }) => queue > 5)],
    [/% errors|% of (?:"\w+" )?requests fail/g, () => experienceOf(trial.users([0, trial.now])).errors > 0],
    [/no errors, but/g, () => experienceOf(trial.users([0, trial.now])).errors < 0.02],
  ];
  for (const [phrase, holds] of checks)
    for (const [words, ...names] of sentenceOf(row).matchAll(phrase)) yield [words, holds(...names)];
}

function* contradictionsIn(design: Design, breaks: Breaks): Iterable<string> {
  const { sizing, limits } = buildCapacityReport(design);
  const { meetsGoals, goals } = buildOverview(design);
  const limit = sentenceOf(breaks.limit);
  if ((breaks.sizing === '') !== (sizing.shortages.length === 0))
    yield 'The runs and the table disagree on a shortage.';
  if (breaks.failures.some(({ replay }) => replay.counts))
    yield 'A failure is tried with other servers than are drawn.';
  if (meetsGoals && /Less load doesn't help|it misses/.test(limit)) yield `The goals are met, but: ${limit}`;
  if (!meetsGoals && /\(\d[\d,.]*× the load\)/.test(limit) && !/\(0\./.test(limit))
    yield `A goal is missed already, but: ${limit}`;
  if (goals.some(({ title, isMet }) => !isMet && title.startsWith('People')) && limit.includes('The goals hold'))
    yield `A goal is missed at any load, but: ${limit}`;
  if (meetsGoals && limits.ceilings.some(({ load }) => load === 0))
    yield 'The goals are met, but one is missed at any load.';

  const horizon = ownLoad(design) * maxLoadFactorOf(ownLoad(design));
  if (limit.includes('misses no goal') && limits.ceilings.some(({ isSoft, load }) => !isSoft && load <= horizon))
    yield `There is a limit, but: ${limit}`;
  if (limits.summary && meetsGoals && breaks.limit.harm !== 'none') yield `There is no limit, but: ${limit}`;

  const boxes = computeCapacity(design);
  for (const row of breaks.failures) {
    const sentence = sentenceOf(row);
    if (breaks.unnoticed.includes(row.cause)) yield `Users don't notice, but: ${sentence}`;
    if (/no errors/.test(sentence) && /% errors|requests fail/.test(sentence))
      yield `With and without errors: ${sentence}`;
    const [, peak, usual, id] =
      /up to ([\d.]+) instead of ([\d.]+) \S+ reach (\w+), more than it can take/.exec(sentence) ?? [];
    const box = boxes.find((each) => each.id === id);
    if (box && (box.utilization * Number(peak)) / Number(usual) < 0.6)
      yield `${id} has the headroom for it, but: ${sentence}`;
  }
}

const texts = await fc.sample(drawings, { seed: 1, numRuns: 8 });

describe('the report about a random design', () => {
  for (const [number, text] of texts.entries()) {
    describe(`number ${number + 1}`, () => {
      const design = designOf(text);
      let breaks: Breaks;
      before(() => void (breaks = whatBreaks(design)));

      it('names only causes that its runs show', () => {
        const claims = [breaks.limit, ...breaks.failures].flatMap((row) =>
          [...claimsIn(row, design)].map(([words, holds]) => ({ words, holds, row: sentenceOf(row) })),
        );
        assert.ok(claims.length > 0, 'No row says anything that we can check.');
        assert.deepEqual(
          claims.filter(({ holds }) => !holds),
          [],
          text,
        );
      });

      it('has no two lines that contradict each other', () => {
        assert.deepEqual([...contradictionsIn(design, breaks)], [], text);
      });

      it('asks for no more servers once it is sized', () => {
        assert.deepEqual(buildCapacityReport(designOf(withSizes(text))).sizing.shortages, [], text);
      });
    });
  }
});
