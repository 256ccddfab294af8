/** What follows from a translation in a challenge: a proposal to confirm, a question, or a move that was made in words. */
import type { ChallengeMove, Prediction, TrialView } from '../../../shared/contract/challenge-step.ts';
import { SOMETHING_ELSE } from '../../../shared/contract/challenge.ts';
import { findFlowBlocks } from '../../../design/drawing/reading/flow-blocks.ts';
import { withFlowEdit } from '../../../design/flow/flow-edit.ts';
import { makeMove } from '../challenges/round.ts';
import { buildInterviewAgenda } from '../challenges/scenario.ts';
import { viewOfChallenge } from '../challenges/view.ts';
import type { Interview } from '../interview.ts';
import { Words } from '../quotes.ts';
import { latestIn, turnsOf, withLine } from './conversation.ts';
import { buildOpenForm, buildOpenSetup } from './forms.ts';
import { readTranslation, type Intent, type Proposal } from './translation.ts';

const PREDICTIONS: Readonly<Partial<Record<Intent, Prediction>>> = {
  'predicts that it holds': 'held',
  'predicts that it breaks': 'broke',
};

/** A reply with problems is sent back once. After that, the candidate gets what is usable, and the form takes over. */
export function afterTranslation(interview: Interview, reply: string, isFirst: boolean): Interview {
  const conversation = interview.state.conversation!;
  const form = buildOpenForm(interview);
  if (!form) return interview;
  const last = latestIn(conversation).at(-1);
  const turn = last?.from === 'candidate' ? last.text : undefined;
  const translation = readTranslation(form, reply, new Words(turnsOf(conversation.said)), turn);
  const { question, remark, problems, intent } = translation;
  if (intent === 'moves on') return withMove(interview, { kind: 'next' });
  if (problems.length > 0 && isFirst)
    return interview.withConversation({
      awaited: { kind: 'translation', refused: { reply, problems: [...problems] } },
    });
  const predicted = intent && PREDICTIONS[intent];
  const shown = conversation.proposal;
  // To predict what the shown lines do is to accept them.
  if (shown && !shown.problem && (intent === 'agrees' || predicted) && isSame(translation.proposal ?? shown, shown))
    return afterConfirming(interview, { ...shown, predicted: predicted ?? shown.predicted });
  const unless = problems.length > 0 ? "I couldn't write all of that down, so please finish it by hand." : '';
  const words = [remark, intent === 'asks' ? '' : question || unless].filter(Boolean).join(' ');
  // A correction may leave nothing, but a question, a failure or a move takes nothing back.
  const proposal = translation.proposal ?? (question || unless || intent ? conversation.proposal : undefined);
  const heard = interview.withConversation({
    said: words === '' ? conversation.said : withLine(conversation, 'interviewer', words).said,
    proposal: proposal && { ...proposal, predicted: predicted ?? conversation.proposal?.predicted },
  });
  const running = predicted && !proposal && words === '' ? startRun(heard, predicted) : undefined;
  // The interviewer answers whatever has led to nothing else. The translator can't, because it knows no result.
  const isUnanswered = turn !== undefined && words === '' && !proposal && !conversation.proposal;
  return (
    running ?? (intent === 'asks' || isUnanswered ? heard.withConversation({ awaited: { kind: 'reply' } }) : heard)
  );
}

function isSame(one: Proposal, other: Proposal): boolean {
  return JSON.stringify([one.code, one.moves]) === JSON.stringify([other.code, other.moves]);
}

/** @param proposal undefined if the candidate has discarded it */
export function afterConfirming(interview: Interview, proposal: Proposal | undefined): Interview {
  const { code, moves = [] } = proposal ?? {};
  const agenda = buildInterviewAgenda(interview);
  const design =
    code === undefined ? interview.state.design : withFlowEdit(interview.state.design, { action: 'flow', code });
  const drawn = makeMove(agenda, interview.state, { kind: 'draw' }, design);
  const round = moves.reduce((before, move) => makeMove(agenda, before, move, design), drawn);
  const filled = interview.with(round);
  // An answer can bring up further questions, which the candidate may have answered too.
  const known = openQuestionsIn(interview);
  const hasMore = openQuestionsIn(filled).some((id) => !known.includes(id));
  // If the model has left something out or asked about it, a run of the rest would count against the candidate.
  const isWhole = proposal?.leftOut.length === 0 && !proposal.problem && !hasMore;
  const next =
    isWhole && interview.said.at(-1)?.from === 'candidate' ? startRun(filled, proposal.predicted) : undefined;
  return (next ?? filled).withConversation({
    proposal: undefined,
    awaited: hasMore ? { kind: 'translation' } : undefined,
  });
}

/** Runs a design that is ready and has changed, or else returns undefined. A first run needs a prediction. */
function startRun(interview: Interview, predicted: Prediction | undefined): Interview | undefined {
  const { task } = viewOfChallenge(buildInterviewAgenda(interview), interview.state) ?? {};
  if (!task || task.kind === 'dive' || task.kind === 'walk' || !isReady(task)) return undefined;
  if (task.kind === 'race' && findFlowBlocks(interview.state.design).length === 0) return undefined;
  if (task.runs === 0) return predicted && withMove(interview, { kind: 'run', predicted });
  return withMove(interview, { kind: 'run' });
}

function isReady({ setup: { obstacle, unmodeled, questions }, result }: TrialView): boolean {
  const isOther = questions.some(({ answer }) => answer?.value === SOMETHING_ELSE);
  return !obstacle && !unmodeled && !isOther && result?.isOutdated !== false;
}

function withMove(interview: Interview, move: ChallengeMove): Interview {
  const { state } = interview;
  return interview.with(makeMove(buildInterviewAgenda(interview), state, move, state.design));
}

function openQuestionsIn(interview: Interview): string[] {
  return (buildOpenSetup(interview)?.setup.questions ?? []).flatMap(({ id, answer }) => (answer ? [] : id));
}
