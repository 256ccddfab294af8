/** What the page shows of a step of the walkthrough. It never gets what the candidate still has to find out. */
import type { Conditions } from '../../../shared/contract/conditions.ts';
import type { WalkthroughState, FollowUpView } from '../../../shared/contract/walkthrough.ts';
import { counts, type Confirmations } from '../../../shared/contract/judgment.ts';
import { memoized } from '../../../shared/util/memoized.ts';
import { viewOfDrawing } from '../../../simulation/designs/board/view.ts';
import { linksIn } from '../../../simulation/designs/judge/paths.ts';
import { readModel } from '../../../simulation/designs/model/read-model.ts';
import type { Interview } from '../interview.ts';
import { briefOf, operationTitle } from '../brief.ts';
import { awaitsPrediction, foresightOf, openProblemOf, type FollowUp } from './follow-ups.ts';
import { LOAD_TEST } from './load-test.ts';
import type { Round, Step } from './round.ts';
import type { OpenRound } from './walkthroughs.ts';

/** The panel asks for its state far more often than the round changes. */
const drawingOf = memoized(({ saved: { design } }: Round) => ({
  design,
  drawing: viewOfDrawing(design),
  links: linksIn(readModel(design)),
}));

export function viewOfWalkthrough({ phase, walkthrough }: Interview): WalkthroughState | undefined {
  if (!walkthrough || phase.kind !== 'walkthrough') return undefined;
  const { entry, round } = walkthrough;
  return {
    id: idOfStep(walkthrough),
    change: entry.change,
    ...drawingOf(round),
    brief: briefOf(round.judged.judgment ? round.judged.conditions : entry.conditions),
    sizes: [...(round.judged.judgment?.sizes ?? [])],
    notice: phase.notice ?? '',
    step: viewOfStep(round.step!, entry.conditions, phase.proposals ?? {}, round.saved.confirmed.paths),
  };
}

/** What a change to the drawing did about the problem under discussion; empty if there is nothing to say. */
export function noticeOn(before: Round, { step, judged: { judgment } }: Round): string {
  const problem = before.followUp?.problem;
  if (!problem || problem.id === LOAD_TEST || !judgment) return '';
  if (step?.kind === 'walk') return 'Your change affects this part of the walkthrough.';
  const remains = judgment.findings.some((each) => counts(each) && each.id === problem.id);
  return remains ? "That change doesn't fix it yet." : 'That fixes it.';
}

/** @param proposals a language model's answers, by the id of the question */
function viewOfStep(
  step: Step,
  conditions: Conditions | undefined,
  proposals: Readonly<Record<string, string>>,
  confirmed: Confirmations['paths'],
): WalkthroughState['step'] {
  if (step.kind === 'unreadable') return step;
  if (step.kind === 'follow-up') return viewOfFollowUp(step.followUp);
  const { stop, ...place } = step;
  const { operation, questions } = stop;
  const request = conditions?.requests.find(({ name }) => name === stop.name) ?? stop;
  return {
    ...place,
    operation: operation
      ? {
          title: operationTitle(request, operation.rate),
          path: [...(operation.isConfirmed ? confirmed[stop.name]! : operation.path)],
          hops: [...operation.hops],
        }
      : null,
    questions: questions.map(({ id, text, options, answer }) => {
      const option = proposals[id];
      return { id, text, options: [...options], answer: answer ?? (option ? { option, source: 'model' } : null) };
    }),
  };
}

function viewOfFollowUp(followUp: FollowUp): FollowUpView {
  const { question, boxes, shownBy, tested, isHinted } = followUp;
  const problem = openProblemOf(followUp);
  const predicted = awaitsPrediction(followUp) ? null : followUp.predicted;
  const seen = predicted === null ? undefined : followUp.seen;
  const outcome = seen && {
    impact: seen.impact,
    text: seen.text,
    foresight: foresightOf(followUp),
    hasRun: seen.run !== undefined,
  };
  return {
    kind: 'follow-up',
    question,
    boxes,
    ...(tested !== undefined && { isLoadTest: true }),
    prediction: shownBy ? { predicted, seen: outcome ?? null } : null,
    problem: problem
      ? { statement: isHinted || seen ? problem.statement : null, remedy: isHinted ? problem.remedy : null }
      : null,
  };
}

export function idOfStep({ entry, round: { step, followUp } }: OpenRound): string {
  return `${entry.id} ${step?.kind === 'walk' ? `walk ${step.stop.name}` : (followUp?.id ?? 'unreadable')}`;
}
