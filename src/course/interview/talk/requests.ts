/** The request for whatever an interview awaits from its language model. It follows from the state alone. */
import { tellGivens } from '../../../shared/contract/challenge.ts';
import type { Level, Said } from '../../../shared/contract/questions.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { underConditions } from '../../../design/checks/conditions.ts';
import { wrongNumbers } from '../arithmetic.ts';
import { promptToMark } from '../challenges/round.ts';
import { buildInterviewAgenda } from '../challenges/scenario.ts';
import type { Interview } from '../interview.ts';
import { isWritten, quoted, type Answered, type WrittenQuestion } from '../material.ts';
import { estimatesPrompt } from '../spoken-estimates.ts';
import { conversationPrompt, tellProgress, type Topic } from './briefing.ts';
import {
  answerOf,
  designOf,
  latestIn,
  transcriptOf,
  turnsOf,
  type Awaited,
  type Conversation,
} from './conversation.ts';
import { listLaterDives, listOpenParts } from './coverage.ts';
import { tellDrawing } from './drawing.ts';
import { buildOpenForm, buildOpenSetup } from './forms.ts';
import { refusalOf, translationPrompt } from './translation.ts';

export interface Message {
  readonly role: 'user' | 'assistant';
  readonly text: string;
}

const PARTS_LEFT_OUT = '(The interview began long ago, and some of its earlier turns are left out.)';

const MINUTE = 60_000;

const user = (text: string): Message => ({ role: 'user', text });

/** The whole request, then shorter ones for models with less room. Empty if there is nothing to ask. */
export function requestsFor(interview: Interview, awaited: Awaited): Iterable<Message[]> {
  const conversation = interview.state.conversation!;
  if (awaited.kind === 'reply') return histories(interview, conversation);
  const prompt = promptFor(interview, conversation, awaited.kind);
  if (prompt === undefined) return [];
  const { reply, problems } = (awaited.kind === 'translation' && awaited.refused) || {};
  return [
    [user(prompt), ...(problems ? [{ role: 'assistant', text: reply! } as const, user(refusalOf(problems))] : [])],
  ];
}

/** What the interviewer is told first. */
export function firstPrompt(interview: Interview, level: Level): string {
  return conversationPrompt(scenarioOf(interview), level, topicOf(interview));
}

/** The scenario with all that the candidate has said. */
export function spokenAnswer(interview: Interview): Pick<Answered, 'question' | 'answer' | 'transcript'> {
  const answer = answerOf(interview.said);
  return { question: scenarioOf(interview), answer, transcript: answer };
}

/** The drawing as the interviewer has last seen it. */
export function drawingOf({ phase, said, design }: Interview): string {
  return phase.kind === 'challenges' ? design : designOf(said) || design;
}

/** The drawing under the scenario's load and capacities, for a run that the interviewer starts. */
export function designToRun(interview: Interview): string {
  const design = drawingOf(interview);
  const { conditions } = scenarioOf(interview);
  try {
    return conditions ? underConditions(design, conditions) : design;
  } catch (error) {
    // The run then says what the drawing lacks.
    if (error instanceof UserError) return design;
    throw error;
  }
}

function promptFor(interview: Interview, conversation: Conversation, kind: Awaited['kind']): string | undefined {
  const { said, subject, proposal } = conversation;
  const spoken = spokenAnswer(interview);
  if (kind === 'mark') return promptToMark(buildInterviewAgenda(interview), interview.state, tellBackground(interview));
  if (spoken.answer === '') return undefined;
  if (kind === 'estimates') return spoken.question.estimates.length > 0 ? estimatesPrompt(spoken) : undefined;
  // Before the challenge, the interviewer knew the rubric, which its questions may betray.
  const heard = said.filter(({ from }, index) => from === 'candidate' || index >= subject.start);
  const form = buildOpenForm(interview);
  return (
    form && translationPrompt(form, transcriptOf(heard), proposal, latestIn(conversation).at(-1)?.from === 'candidate')
  );
}

/** What a deep dive builds on. The interviewer's earlier words would only cost tokens. */
function tellBackground({ design, said }: Interview): string {
  const turns = turnsOf(said).map((turn) => quoted(turn));
  return [
    ...(design === '' ? [] : [`# The candidate's drawing\n${tellDrawing(design)}`]),
    ...(turns.length === 0 ? [] : [`# What they said earlier\n${turns.join('\n\n')}`]),
  ].join('\n\n');
}

function* histories(interview: Interview, { said, level, subject }: Conversation): Generator<Message[]> {
  const instructions = user(firstPrompt(interview, level));
  const design = drawingOf(interview);
  // These change with the turns, so they come last, and a provider can cache what is before them.
  const now = [
    ...(design === '' ? [] : [`(The drawing on the board:)\n${tellDrawing(design)}`]),
    ...progressOf(interview),
  ].map(user);
  const turns = said
    // The steps of a result only matter while its challenge is open.
    .map((line, index) =>
      line.from === 'run' && index < subject.start ? { ...line, text: line.text.split('\n')[0]! } : line,
    )
    // Earlier versions stored remarks on drawings among the turns.
    .filter(({ changes }) => changes === undefined)
    .map(messageOf);
  for (let left = 0; left < Math.max(1, turns.length); left++)
    yield [instructions, ...(left > 0 ? [user(PARTS_LEFT_OUT)] : []), ...turns.slice(left), ...now];
}

function progressOf(interview: Interview): string[] {
  const { phase, stages, context } = interview;
  const slot = phase.kind === 'stage' && stages!.pace.find(({ stage }) => stage === phase.stage);
  if (!slot || slot.stage === 'wrap-up') return [];
  const minutesLeft = Math.round((slot.planned - (context.now - stages!.since)) / MINUTE);
  return [tellProgress(minutesLeft, listOpenParts(interview))];
}

function messageOf({ from, text }: Said): Message {
  if (from === 'interviewer') return { role: 'assistant', text };
  if (from === 'heading') return user(`(The interview turns to: ${text}.)`);
  if (from === 'run') return user(`(This ran, and the candidate sees it.)\n${quoted(text, '|')}`);
  if (text === '') return user('(The candidate has changed the drawing.)');
  const remarks = wrongNumbers(text).map((wrong) => `(Calculated for you: ${wrong} Let the candidate find it.)`);
  return user([quoted(text), ...remarks].join('\n'));
}

function topicOf(interview: Interview): Topic {
  const { phase, shown } = interview;
  if (phase.kind === 'challenges') return { kind: 'challenge', situation: tellSituation(interview) };
  if (phase.kind === 'questions' && isWritten(shown.question)) return { kind: 'change', change: shown.question };
  const later = interview.awaits('challenges') ? (scenarioOf(interview).challenges ?? []) : [];
  const stage = phase.kind === 'stage' ? phase.stage : 'requirements';
  const tests = later.flatMap(({ kind, title }) => (kind === 'dive' ? [] : title));
  return { kind: 'stage', stage, tests, dives: listLaterDives(interview) };
}

/** What the candidate has on their screen. */
function tellSituation(interview: Interview): string {
  const { setup } = buildOpenSetup(interview) ?? {};
  return setup ? [setup.situation, ...setup.goals, ...tellGivens(setup)].join(' ') : '';
}

/** Only design questions are talked through. */
function scenarioOf({ scenario }: Interview): WrittenQuestion {
  return scenario.question as WrittenQuestion;
}
