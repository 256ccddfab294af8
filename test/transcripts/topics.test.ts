// @tag slow
/** Every scene of the course: what its text says, and below that what the player shows at that moment. */
import assert from 'node:assert/strict';
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { inputWith } from '#shared/contract/simulation/playground.ts';
import type { Told } from '#shared/contract/simulation/simulation.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { describeView } from '#webviews/simulation/views/text.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { print } from '#simulation/scenario/print/print.ts';
import { sceneView } from '#simulation/scenario/moments.ts';
import { buildSavedSession } from '#simulation/scenario/session.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { simulationOf, simulations } from '#simulation/catalog/registry.ts';
import { openInPlayground } from '../simulation/playground/played.ts';
import { restoreSession } from '#harness/sessions.ts';
import { momentOf, Player } from './kit/panel.ts';
import { sightsOfAdvice, sightsOfEvents, sightsOfNodes } from './kit/sights.ts';
import { assertNoBrokenText } from './kit/survey.ts';
import { transcripts } from './kit/transcript.ts';
import { sceneOfFile } from '#harness/scenes.ts';

interface Listed {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  readonly puzzle?: boolean;
  readonly cards?: string[];
}

const topics = new URL('../../exercises/core/topics/', import.meta.url);
const read = (file: string): string => readFileSync(new URL(file, topics), 'utf8');

transcripts('./topics', readdirSync(topics), playTopic, { subjectOf });

function subjectOf(topic: string) {
  const files = globSync(`${topic}/scenarios/*`, { cwd: topics });
  const named = new Set(files.flatMap((file) => read(file).match(/(?<=\bsystem\s+)[\w-]+/g) ?? []));
  return { topic, simulations: [...simulations.keys()].filter((type) => named.has(type)) };
}

async function* playTopic(topic: string): AsyncIterable<string> {
  const { title, scenes = [] } = JSON.parse(read(`${topic}/topic.json`)) as { title: string; scenes?: Listed[] };
  yield `# ${title}`;
  for (const scene of scenes) yield* playScene(topic, scene);
}

async function* playScene(topic: string, { id, title, description, puzzle, cards }: Listed): AsyncIterable<string> {
  const scene = sceneOfFile(new URL(`${topic}/scenarios/${id}.dsim`, topics));
  const run = carryOut(scene, scene.seeds.first);
  assert.equal(scene.title, title);
  assert.deepEqual(compileOrThrow(print(scene)), scene, `${id} changes when it is printed.`);
  assertTeaches(scene, run.remarks, puzzle);
  const saved = buildSavedSession(scene, scene.seeds.first, run);
  const session = restoreSession(saved);
  const subject = { definition: simulationOf(saved), values: saved.values, run: run.run };
  for (const sights of [sightsOfEvents, sightsOfNodes, sightsOfAdvice]) assertNoBrokenText(sights(subject));
  const story = sceneView(scene, run);
  const { goal, moments, claims } = story;
  yield `\n\n## Scene ${id}: ${title}\n${description}`;
  if (goal !== null) yield `Goal: ${goal}`;
  const player = new Player(cards);
  for (const { target, told } of moments) {
    const view = await session.seek(target);
    yield `\n### ${momentOf(view)}`;
    yield* told.flatMap(tell);
    assertNoBrokenText([['panel', [view.nodes, view.elements]]]);
    yield* player.show(view);
  }
  const end = await session.seek({ step: run.run.steps });
  yield `\n### The end: ${momentOf(end)}`;
  yield* player.show(end);
  for (const { text, held } of claims) yield `Claim ${held === null ? 'undecided' : held ? 'held' : 'BROKEN'}: ${text}`;
  yield* solvePuzzle(scene);
  yield* showAnswer(scene, moments.at(-1)?.told.at(-1)?.shown);
}

/** The caption and the pictures of a last page that plays its answer. No claim is about that run. */
async function* showAnswer(scene: Scene, shown): AsyncIterable<string> {
  if (!shown) return;
  const { playThrough, view } = await openInPlayground(scene);
  const { main, twin } = await playThrough(inputWith(view.play, shown.options));
  yield `\n### The answer, with ${shown.options.join(' and ')}\nSays: ${shown.caption}`;
  for (const picture of twin ? [main, twin.main] : [main]) yield* describeView(picture).map((line) => `  ${line}`);
}

/** A scene has a goal and explains what happens. Unless it's a puzzle, it also makes claims and asks a question. */
function assertTeaches({ title, goal, puzzle, claims }: Scene, remarks, isPuzzle = false): void {
  const needs = (what: string, has: unknown): void => assert.ok(has, `“${title}” needs ${what}.`);
  needs('a goal that is a sentence', /\w.*\.$/.test(goal ?? ''));
  needs('another "say"', remarks.filter(({ kind }) => kind === 'say').length >= (isPuzzle ? 1 : 2));
  if (isPuzzle) return needs('a puzzle', puzzle);
  needs('a claim', claims.length > 0);
  const question = remarks.findLast(({ kind }) => kind === 'ask');
  needs('a question with a "because"', question?.explanation);
  needs(
    'a right answer',
    question.answers.some(({ isRight }) => isRight),
  );
  needs(
    'a wrong answer',
    question.answers.some(({ isRight }) => !isRight),
  );
}

/** The pictures after a puzzle's solution, without and with its fix. */
async function* solvePuzzle(scene: Scene): AsyncIterable<string> {
  if (!scene.puzzle) return;
  const { choose, seek, consult, view: first } = await openInPlayground(scene);
  const { solution } = scene.puzzle.level ? await consult({ choices: [] }) : scene.puzzle;
  const { horizon } = await choose({ choices: [...solution], isPaired: true });
  const { play, main, twin, cursor, violations: own } = await seek({ time: horizon });
  const { puzzle, sides } = play;
  const broken = own.filter(({ step }) => step <= cursor.step).map(({ title }) => title);
  yield `\n### The solution: ${puzzle.made.join(' → ')}`;
  yield `Moves: ${first.play.puzzle.moves.map(({ label }) => label).join(' | ')}`;
  for (const [side, { main: view, broken: violations }] of [{ main, broken }, ...(twin ? [twin] : [])].entries()) {
    yield `${sides[side] ?? 'Your run'}:`;
    yield* describeView(view).map((line) => `  ${line}`);
    yield* violations.map((title) => `  VIOLATED ${title}`);
  }
  const { explanation, fix } = puzzle!;
  yield explanation === null ? 'NOT WON' : `Won: ${explanation}`;
  if (fix) yield `The fix ${fix.holds ? 'holds' : 'FAILS'}: ${fix.explanation}`;
}

function tell(told: Told): readonly string[] {
  switch (told.kind) {
    case 'say':
      return [`Says: ${told.text}`];
    case 'ask':
      return [
        `Asks${told.isHypothetical ? ', hypothetically' : ''}: ${told.question}`,
        ...told.answers.map(({ text, isRight }) => `${isRight ? 'Right' : 'Wrong'}: ${text}`),
        `Because: ${told.explanation}`,
      ];
    case 'failure':
      return [`FAILS: ${told.what} ${told.why}`];
  }
}
