/** Chooses and builds the sentence under a run's picture. */
import type { Sentence, Telling } from '../../shared/contract/steps.ts';
import type { MainView } from '../../shared/contract/views/main-view.ts';
import { namesOf } from '../../engine/sim/names.ts';
import type { NodeId } from '../../engine/sim/process.ts';
import type { System } from '../../engine/sim/system.ts';
import type { TraceEvent } from '../../engine/sim/trace.ts';
import type { NarratedStep, Narration, RunMoment } from '../catalog/kit/definition.ts';
import { isNotableStep } from '../catalog/kit/routine.ts';
import type { Position } from './cursor.ts';
import { findDrawnNodes, isHiddenStep } from './hidden-nodes.ts';
import { findMilestones, isNamedFault, pickForTimeline } from './milestones.ts';
import { findStepUnderWay, type NarratedRun } from './under-way.ts';
import { narrateEvent } from './view.ts';

interface SentenceInput extends NarratedRun, Pick<NarratedStep<unknown>, 'simulatorAt'> {
  readonly system: System<unknown>;
  readonly main: MainView | undefined;
}

/**
 * Returns two sentences and the timeline's milestones. `now` describes the step at the cursor, for a paused run.
 * `latest` describes the operation under way, for a run that is playing.
 */
export function narrateMoment(run: SentenceInput, { step, time }: Position, moment: () => RunMoment<unknown>): Telling {
  const { definition, system, trace, hidden } = run;
  const isBetweenSteps = time > trace.timeOf(step);
  const nearbyMilestones = findMilestones(definition, trace, namesOf(system), step).filter(
    (each) => !isHiddenStep(trace, each.step, hidden),
  );
  const milestones = pickForTimeline(nearbyMilestones, step, definition.pace);
  if (step === 0) return { now: null, latest: null, milestones };
  if (definition.situation) {
    const latest = toSentence(step, definition.situation(moment()));
    const isQuiet = isBetweenSteps || trace.eventsOf(step).every((event) => definition.isRoutine?.(event));
    return { now: isQuiet ? latest : narrateStep(run, step), latest, milestones };
  }
  const stepUnderWay = findStepUnderWay(
    run,
    step,
    time,
    nearbyMilestones.findLast((each) => each.step <= step)?.step ?? 0,
  );
  const latest = stepUnderWay > 0 ? narrateStep(run, stepUnderWay) : narrateOpening(run, step);
  if (isHiddenStep(trace, step, hidden)) return { now: latest, isRoutine: true, latest, milestones };
  const isRoutine = latest !== null && !isNotableStep(definition, trace, step);
  // Pausing usually lands on a routine step, such as a heartbeat. The sentence then stays with the operation under way,
  // unless the cursor is exactly on a routine step at a later instant.
  const isQuiet =
    isRoutine && (isBetweenSteps || (stepUnderWay > 0 && trace.timeOf(stepUnderWay) === trace.timeOf(step)));
  return { now: isQuiet ? latest : narrateStep(run, step), isRoutine, latest, milestones };
}

/**
 * Builds a step's sentence. The notes that the protocol has recorded say what the step achieved, so they take priority
 * over the message or the timer that triggered it.
 */
function narrateStep({ definition, system, trace, main, simulatorAt }: SentenceInput, step: number): Sentence {
  const nameOf = namesOf(system);
  const whole = definition.narrateStep?.({ trace, step, nameOf, simulatorAt });
  if (whole) return toSentence(step, { ...whole, title: `${whole.title}.` });
  const events = trace.eventsOf(step).map((event) => keepDrawnNodes(event, main));
  const notes = events.filter((event) => event.kind === 'note' && !definition.isRoutine?.(event));
  const findNarratedSend = () => events.find((event) => event.kind === 'send' && definition.narrate(event, nameOf));
  const mainEvent =
    notes.findLast((note) => definition.milestone?.(note, nameOf)) ?? notes.at(-1) ?? findNarratedSend() ?? events[0]!;
  // The sentence has at most two titles, because more would bury the rule below them.
  const leadingEvents = isNamedFault(events[0]!.kind) ? events.slice(0, 1) : notes.slice(0, 1);
  const narrations = [...new Set([...leadingEvents, mainEvent])].map((event) =>
    narrateEvent(definition, event, nameOf, trace),
  );
  const { explanation: rule, reference } = narrations.at(-1)!;
  return { step, title: narrations.map(({ title }) => `${title}.`).join(' '), rule, reference };
}

/** Removes the nodes that aren't in the picture from a partition event, unless that would leave a side empty. */
function keepDrawnNodes(event: TraceEvent, main: MainView | undefined): TraceEvent {
  if (event.kind !== 'partition' || !main) return event;
  const drawn = new Set(findDrawnNodes(main));
  const sides = (event.payload as readonly (readonly NodeId[])[]).map((side) =>
    side.some((node) => drawn.has(node)) ? side.filter((node) => drawn.has(node)) : side,
  );
  return { ...event, payload: sides };
}

function narrateOpening({ definition: { opening } }: SentenceInput, step: number): Sentence | null {
  return opening ? toSentence(step, { ...opening, title: `${opening.title}.` }) : null;
}

function toSentence(step: number, { title, explanation: rule, reference }: Narration): Sentence {
  return { step, title, rule, reference };
}
