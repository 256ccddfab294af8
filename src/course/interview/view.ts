/** What the panel shows of a mock interview. Its solutions appear at the end. */
import type { InterviewState } from '../../shared/contract/interview.ts';
import type { ConversationState, QuestionView, ReaderState, TryoutsState } from '../../shared/contract/questions.ts';
import { briefOf } from './brief.ts';
import { answerOf } from './conversation.ts';
import { questionView } from '../practice/questions.ts';
import { estimatesOf } from './answers.ts';
import type { Interview } from './interview.ts';
import { viewOfReview } from './model-review.ts';
import { agendaOf } from './probing/agenda.ts';
import { viewOfProbing } from './probing/probing.ts';
import { reportOn } from './report/report.ts';
import { isCleared } from './report/standings.ts';
import { viewOfStages } from './stages/view.ts';
import { viewOfWalkthrough } from './walkthrough/view.ts';

/** What only the host knows. */
export interface Viewer {
  readonly conversation: ConversationState | undefined;
  /** Those that an earlier version stored with its review. */
  readonly runs: TryoutsState | undefined;
  /** Determines the order of options. */
  readonly learnerId: string;
  /** Null if the learner wants no language model. */
  readonly reader: ReaderState | null;
}

export function viewOfInterview(
  interview: Interview,
  { conversation, runs, learnerId, reader }: Viewer,
): InterviewState {
  const { set, phase, answers, shown, entries, said, stages, challenges } = interview;
  const { current, review, decision, probing } = interview.state;
  const isOver = phase.kind === 'review';
  const told = isOver ? answers.feedback : [];
  const report = isOver ? reportOn(interview) : undefined;
  const isRight = report ? isCleared(challenges) : decision && decision.grade === 'hire';
  const walkthrough = viewOfWalkthrough(interview);
  const probe = phase.kind === 'probing' && probing && viewOfProbing(agendaOf(interview), probing);
  const { isReading, problem } = reader ?? {};
  const canRead = isOver ? answers.hasWritten : interview.openQuestions.length > 0;
  const questions = answers.asked.slice(0, answers.reached).map((asked, place): QuestionView => {
    const { id, topic, question } = asked;
    const isMissed = isOver && !(isRight ?? answers.isRight(asked, told[place] ?? null));
    const state = answers.to(asked) === null ? 'new' : isMissed ? 'in-progress' : 'done';
    // If a conversation has broken off, the candidate continues in writing with everything said so far.
    const written = place === 0 && !conversation ? answerOf(said) : '';
    const entry = entries.find((each) => each.id === id);
    // The rates after a change are what its estimates ask for.
    const hidesRates = asked.isTurn && state === 'new' && estimatesOf(question).length > 0;
    const brief = entry && { ...briefOf(entry.conditions), ...(hidesRates && { load: '', operations: [] }) };
    return {
      ...questionView(question, state, { id: learnerId, written }),
      ...(conversation && { prompt: '' }),
      id,
      topic: set.own === undefined ? topic.title : '',
      ...(entry && brief && { design: entry.design, brief }),
      estimates: estimatesOf(question).map(({ ask, unit }) => ({ ask, unit })),
    };
  });
  return {
    topicId: shown.topic.topicId,
    title: set.title,
    questions,
    interview: {
      isOver,
      level: interview.level,
      ...answers.toRepeat(told),
      ...(isOver && { marks: [...answers.marksOf(shown)] }),
      ...(decision && { decision }),
      ...(isOver && said.length > 0 && { record: said }),
    },
    endsAt: isOver || stages ? null : set.endsAt,
    current,
    answer: answers.to(shown),
    feedback: told[current] ?? null,
    ...(conversation && { conversation }),
    ...(interview.canHaveStages && { stages: null }),
    ...(stages && { stages: viewOfStages(stages, phase.kind === 'feedback' ? phase.stage : undefined) }),
    ...(walkthrough && { walkthrough }),
    ...(conversation && interview.awaits('probing') && { isProbingAhead: true }),
    ...(probe && { probing: { ...probe, ...(isReading && { isReading }), ...(problem && { problem }) } }),
    ...(isOver && probing && { dives: probing.done.map(({ outcome }) => outcome) }),
    ...(report && { report, dives: challenges.flatMap(({ dive }) => dive ?? []) }),
    ...(canRead && reader && { reader }),
    ...(decision && runs && { runs }),
    ...(review && { review: viewOfReview(review, shown.id, { challenges, decision }) }),
  };
}
