/** The candidate's clarifying questions, with the interviewer's answers. */
import type { Signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { InterviewContract } from '../../../src/shared/contract/interview.ts';
import type { Correction, ShownExchange } from '../../../src/shared/contract/stages.ts';
import { listed } from '../../../src/shared/util/text.ts';
import { Button } from '../../kit/button.tsx';
import type { Panel } from '../../kit/panel.tsx';

interface ClarifyingProps {
  readonly panel: Panel<InterviewContract>;
  readonly asked: readonly ShownExchange[];
  readonly question: Signal<string>;
}

export function Clarifying({ panel, asked, question }: ClarifyingProps) {
  const log = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => log.current!.scrollTo({ top: log.current!.scrollHeight }), [asked.length]);
  const ask = async (event: Event): Promise<void> => {
    event.preventDefault();
    const typed = question.value;
    if (typed.trim() === '') return;
    question.value = '';
    if (!(await panel.attempt('ask', { question: typed }))) question.value ||= typed;
  };
  const field = useRef<HTMLInputElement>(null);
  const correct = (correction: Correction): void => {
    // The focus moves to the field, because the correction's button is about to disappear.
    field.current!.focus();
    void panel.attempt('correct', correction);
  };
  return (
    <div>
      <div
        class="clarifying-log"
        ref={log}
        role="log"
        aria-label="Your questions"
        tabIndex={asked.length > 0 ? 0 : undefined}
      >
        {asked.length > 0 && (
          <dl class="exchanges">
            {asked.map((exchange, index) => (
              <div key={index}>
                <dt>{exchange.question}</dt>
                <dd>{exchange.answer}</dd>
                {index === asked.length - 1 && (
                  <Reading {...exchange} onCorrect={(meant) => correct({ place: index, meant })} />
                )}
              </div>
            ))}
          </dl>
        )}
      </div>
      <form class="clarifying-form" onSubmit={(event) => void ask(event)}>
        <input
          ref={field}
          type="text"
          maxLength={500}
          aria-label="A clarifying question"
          placeholder="Ask a clarifying question"
          value={question.value}
          onInput={({ currentTarget }) => (question.value = currentTarget.value)}
        />
        <Button appearance="secondary" type="submit">
          Ask
        </Button>
      </form>
    </div>
  );
}

interface ReadingProps extends ShownExchange {
  readonly onCorrect: (meant: string | null) => void;
}

/** How the latest question was understood, and what else it may have meant. */
function Reading({ question, understood, offered = [], onCorrect }: ReadingProps) {
  if (understood.includes(question) || understood.length + offered.length === 0) return null;
  return (
    <dd class="exchange-reading">
      {understood.length > 0 && <span>Understood as {listed(understood.map((each) => `“${each}”`))}</span>}
      {offered.map((each) => (
        <button key={each} type="button" onClick={() => onCorrect(each)}>
          I meant “{each}”
        </button>
      ))}
      {understood.length > 0 && (
        <button type="button" onClick={() => onCorrect(null)}>
          I meant something else
        </button>
      )}
    </dd>
  );
}
