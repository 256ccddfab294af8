/** One story of the bank. */
import type { StoryView } from '../../src/shared/contract/experience.ts';
import { spokenLength } from '../../src/shared/util/spoken.ts';
import { Answer, Entry } from '../experience/answer.tsx';
import { ModelFeedback } from '../experience/feedback.tsx';
import type { StoriesPanel } from './panel.ts';
import { Exits, Tick } from './parts.tsx';

export function Story({ panel, view }: { readonly panel: StoriesPanel; readonly view: StoryView }) {
  const { title, fields, principles, probes, feedback } = view;
  return (
    <>
      <div class="heading">
        <h1 tabIndex={-1}>Story</h1>
        <span class="muted">
          {spokenLength(fields.map(({ text }) => text).join(' ')) || 'Aim for about 3 min spoken'}
        </span>
      </div>
      <Entry panel={panel} field={title} />
      {fields.map((field) => (
        <Answer key={field.id} panel={panel} field={field} />
      ))}
      {probes.length > 0 && (
        <section>
          <h2>Follow-ups to expect</h2>
          <p class="muted">These checks only match English words. They can’t tell whether the story is good.</p>
          {probes.map(({ title: name, isMet, finding, followUp }) => (
            <div key={name}>
              <h3>
                {name} <span class={isMet ? 'tag met' : 'tag unmet'}>{isMet ? 'Found' : 'Not found'}</span>
              </h3>
              {!followUp.includes(finding) && <p class="muted">{finding}</p>}
              <p>{followUp}</p>
            </div>
          ))}
        </section>
      )}
      {principles.length > 0 && (
        <section role="group" aria-labelledby="shows">
          <h2 id="shows">What does it show?</h2>
          <div class="tags">
            {principles.map(({ id, title: label, isTagged }) => (
              <Tick
                key={id}
                label={label}
                isOn={isTagged}
                onToggle={(isOn) => panel.attempt('tag', { principle: id, isTagged: isOn })}
              />
            ))}
          </div>
          <ul class="plain muted">
            {principles
              .filter(({ isTagged }) => isTagged)
              .map(({ id, title: name, evidence }) => (
                <li key={id}>
                  <strong>{name}:</strong> {evidence}
                </li>
              ))}
          </ul>
        </section>
      )}
      <ModelFeedback panel={panel} feedback={feedback} />
      <p class="actions">
        <Exits panel={panel} what="story" />
      </p>
    </>
  );
}
