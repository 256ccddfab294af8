/** The transitions of an interview that a language model leads. They add to those of the written one. */
import type { TrialResult } from '../../../shared/contract/challenge-step.ts';
import { SOMETHING_ELSE } from '../../../shared/contract/challenge.ts';
import type { Stage } from '../../../shared/contract/stages.ts';
import { isBlank } from '../../../design/drawing/board/board.ts';
import { withFlowEdit } from '../../../design/flow/flow-edit.ts';
import { addMark, isInWords, makeMove } from '../challenges/round.ts';
import { buildInterviewAgenda } from '../challenges/scenario.ts';
import { viewOfChallenge } from '../challenges/view.ts';
import type { Effect, InterviewEvent } from '../events.ts';
import type { Interview } from '../interview.ts';
import { Words } from '../quotes.ts';
import { claimsIn } from '../review-reply.ts';
import { estimatesFound } from '../spoken-estimates.ts';
import { findAnsweringFacts, questionsIn } from '../stages/clarify.ts';
import { withoutMarks } from './briefing.ts';
import { canAfford } from './budget.ts';
import { answerOf, latestIn, turnsOf, withLine, type Awaited, type Conversation } from './conversation.ts';
import { buildOpenForm, buildOpenSetup } from './forms.ts';
import { drawingOf, requestsFor, spokenAnswer } from './requests.ts';
import { subjectOf } from './subjects.ts';
import { readTranslation, type Proposal } from './translation.ts';

/** The stages in which a question is about the scenario, so that the fact sheet answers it without a request. */
const CLARIFYING: readonly Stage[] = ['requirements', 'estimates'];

const OUTCOMES = {
  held: 'It held.',
  oversized: 'It held, but is far too large.',
  broke: 'It broke.',
  unchecked: "It wasn't checked.",
} as const;

/**
 * Handles an event of the conversation. Returns undefined for an event that is no part of the conversation, or that
 * comes too late.
 */
export function inConversation(interview: Interview, event: InterviewEvent): Interview | undefined {
  const { conversation } = interview.state;
  if (event.kind === 'converse' && interview.canTalk) {
    const start = { subject: { id: '', start: 0 }, usage: { requests: 0, tokens: 0 } };
    return interview.with({ conversation: { model: event.model, level: event.level, said: [], ...start } });
  }
  if (event.kind === 'sent' && conversation) {
    const { requests, tokens } = conversation.usage;
    return updateConversation(interview, { usage: { requests: requests + 1, tokens: tokens + event.tokens } });
  }
  if (!conversation || !interview.isSpoken) return undefined;
  const { awaited, proposal } = conversation;
  switch (event.kind) {
    case 'say':
      return interview.isListening
        ? afterSaying(updateConversation(interview, { model: event.model }), event)
        : undefined;
    case 'askAgain':
      return updateConversation(interview, {
        model: event.model ?? conversation.model,
        awaited: { ...(awaited ?? { kind: isInWords(interview.state) ? 'mark' : 'reply' }) },
      });
    case 'interject':
      return updateConversation(interview, withLine(conversation, event.from, event.text));
    case 'replied':
      return awaited && afterReply(updateConversation(interview, { awaited: undefined }), awaited, event.text);
    case 'confirm':
      return proposal && afterConfirming(interview, event.isAccepted ? proposal : undefined);
    case 'write':
      return updateConversation(interview, { isLeft: true, awaited: undefined, proposal: undefined });
    default:
      return undefined;
  }
}

/**
 * Adds the candidate's last words on a stage or a change, which get no reply.
 * @returns the interview, and all that they said about it
 */
export function withLastWords(interview: Interview, words: string): [Interview, string] {
  if (!interview.isSpoken) return [interview, words];
  const before = interview.state.conversation!;
  const after = words.trim() === '' ? before : withLine(before, 'candidate', words.trim());
  return [updateConversation(interview, after), answerOf(latestIn(after))];
}

