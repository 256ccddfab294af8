/** The candidate's clarifying questions, with the interviewer's answers. */
import type { Signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { InterviewContract } from '../../../src/shared/contract/interview.ts';
import type { Exchange } from '../../../src/shared/contract/stages.ts';
import { Button } from '../../kit/button.tsx';
import type { Panel } from '../../kit/panel.tsx';

interface ClarifyingProps {
  readonly panel: Panel<InterviewContract>;
  readonly asked: readonly Exchange[];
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
  const pick = (offered: string): void => {
    // Its button is about to disappear.
    field.current!.focus();
    void panel.attempt('ask', { question: offered });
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
        <Exchanges exchanges={asked} onPick={pick} />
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

interface ExchangesProps {
  readonly exchanges: readonly Exchange[];
  /** Missing if no more questions can be asked. */
  readonly onPick?: (question: string) => void;
}

export function Exchanges({ exchanges, onPick }: ExchangesProps) {
  const isUnasked = (offered: string): boolean => exchanges.every(({ question }) => question !== offered);
  if (exchanges.length === 0) return null;
  return (
    <dl class="exchanges">
      {exchanges.map(({ question, answer, offered = [] }, place) => (
        <div key={place}>
          <dt>{question}</dt>
          <dd>{answer}</dd>
          {onPick &&
            offered.filter(isUnasked).map((each) => (
              <dd key={each} class="exchange-offer">
                <Button appearance="secondary" onClick={() => onPick(each)}>
                  {each}
                </Button>
              </dd>
            ))}
        </div>
      ))}
    </dl>
  );
}
