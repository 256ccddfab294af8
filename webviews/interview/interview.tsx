import { useState } from 'preact/hooks';
import type { InterviewContract } from '../../src/shared/contract/interview.ts';
import { Button } from '../kit/button.tsx';
import { LiveRegion } from '../kit/live-region.tsx';
import type { Panel } from '../kit/panel.tsx';
import { answeringPart } from '../questions/answering.ts';
import { Drafts } from '../questions/drafts.ts';
import { useMoves, type Moves } from '../questions/moves.ts';
import { Navigation } from '../questions/navigation.tsx';
import { Question } from '../questions/question.tsx';
import { Conversation, PinnedQuestion, Transcript } from './conversation.tsx';
import { Walkthrough } from './walkthrough/walkthrough.tsx';
import { Probing } from './probing/probing.tsx';
import { Review } from './review/review.tsx';
import { FormatChoice } from './stages/format-choice.tsx';
import { StageBar } from './stages/stage-bar.tsx';
import { CurrentStage } from './stages/stages.tsx';
import { TimeLeft } from './time-left.tsx';

export function Interview({ panel }: { readonly panel: Panel<InterviewContract> }) {
  const { title, questions, interview, conversation, stages, walkthrough, probing, report, endsAt, current } =
    panel.state.value;
  const [drafts] = useState(() => new Drafts(panel));
  const moves = useMoves(answeringPart(panel), walkthrough !== undefined || Boolean(stages?.stage));
  const typed = (name: string) => drafts.textOf(`${questions[current]!.id}/${name}`);
  const talk = walkthrough ? (
    <Walkthrough panel={panel} walkthrough={walkthrough} typed={typed} sketch={conversation && typed('sketch')} />
  ) : probing ? (
    <Probing panel={panel} probing={probing} typed={typed} />
  ) : conversation ? (
    <Conversation panel={panel} conversation={conversation} text={typed('said')} sketch={typed('sketch')} />
  ) : stages === null ? (
    <FormatChoice panel={panel} />
  ) : (
    stages?.stage && <CurrentStage panel={panel} stages={stages} stage={stages.stage} drafts={drafts} />
  );
  const isWide = talk || questions.some(({ design }) => design !== undefined);
  return (
    <main class={`questions ${isWide ? 'questions-wide' : ''} ${talk ? 'questions-talk' : ''}`}>
      <header>
        <h1 class={stages?.stage || report ? 'visually-hidden' : undefined}>{title}</h1>
        {stages?.stage && <StageBar stages={stages} />}
        {endsAt === null || stages === null ? null : <TimeLeft endsAt={endsAt} />}
        {conversation && !walkthrough && <PinnedQuestion said={conversation.said} />}
        {talk || interview.isOver || questions.length === 1 ? null : (
          <Navigation questions={questions} current={current} onShow={(position) => void moves.show(position)} />
        )}
      </header>
      {talk || <Questions panel={panel} drafts={drafts} moves={moves} />}
      <LiveRegion text={moves.announcement.value} />
    </main>
  );
}

interface QuestionsProps {
  readonly panel: Panel<InterviewContract>;
  readonly drafts: Drafts;
  readonly moves: Moves;
}

/** One question at a time: while they are asked without stages, and in the review. */
function Questions({ panel, drafts, moves }: QuestionsProps) {
  const { questions, interview, current } = panel.state.value;
  const question = questions[current]!;
  const show = (position: number): void => void moves.show(position);
  const record = interview.record && (
    <details open={current === 0}>
      <summary>The conversation</summary>
      <Transcript said={interview.record} panel={panel} />
    </details>
  );
  return (
    <Review panel={panel} section={moves.results} onShow={show}>
      {interview.isOver && questions.length > 1 && <Navigation questions={questions} current={current} onShow={show} />}
      <Question
        panel={answeringPart(panel)}
        question={question}
        draft={drafts.of(question)}
        moves={moves}
        record={record}
      />
      <nav class="question-steps" aria-label="Next and previous question">
        <Button appearance="secondary" disabled={current === 0} onClick={() => show(current - 1)}>
          Previous question
        </Button>
        <Button appearance="secondary" disabled={current === questions.length - 1} onClick={() => show(current + 1)}>
          Next question
        </Button>
      </nav>
    </Review>
  );
}
