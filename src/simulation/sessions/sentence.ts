/**
 * Chooses and builds the sentence under a run's picture. There are two kinds. An event's sentence carries its time, so
 * it stays true. The situation is computed from the present state, and follows once the latest event has been read.
 */
import type { GroupView } from '../../shared/contract/elements.ts';
import type { Sentence, Telling } from '../../shared/contract/steps.ts';
import type { MainView } from '../../shared/contract/views/main-view.ts';
import type { Tone } from '../../shared/contract/views/tone.ts';
import { namesOf } from '../../engine/sim/names.ts';
import type { NodeId } from '../../engine/sim/process.ts';
import type { System } from '../../engine/sim/system.ts';
import type { TraceEvent } from '../../engine/sim/trace.ts';
import type { NarratedStep, Narration, PicturedMoment } from '../catalog/kit/definition.ts';
import { isNotableStep } from '../catalog/kit/routine.ts';
import type { Position } from './cursor.ts';
import { findDrawnNodes, isHiddenStep } from './hidden-nodes.ts';
import { findMilestones, isNamedFault, pickForTimeline } from './milestones.ts';
import { narratePartition } from './partition.ts';
import { findStepUnderWay, type NarratedRun } from './under-way.ts';
import { narrateEvent } from './view.ts';

/** An event's sentence stays for this many seconds of playback, before the situation follows it. */
const READING_SECONDS = 4;

interface SentenceInput extends NarratedRun, Pick<NarratedStep<unknown>, 'simulatorAt'> {
  readonly system: System<unknown>;
  readonly main: MainView | undefined;
  readonly groups: readonly GroupView[];
  /** Whether no step follows the cursor. Playback stops there, so no sentence grows old. */
  readonly isAtRest: boolean;
}

/**
 * Returns two sentences and the timeline's milestones. `now` describes the step at the cursor, for a paused run.
 * `latest` describes the operation under way, or else how things stand, for a run that is playing.
 */
export function narrateMoment(
  run: SentenceInput,
  { step, time }: Position,
  moment: () => PicturedMoment<unknown>,
): Telling {
  const { definition, system, trace, hidden } = run;
  const isBetweenSteps = time > trace.timeOf(step);
  const nearbyMilestones = findMilestones(definition, trace, namesOf(system), step).filter(
    (each) => !isHiddenStep(trace, each.step, hidden),
  );
  const milestones = pickForTimeline(nearbyMilestones, step, definition.pace);
  if (step === 0) return { now: null, latest: null, milestones };
  const present = moment();
  const situation = toSentence(step, definition.situation?.(present));
  const milestoneStep = nearbyMilestones.findLast((each) => each.step <= step)?.step ?? 0;
  const stepUnderWay = definition.prefersSituation
    ? 0
    : findStepUnderWay({ ...run, skipsRetries: situation !== null }, step, time, milestoneStep);
  const aftermath = situation && hasFault(present) ? `${situation.title} ${situation.rule}` : undefined;
  const isRead =
    stepUnderWay === 0 ||
    hasOnlyRoutineNotes(run, stepUnderWay) ||
    (!(aftermath && run.isAtRest) && time - trace.timeOf(stepUnderWay) >= READING_SECONDS * definition.pace);
  // What a fault means is told beside an event that may never give way to it: the last event of a run at rest, or a
  // plain milestone, which recurs whatever has failed, as a window's end does.
  const mayHideFault = (told: number): boolean =>
    run.isAtRest || nearbyMilestones.some((each) => each.step === told && each.tone === 'plain');
  const tell = (told: number): Sentence => {
    const sentence = narrateStep(run, told);
    const addsNews = aftermath && mayHideFault(told) && situation?.title !== sentence.title;
    return addsNews ? { ...sentence, situation: aftermath } : sentence;
  };
  const latest =
    (isRead && situation) || (stepUnderWay > 0 ? tell(stepUnderWay) : toSentence(step, definition.opening));
  if (isHiddenStep(trace, step, hidden)) return { now: latest, isRoutine: true, latest, milestones };
  const isRoutine = latest !== null && !isNotableStep(definition, trace, step);
  // Pausing usually lands on a routine step, such as a heartbeat. The sentence then stays with the operation under way,
  // unless the cursor is exactly on a routine step at a later instant.
  const isQuiet = isBetweenSteps
    ? isRoutine || (isRead && situation !== null)
    : isRoutine && stepUnderWay > 0 && trace.timeOf(stepUnderWay) === trace.timeOf(step);
  return { now: isQuiet ? latest : tell(step), isRoutine, latest, milestones };
}

/** A routine note may be a milestone, as a symptom is. The situation, which names the cause, is told in its place. */
function hasOnlyRoutineNotes({ definition, trace }: NarratedRun, step: number): boolean {
  const notes = trace.eventsOf(step).filter(({ kind }) => kind === 'note');
  return notes.length > 0 && notes.every((note) => definition.isRoutine?.(note));
}

const hasFault = ({ simulator: { nodes, network } }: PicturedMoment<unknown>): boolean =>
  nodes.some(({ status }) => status !== 'up') || network.cuts().length > 0;

function narrateStep(run: SentenceInput, step: number): Sentence {
  const { definition, system, trace, main, groups, simulatorAt } = run;
  const nameOf = namesOf(system);
  const whole = definition.narrateStep?.({ trace, step, nameOf, simulatorAt });
  const time = trace.timeOf(step);
  if (whole) return toSentence(step, { ...whole, time })!;
  const narrations = pickEvents(run, step).map((event) => {
    if (event.kind !== 'partition') return narrateEvent(definition, event, nameOf, trace);
    const drawn = new Set(main && findDrawnNodes(main));
    return narratePartition(event.payload as NodeId[][], { nameOf, nodeCount: system.nodes.length, groups, drawn });
  });
  return toSentence(step, { ...narrations.at(-1)!, title: narrations.map(({ title }) => title).join('. '), time })!;
}

/**
 * Picks the events that a step's sentence tells, with the most important one last. The notes that the protocol has
 * recorded say what the step achieved, so they take priority over the message or the timer that triggered it.
 */
function pickEvents({ definition, system, trace }: SentenceInput, step: number): TraceEvent[] {
  const nameOf = namesOf(system);
  const events = trace.eventsOf(step);
  const notes = events.filter((event) => event.kind === 'note' && !definition.isRoutine?.(event));
  const milestones = notes.filter((note) => definition.milestone?.(note, nameOf));
  const findMilestone = (tone: Tone) =>
    milestones.findLast((note) => definition.milestone?.(note, nameOf)?.tone === tone);
  const mainEvent =
    findMilestone('bad') ??
    findMilestone('warning') ??
    milestones.at(-1) ??
    notes.at(-1) ??
    events.find((event) => event.kind === 'send' && definition.narrate(event, nameOf)) ??
    events[0]!;
  // The sentence has at most two titles, because more would bury the rule below them.
  const leadingEvents = isNamedFault(events[0]!.kind) ? events.slice(0, 1) : notes.slice(0, 1);
  return [...new Set([...leadingEvents, mainEvent])];
}

function toSentence(step: number, narration: Narration | undefined): Sentence | null {
  if (!narration) return null;
  const { title, explanation: rule, reference, time } = narration;
  return { step, title: `${title}.`, rule, reference, ...(time !== undefined && { time }) };
}
