/** The thread of the page in front, above the box for the next question. */
import { useSignal } from '@preact/signals';
import { FileWarning, History, Timer, Trash2 } from 'lucide-preact';
import { useLayoutEffect } from 'preact/hooks';
import { Log } from '../conversation/log.tsx';
import { recoverFocus } from '../kit/accessibility/first-focus.ts';
import { Button } from '../kit/controls/button.tsx';
import { CompactConnectCard } from '../kit/models/connect.tsx';
import { EmptyState } from '../kit/page/empty-state.tsx';
import { Page } from '../kit/page/page.tsx';
import { Row, Rows } from '../kit/page/rows.tsx';
import { WORK } from '../kit/page/work.ts';
import { WITH_DIALOG } from '../kit/panel/with-dialog.ts';
import { Elsewhere } from './elsewhere.tsx';
import { Passages } from './passages.tsx';
import type { CoachProps } from './props.ts';
import { QuestionBox } from './question-box.tsx';
import { ThreadLines } from './thread-lines.tsx';
import { ThreadList } from './thread-list.tsx';

export function Coach({ panel }: CoachProps) {
  const { page, exam, thread, isAboutCourse, isUnreadable, found, deletionCount, askCount, away } = panel.state.value;
  const { key } = page;
  const isListing = useSignal(false);
  useLayoutEffect(() => void (isListing.value = false), [askCount]);
  // An error belongs to the thread in which it happened.
  useLayoutEffect(() => () => void (panel.failure.value = null), [key]);
  // Most buttons in a thread disappear once they are pressed. This reads the focus before the render removes them.
  const focused = document.activeElement;
  useLayoutEffect(() => (focused?.isConnected === false ? recoverFocus() : undefined));
  if (exam !== null)
    return (
      <Page class="coach">
        <h1 class="visually-hidden">Coach</h1>
        <EmptyState icon={Timer} title="The coach is off for now">
          <p>“{exam}” is under way, and you take that on your own. Finish it or close its tab to ask again.</p>
        </EmptyState>
      </Page>
    );
  if (isListing.value) return <ThreadList panel={panel} onClose={() => (isListing.value = false)} />;
  if (isUnreadable)
    return (
      <Page class="coach">
        <h1 class="visually-hidden">Coach</h1>
        <EmptyState icon={FileWarning} title="This conversation can't be read">
          <p>It's damaged, or a later version of the extension has saved it. It stays as it is until you choose.</p>
          <Button onClick={() => void panel.attempt('remove', { key }, WITH_DIALOG)}>Set it aside or delete it</Button>
          <Button onClick={() => (isListing.value = true)}>All conversations</Button>
        </EmptyState>
      </Page>
    );
  const hasModel = thread.model !== '';
  return (
    <Page class="coach" key={key}>
      <header class="section-header">
        <h1 class="one-line" title={page.title}>
          {page.title}
        </h1>
        <Button
          appearance="quiet"
          icon={History}
          aria-label="All conversations"
          title="All conversations"
          onClick={() => (isListing.value = true)}
        />
        {thread.said.length > 0 && (
          <Button
            appearance="quiet"
            icon={Trash2}
            aria-label="Delete this conversation"
            title="Delete this conversation"
            onClick={() => void panel.attempt('remove', { key }, WITH_DIALOG)}
          />
        )}
      </header>
      <Elsewhere panel={panel} />
      <Log key={found?.query} conversation={thread}>
        {thread.said.length > 0 ? <ThreadLines panel={panel} /> : !found && <Welcome panel={panel} />}
        {!hasModel && (
          <div class="said stack">
            <CompactConnectCard panel={panel}>
              {isAboutCourse
                ? 'With a language model, the coach answers your question, and runs your designs.'
                : 'The coach needs a language model for this.'}
            </CompactConnectCard>
            <Passages panel={panel} />
          </div>
        )}
      </Log>
      {(hasModel || isAboutCourse) && !away?.isReadOnly && <QuestionBox key={deletionCount} panel={panel} />}
    </Page>
  );
}

function Welcome({ panel }: CoachProps) {
  const { page, thread, isAboutCourse, connectWays } = panel.state.value;
  if (thread.model === '' && isAboutCourse)
    return (
      <p class="muted">
        {connectWays ? 'Without a language model,' : 'Your settings turn language models off, so'} the coach searches
        the course for your question.
      </p>
    );
  if (thread.model === '' && !connectWays)
    return <p class="muted">This takes a language model, and your settings turn those off.</p>;
  return (
    <div class="stack">
      <p class="muted">{page.intro}</p>
      {thread.model !== '' && (
        <Rows>
          {page.starters.map((text) => (
            <Row
              key={text}
              tile={WORK.question}
              title={text}
              onOpen={() => void panel.attempt('say', { key: page.key, text })}
            />
          ))}
        </Rows>
      )}
    </div>
  );
}
