/** Tells the coach how to run a simulator, and which runs the page allows. */
import type { SimulationDefinition } from '#simulation/catalog/kit/definition.ts';
import { formatTime } from '#simulation/catalog/kit/format.ts';
import { findOwnSimulation, nameOfSimulation, ownSimulations } from '#simulation/catalog/own-simulations.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { simulationName, type SimulationName } from '#simulation/catalog/saved.ts';
import { writeSystemReference } from '#simulation/scenario/reference.ts';
import { buildSetting } from '#simulation/scenario/setting.ts';
import { choiceWords } from '#simulation/scenario/words.ts';
import type { RunSoFar } from '#simulation/what-if/plan.ts';
import { tellLabels } from '#simulation/what-if/recount.ts';
import { tellSampleRun } from '#simulation/what-if/sample.ts';
import { quotedFromCourse } from '../brief.ts';
import type { CoachThread } from '../thread.ts';
import { isHintDue, type AllowedRuns } from './allowed.ts';
import { ABOUT_STEPS } from './manual.ts';

export interface RunInstructions {
  /** The same on every page, so that a provider can cache it. */
  readonly fixed: string;
  /** The language and the simulations that are described. It stays the same while the page does. */
  readonly simulations: string;
  /** The run on the screen, and whether a run is allowed yet. It changes with the moment. */
  readonly moment: string;
}

/** Each description has up to 4,000 tokens, so a long thread keeps only those that it has asked for last. */
const MAX_ASKED_FOR = 2;
/** A long session of a simulator has hundreds of actions. Its setting and its latest actions are what matters. */
const KEPT_LINES = { first: 30, last: 50 };

const HINT_FIRST =
  'This page is an unsolved puzzle, and a run could give its solution away. So make no run yet. Answer a question in words. If they ask for the solution or for a run, give a hint, offer to run it afterward, which counts as watching the solution, and end with {"do": "hint"}.';
const AFTER_HINT =
  'They have had a hint for this puzzle, so you may make a run if they ask for one. It counts as watching the solution.';

/** @param manual says when to run, and how to answer afterward */
export function tellRunInstructions(allowed: AllowedRuns, thread: CoachThread, manual: string): RunInstructions {
  const { screen, puzzle } = allowed;
  const listed = Array.from(simulations.values(), (definition) => tellListed(definition.type, definition));
  const ofPacks = ownSimulations().map(({ type, definition }) => tellListed(nameOfSimulation(type), definition));
  const fixed = [`${manual}\n\n## The simulations`, ...listed].join('\n');
  if (isHintDue(allowed, thread)) return { fixed, simulations: '', moment: HINT_FIRST };
  const described = listDescribed(allowed, thread).map(describe);
  return {
    fixed,
    simulations: [
      ...(ofPacks.length === 0 ? [] : [`Their packs add these simulations:\n${quotedFromCourse(ofPacks.join('\n'))}`]),
      ...(described.length === 0 ? [] : [ABOUT_STEPS, ...described]),
    ].join('\n\n'),
    moment: [screen !== undefined && tellScreen(screen), puzzle !== undefined && AFTER_HINT]
      .filter(Boolean)
      .join('\n\n'),
  };
}

/** The names of its flaws tell the coach which rules it could leave out, before it asks for a description. */
function tellListed(name: string, { title, about = title, parameters }: SimulationDefinition<unknown>): string {
  const flaws = parameters
    .flatMap((parameter) => (parameter.name === 'flaw' ? choiceWords(parameter) : []))
    .flatMap(({ written }) => (written === 'none' ? [] : written));
  return `- ${name}: ${about}${flaws.length === 0 ? '' : `\n  Flaws: ${flaws.join(', ')}`}`;
}

function listDescribed({ screen, described = [] }: AllowedRuns, { said }: CoachThread): SimulationName[] {
  const asked = [...new Set(said.flatMap((line) => line.described ?? []).toReversed())].slice(0, MAX_ASKED_FOR);
  const shown = typeof screen === 'object' ? [screen] : [];
  const types = [...described, ...asked.toReversed()].flatMap((name) =>
    simulations.has(name) ? name : (findOwnSimulation(name)?.type ?? []),
  );
  const others = [...new Set(types)].filter((type) => type !== shown[0]?.type);
  return [...shown, ...others.map((type) => ({ type }))];
}

function describe({ type, design }: SimulationName): string {
  const setting = buildSetting({ ...simulationName({ type, design }), parameters: {} });
  const { example } = setting.definition;
  // A pack's code runs only in its own process, and a design's nodes take no commands.
  const sample = simulations.has(type) ? tellSampleRun(setting) : [];
  const parts = [
    ...writeSystemReference(type, design),
    ...tellLabels(setting),
    ...(sample.length === 0 ? [] : ['### A run with the defaults and without faults, from its start', ...sample]),
    ...(example === undefined ? [] : ['### A whole scenario, for its words', example.replaceAll(/^ +/gmu, '').trim()]),
  ];
  return `# The simulation ${nameOfSimulation(type)}\n\n${quotedFromCourse(parts.join('\n'))}`;
}

function tellScreen(screen: RunSoFar | string): string {
  if (typeof screen === 'string')
    return `The run on their screen can't be continued. ${screen} If they ask for a what-if of it, tell them so. You can still begin a new run of one of the simulations, and must then say that it's not theirs.`;
  const lines = screen.text.split('\n').filter((line) => line !== '' && !/^(?:scenario|until) /u.test(line));
  const left = lines.length - KEPT_LINES.first - KEPT_LINES.last;
  const kept = left > 1 ? lines.toSpliced(KEPT_LINES.first, left, `// ${left} lines are left out`) : lines;
  return `# The run on their screen\n\n"from": "screen" continues this scenario at ${formatTime(screen.time)}.\n\n${quotedFromCourse(kept.join('\n'))}`;
}
