// @tag slow
/**
 * A learner plays every built-in design drill, and runs each of its fixes. The text puts each sentence beside what the
 * run measured and what the picture shows.
 */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { NEW_ATTEMPT } from '#course/drills/attempt.ts';
import { DrillSession } from '#course/drills/session.ts';
import { viewOfDrill } from '#course/drills/view.ts';
import { designDrillsOf } from '#course/pack/design-drills/offered.ts';
import { CORE, corePack } from '../course/pack/loaded.ts';
import { localPool } from '#harness/local-pool.ts';
import { transcripts } from './kit/transcript.ts';

const IDS = globSync(`${CORE}/topics/*/designs/*/drills.yaml`).flatMap((file) =>
  parse(readFileSync(file, 'utf8')).drills.map(({ id }) => id),
);

transcripts('./drills', IDS, async function* (id) {
  const drill = designDrillsOf([await corePack()]).find(({ drillId }) => drillId === id);
  const session = new DrillSession(drill, localPool());
  const after = async (...moves) => {
    for (const move of moves) await session.move(move);
    return viewOfDrill(session, false);
  };
  yield* [`${drill.scenario} · ${drill.problem}: ${drill.title}`, drill.situation, drill.goal];
  const watched = await after(drill.test.kind === 'race' ? { kind: 'give-up' } : { kind: 'pick', box: drill.fails });
  assert.equal(watched.sentence.outcome, 'broke');
  assert.equal((await session.tryOut('given')).culprit, drill.fails);
  yield* describeRun(`Watch: ${watched.prediction.text}`, watched, await session.tryOut('given'));
  for (const box of watched.stage.playback?.backedUp ?? []) {
    session.attempt = NEW_ATTEMPT;
    const { prediction } = await after({ kind: 'pick', box });
    yield `  another pick: ${MARKS[prediction.isRight]} ${prediction.text}`;
  }
  for (const { title } of (await after({ kind: 'go-on' }, { kind: 'say', text: '' })).fixes) {
    const design = { fix: title };
    const state = await after({ kind: 'run', design });
    assert.equal(state.sentence.outcome, session.findFix(design).holds ? 'held' : 'broke', title);
    yield* describeRun(`Fix: ${title}`, state, await session.tryOut(design));
    const { text } = state.fixes.find((fix) => fix.title === title).result;
    if (text !== state.sentence.title) yield `  on its card: ${text}`;
  }
  const { strong } = (await after({ kind: 'go-on' }, { kind: 'say', text: '' })).ending;
  yield* ['\nA strong answer', `  ${strong.fix}`, `  ${strong.cost}`];
});

function* describeRun(heading, { sentence, stage }, { fact, culprit }) {
  yield* [`\n${heading}`, `  ${sentence.outcome}: ${sentence.title}`, `  ${sentence.detail}`, `  result: ${fact}`];
  for (const { who, label, result } of (stage.replay ?? stage.report?.failure)?.story.rows ?? [])
    yield `    ${who}: ${label}${result && ` → ${result}`}`;
  if (!stage.playback) return;
  const second = stage.playback.chain[0].second;
  const { boxes, caption, goals } = stage.playback.seconds[second];
  if (culprit) assert.ok(boxes.find((box) => box.id === culprit).trouble, `The picture doesn't mark ${culprit}.`);
  if (stage.event) yield `  event: ${stage.event.text}`;
  yield `  at ${second} s: ${caption}`.trimEnd();
  for (const { id, text, change, trouble, interior } of boxes)
    yield `    ${id}: ${[text, change, trouble && `✗ ${trouble}`].filter(Boolean).join(', ')}${describeInterior(interior)}`;
  for (const { subject, text, isMet } of goals) yield `    ${MARKS[isMet]} ${subject}: ${text}`;
}

const MARKS = { true: '✓', false: '✗', null: '–' };
const CELLS = { idle: '.', busy: 'o', waiting: '=', hot: '#' };

function describeInterior(interior) {
  if (!interior) return '';
  const { rows, cells, caption } = interior;
  return ` [${rows ? rows.map(({ text }) => text).join(' | ') : `${cells.map((state) => CELLS[state]).join('')} ${caption}`}]`;
}
