// @tag second-half
/** The accounts of the main exercises' mutants have to agree with their runs, their pictures and their code. */
import assert from 'node:assert/strict';
import { evidenceOf } from '#course/grader/account/account.ts';
import { buildFailurePicture } from '#course/grader/account/picture.ts';
import { listLines } from '#course/grader/account/text.ts';
import { buildFailureSequence } from '#webviews/exercise/failure-sequence.ts';
import { sampleOf } from '#harness/sample.ts';
import { isReached } from '../../../transcripts/kit/reach.ts';
import { packExercises } from '../pack-exercises.ts';
import { sourceGrader } from '../support.ts';

const MAIN_EXERCISES = [
  'circuit-breaker',
  'saga-orchestrator',
  'event-store',
  'projection',
  'raft-election',
  'raft-log',
  'paxos-acceptor',
  'cache-round',
  'rate-limiter-round',
  'scheduler-round',
];

describe('the account of a mutant', function () {
  this.timeout(300_000);
  const grader = sourceGrader({ reuse: true });
  after(() => grader.dispose());

  for (const id of MAIN_EXERCISES.filter((each) => isReached(import.meta.filename, each))) {
    const exercise = packExercises.find((each) => each.id === id);
    for (const { name } of sampleOf(exercise.mutants))
      it(`is consistent: ${id}, ${name}`, async () => {
        const [{ state, account, hasRun, seed }] = (await exercise.gradeMutant(grader, name)).cases;
        assert.equal(state, 'failed');
        assert.ok(account, 'The failure has no account.');
        assertOrder(account);
        assertDrawn(account);
        assertLines(account, await exercise.mutant(name));
        if (hasRun && evidenceOf(account).length > 0) assertSameRun(account, await record(exercise, name, seed));
      });
  }

  /** The run that the learner steps through. */
  async function record(exercise, name, seed) {
    let run;
    const onEvent = (event) => (run = event.run ?? run);
    const grade = (request) => grader.grade({ ...request, seed, record: { schedule: null } }, { onEvent });
    await exercise.gradeMutant({ grade }, name);
    return run;
  }
});

function assertOrder({ events }) {
  const times = events.flatMap(({ at }) => at ?? []);
  assert.deepEqual(
    times,
    times.toSorted((one, other) => one - other),
    'Time runs backward.',
  );
  const lost = events.findLastIndex(({ kind, outcome, finding }) => kind === 'write' && outcome === 'lost' && finding);
  const crash = events.findLastIndex(({ kind, isShown }) => kind === 'crash' && isShown);
  assert.ok(lost <= crash, 'A write is lost, but the picture has no crash after it.');
}

function assertDrawn(account) {
  const evidence = evidenceOf(account).map(({ sentence }, index) => `${index + 1}. ${sentence}`);
  if (evidence.length === 0) return;
  const { subjects, view } = buildFailureSequence(buildFailurePicture(account));
  const drawn = subjects.filter((each) => each.evidence).map((each) => `${each.evidence.number}. ${each.sentence}`);
  assert.deepEqual(drawn, evidence, 'The picture has other evidence.');
  for (const { from, to } of view.rows.flatMap(({ arrows }) => arrows))
    assert.ok(view.lanes[from] && view.lanes[to] && from !== to, 'An arrow lacks a lane.');
  const told = listLines(account).filter(({ number }) => number);
  assert.deepEqual(
    told.map(({ number, text }, index) => `${number}. ${text}`.slice(0, evidence[index]?.length)),
    evidence,
  );
}

function assertLines(account, sources) {
  for (const { kind, place, sentence, finding } of account.events) {
    if (finding && ['write', 'read', 'sync', 'request'].includes(kind)) assert.ok(place, `No line for: ${sentence}`);
    if (!place) continue;
    const line = sources.find(({ path }) => path === place.file)?.text.split('\n')[place.line - 1] ?? '';
    assert.match(line, /^\s*[^\s/*]/, `${place.file}:${place.line} is no code of the learner's: ${sentence}`);
  }
}

function assertSameRun(account, { steps, failure }) {
  const placesOf = (evidence) => evidence.map(({ place }) => place?.line);
  assert.deepEqual(placesOf(failure.evidence), placesOf(evidenceOf(account)), 'The recorded run has other evidence.');
  for (const { step, text } of failure.evidence) assert.ok(step <= steps, `The run has ended before: ${text}`);
}