/** Lets the conversation follow any event, and asks the model for what it has to do next. It adds to `effects`. */
export function advanceConversation(
  before: Interview,
  event: InterviewEvent,
  after: Interview,
  effects: Effect[],
): Interview {
  if (!after.isSpoken) return after;
  const next = turnedToSubject(after) ?? afterMove(before, event, after);
  const { awaited } = next.state.conversation!;
  if (!awaited || awaited === before.state.conversation?.awaited) return next;
  const [request] = requestsFor(next, awaited);
  if (!request) return updateConversation(next, { awaited: undefined });
  // Opening a stored interview sends nothing.
  if (event.kind === 'askAgain' || (event.kind !== 'open' && canAfford(next, awaited.kind)))
    // This effect comes first, so that the request is under way when the page gets its state.
    effects.unshift({ kind: 'ask' });
  return next;
}

function updateConversation(interview: Interview, changes: Partial<Conversation>): Interview {
  return interview.with({ conversation: { ...interview.state.conversation!, ...changes } });
}

/** Turns the conversation to the interview's current subject. Returns undefined if the subject is still the same. */
function turnedToSubject(interview: Interview): Interview | undefined {
  const conversation = interview.state.conversation!;
  const { id, opening, awaited } = subjectOf(interview);
  if (id === conversation.subject.id) return undefined;
  const { said } = opening === '' ? conversation : withLine(conversation, 'interviewer', opening);
  return updateConversation(interview, {
    said,
    subject: { id, start: conversation.said.length },
    awaited,
    proposal: undefined,
  });
}

function afterMove(before: Interview, event: InterviewEvent, after: Interview): Interview {
  if (event.kind === 'ran')
    return event.result && before.phase.kind === 'challenges' ? reportTrialResult(after, event.result) : after;
  if (event.kind !== 'move' || event.move.kind === 'draw') return after;
  if (event.move.kind === 'say') return updateConversation(after, { awaited: { kind: 'mark' } });
  // The candidate has gone on by hand, so what the model was about to send would come too late.
  return updateConversation(after, { awaited: undefined, proposal: undefined });
}

/** The interviewer learns each result, and asks about a counterexample. */
function reportTrialResult(interview: Interview, { outcome, fact, sizing, notes, report }: TrialResult): Interview {
  const steps = (report?.failure?.story.rows ?? []).map(
    ({ who, label, result }) => `${who}: ${label}${result && ` → ${result}`}`,
  );
  const text = [`${OUTCOMES[outcome]} ${fact}`, ...(sizing ? [sizing.fact] : []), ...notes, ...steps].join('\n');
  const awaited = outcome === 'broke' || outcome === 'oversized' ? ({ kind: 'reply' } as const) : undefined;
  return updateConversation(interview, { ...withLine(interview.state.conversation!, 'run', text), awaited });
}

function afterSaying(interview: Interview, said: { text: string; design: string }): Interview | undefined {
  const { phase, state, stages } = interview;
  const text = said.text.trim();
  const isRedrawn = phase.kind !== 'challenges' && !isBlank(said.design) && said.design !== drawingOf(interview);
  if (text === '' && !isRedrawn) return undefined;
  const isFilling = phase.kind === 'challenges' && buildOpenForm(interview) !== undefined;
  const conversation = withLine(state.conversation!, 'candidate', text, isRedrawn ? said.design : '');
  const heard = updateConversation(interview, {
    ...conversation,
    awaited: { kind: isFilling ? 'translation' : 'reply' },
  });
  if (phase.kind !== 'stage') return heard;
  const { facts, unasked } = stages!;
  const byQuestion = questionsIn(text).map((question) =>
    question.endsWith('?') ? findAnsweringFacts(question, facts) : [],
  );
  const found = [...new Set(byQuestion.flat())];
  // A model may forget its marks, and the review must not say that these were never asked.
  const noted = heard.with({ stages: stages!.afterGiving(found.map(({ id }) => id)) });
  // If a fact comes up a second time, we may have misunderstood the question.
  const isKnown =
    CLARIFYING.includes(phase.stage) && byQuestion.every((answers) => answers.some((fact) => unasked.includes(fact)));
  if (found.length === 0 || (!isKnown && canAfford(noted, 'reply'))) return noted;
  const answers = found.map(({ answer }) => answer).join(' ');
  return updateConversation(noted, { ...withLine(conversation, 'interviewer', answers), awaited: undefined });
}

