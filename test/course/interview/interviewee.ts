/** A scripted candidate in the deep dive of an interview, and what they see there. */
import { setTimeout } from 'node:timers/promises';
import { divesOf, type Dive } from '../../../src/course/pack/deep-dives/dive.ts';
import { corePack } from '../pack/loaded.ts';
import type { PanelContent } from '../../../src/hosts/vscode/panels/content.ts';
import type { InterviewContract } from '../../../src/shared/contract/interview.ts';
import type { ProbingMove, ProbingState } from '../../../src/shared/contract/probing.ts';
import type { WalkthroughState, Impact, Move } from '../../../src/shared/contract/walkthrough.ts';
import type { Report } from '../../../src/shared/contract/report.ts';

export interface Habits {
  /** By the id of a question. An open one that is missing here gets its last option, such as "Nothing does". */
  readonly says?: Readonly<Record<string, string>>;
  readonly predicts?: Impact;
  /** The drawing that they hand in when a problem comes up. */
  readonly fix?: string;
  readonly defense?: string;
  readonly skips?: boolean;
}

/** Undefined while a run is in progress. */
export function moveOf({ step, design }: WalkthroughState, habits: Habits): Move | undefined {
  const { says = {}, predicts = 'errors', fix = design, defense = '', skips } = habits;
  if (step.kind === 'unreadable' || (step.kind === 'walk' && skips)) return { kind: 'skip' };
  if (step.kind === 'walk') {
    for (const { id, options, answer } of step.questions) {
      const option = options.find((each) => each.id === says[id])?.id ?? answer?.option ?? options.at(-1)!.id;
      if (option !== answer?.option) return { kind: 'choose', question: id, option };
    }
    return { kind: 'confirm', path: step.operation?.path ?? [], answers: {} };
  }
  if (step.prediction?.predicted === null) return { kind: 'predict', impact: predicts };
  if (step.prediction?.seen === null) return undefined;
  return step.problem && fix !== design ? { kind: 'revise', design: fix } : { kind: 'continue', defense };
}

/** Answers all questions about the drawing in a panel, and waits for its runs. */
export async function walkThrough(panel: PanelContent<InterviewContract>, habits: Habits = {}): Promise<void> {
  for (let { walkthrough } = await panel.state(); walkthrough; { walkthrough } = await panel.state()) {
    const move = moveOf(walkthrough, habits);
    await (move ? panel.methods.move({ step: walkthrough.id, move }, new AbortController().signal) : setTimeout(20));
  }
}

/** What the page shows when the candidate makes a move that ends a step. */
export function* toldStep({ step, change, notice }: WalkthroughState, move: Move): Iterable<string> {
  if (move.kind === 'choose' || move.kind === 'predict') return;
  if (notice) yield notice;
  const prefix = change && `After “${change}” `;
  if (step.kind === 'unreadable') yield `${prefix}Can't be judged: ${step.why}`;
  if (step.kind === 'walk') {
    yield `${prefix}${step.operation?.title ?? 'The design as a whole'}`;
    if (step.operation) yield `  ${step.operation.hops.map(({ from, to }) => `${from} → ${to}`).join(', ')}`;
    for (const { id, text, options, answer } of step.questions) {
      const label = options.find((option) => option.id === answer?.option)?.label;
      yield `  [${id}] ${text} ${answer ? `${label} (says the ${answer.source})` : 'Open.'}`;
    }
  }
  if (step.kind === 'follow-up') {
    const { predicted, seen } = step.prediction ?? {};
    yield `${prefix}${step.question}`;
    if (seen && !predicted) yield `  The run: ${seen.text}`;
    if (seen && predicted) yield `  predicts ${predicted}, sees ${seen.impact} (${seen.foresight}): ${seen.text}`;
    if (step.problem?.statement) yield `  The problem: ${step.problem.statement}`;
  }
  if (move.kind !== 'confirm') yield `  → ${move.kind}`;
}

export function* toldReport({ headline, caveat, challenges, estimates, miscalculations, next }: Report) {
  yield* [headline, caveat];
  yield* challenges.map(({ standing, title, fact }) => `  ${standing}: ${title}. ${fact}`);
  yield* estimates.map(({ ask, given, right }) => `  ${right === null ? '–' : right ? '✓' : '✗'} ${ask}: ${given}`);
  yield* miscalculations.map((text) => `  ✗ ${text}`);
  yield `Practice next: ${next.text} [${Object.values(next.exercise ?? {}).join(' ')}]`;
}

/** Takes the first approach that fits, and answers each follow-up on it right. */
export function expertMove({ title, step }: ProbingState, dives: readonly Dive[]): ProbingMove {
  if (!step) return { kind: 'next' };
  if (step.kind === 'open') return { kind: 'say', text: 'I would start with the simplest approach that fits.' };
  if (step.kind === 'flow') return { kind: 'check' };
  const { approaches } = dives.find((dive) => dive.title === title)!;
  const approach = approaches.find(({ unfit }) => unfit === undefined)!;
  if (step.kind === 'approach') return { kind: 'pick', id: approach.id };
  const probe = approach.probes.find(({ ask }) => ask === step.question);
  if (probe?.kind === 'number') return { kind: 'number', text: probe.value.toFixed(2) };
  if (probe?.kind !== 'choice') return { kind: 'pass' };
  return { kind: 'pick', id: String(probe.options.findIndex(({ pushback }) => pushback === undefined)) };
}

/** Of a scenario of the built-in course. */
export async function coreDives(questionId: string): Promise<Dive[]> {
  const pack = await corePack();
  const questions = pack.modules.flatMap(({ topics }) => topics.flatMap((topic) => topic.questions));
  return questions.flatMap((question) => (question.questionId === questionId ? divesOf(pack, question) : []));
}
