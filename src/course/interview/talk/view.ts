/** What the page shows of a conversation. */
import type { ReaderState, Said } from '../../../shared/contract/questions.ts';
import type { ConversationState, Heard } from '../../../shared/contract/talk.ts';
import type { Interview } from '../interview.ts';
import { withoutMarks } from './briefing.ts';
import { explainShortage } from './budget.ts';
import { answerOf, latestIn } from './conversation.ts';
import { isGivenEarly } from './coverage.ts';
import type { Proposal } from './translation.ts';

/** What only the host knows about the language model. */
export interface Speaking {
  /** The model's reply so far. Undefined unless a request is under way. */
  readonly partial: string | undefined;
  readonly problem: string | null;
}

export function viewOfConversation(
  interview: Interview,
  { partial, problem }: Speaking,
  models: ReaderState['models'],
): ConversationState {
  const conversation = interview.state.conversation!;
  const { awaited, proposal, model, subject, isDone = false } = conversation;
  // An open challenge has its result on the screen.
  const isShown = interview.phase.kind === 'challenges';
  const said = conversation.said.filter(({ from }, index) => !(isShown && from === 'run' && index >= subject.start));
  const spoken = awaited?.kind === 'reply' ? withoutMarks(partial ?? '').text : '';
  const isAnswering = partial !== undefined;
  return {
    said: spoken === '' ? said : [...said, { from: 'interviewer', text: spoken, sketch: '' }],
    answer: answerOf(latestIn(conversation)),
    awaited: awaited ? (awaited.kind === 'reply' ? 'reply' : 'form') : null,
    isAnswering,
    shortage: isAnswering ? undefined : explainShortage(interview),
    isDone,
    hasEstimates: isGivenEarly(interview, 'estimates'),
    problem,
    ...(proposal && { heard: viewOfProposal(proposal) }),
    models,
    model,
  };
}

/** The conversation up to the heading of the open deep dive. */
export function listEarlierLines({ said }: Interview): Said[] {
  return said.slice(0, said.findLastIndex(({ from }) => from === 'heading') + 1 || undefined);
}

function viewOfProposal({ lines, leftOut, isCode, problem }: Proposal): Heard {
  return { lines, leftOut, isCode, problem };
}