function afterReply(interview: Interview, awaited: Awaited, reply: string): Interview {
  const { state, stages } = interview;
  switch (awaited.kind) {
    case 'reply': {
      const { text, marks } = withoutMarks(reply);
      const words = text.trim();
      const spoken =
        words === '' ? interview : updateConversation(interview, withLine(state.conversation!, 'interviewer', words));
      return spoken.with({ stages: stages?.afterGiving(marks) });
    }
    case 'mark':
      return interview.with(addMark(buildInterviewAgenda(interview), state, reply));
    case 'estimates': {
      const found = estimatesFound([spokenAnswer(interview)], claimsIn([reply]).estimates);
      return interview.with({ stages: stages?.withEstimates(found) });
    }
    case 'translation':
      return afterTranslation(interview, reply, awaited.refused === undefined);
  }
}

/** A reply with problems is sent back once. After that, the candidate gets what is usable, and the form takes over. */
function afterTranslation(interview: Interview, reply: string, isFirst: boolean): Interview {
  const conversation = interview.state.conversation!;
  const form = buildOpenForm(interview);
  if (!form) return interview;
  const { proposal, question, problems } = readTranslation(form, reply, new Words(turnsOf(conversation.said)));
  if (problems.length > 0 && isFirst)
    return updateConversation(interview, {
      awaited: { kind: 'translation', refused: { reply, problems: [...problems] } },
    });
  const unless = problems.length > 0 ? "I couldn't write all of that down, so please finish it by hand." : '';
  const isUnanswered = !proposal && !conversation.proposal && conversation.said.at(-1)?.from === 'candidate';
  const words = question || unless || (isUnanswered ? 'That changes nothing here. What would you change?' : '');
  const { said } = words === '' ? conversation : withLine(conversation, 'interviewer', words);
  // A correction may leave nothing, but a question or a failure takes nothing back.
  return updateConversation(interview, {
    said,
    proposal: proposal ?? (question || unless ? conversation.proposal : undefined),
  });
}

/** @param proposal undefined if the candidate has discarded it */
function afterConfirming(interview: Interview, proposal: Proposal | undefined): Interview {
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
  const isWhole = proposal?.leftOut.length === 0 && !hasMore && interview.said.at(-1)?.from === 'candidate';
  const next = isWhole ? runFix(filled) : filled;
  return updateConversation(next, { proposal: undefined, awaited: hasMore ? { kind: 'translation' } : undefined });
}

/** Runs a changed design again, if it's ready. A first run waits for the candidate's prediction. */
function runFix(interview: Interview): Interview {
  const { state } = interview;
  const agenda = buildInterviewAgenda(interview);
  const { task } = viewOfChallenge(agenda, state) ?? {};
  if (!task || task.kind === 'dive' || task.runs === 0 || !task.result?.isOutdated) return interview;
  const { obstacle, unmodeled, questions } = task.setup;
  const isReady = !obstacle && !unmodeled && questions.every(({ answer }) => answer?.value !== SOMETHING_ELSE);
  return isReady ? interview.with(makeMove(agenda, state, { kind: 'run' }, state.design)) : interview;
}

function openQuestionsIn(interview: Interview): string[] {
  return (buildOpenSetup(interview)?.setup.questions ?? []).flatMap(({ id, answer }) => (answer ? [] : id));
}
