/** A deep dive in the review: its answers, and the candidate's approach beside the alternatives. */
import type { DiveOutcome } from '../../../src/shared/contract/dives.ts';
import { Evidence } from './evidence.tsx';
import { ExerciseLink, type PanelProps } from './exercise-link.tsx';

const OUTCOMES = { unaided: 'met', hinted: 'partly', missed: 'missed' } as const;

export function DiveReview({ panel, dive }: PanelProps & { readonly dive: DiveOutcome }) {
  const { topic, ownWords, opinion, mistake, answers, hints, comparison, references } = dive;
  return (
    <div class="review-dive">
      {ownWords !== '' && <p>In your words, which weren't checked: “{ownWords}”</p>}
      {opinion && <p>{opinion}</p>}
      {answers.map(({ probe, question, said, quote = said[0], result, explanation, opinion: reason }) => (
        <div key={probe}>
          <strong>{question}</strong>
          <Evidence
            outcome={reason ? 'unchecked' : OUTCOMES[result]}
            text={`${quote ? `You said “${quote}”` : 'You gave no answer'}${result === 'hinted' ? ' (solved with help)' : ''}`}
          />
          {reason && <p>{reason}</p>}
          <p class="muted">{explanation}</p>
        </div>
      ))}
      {hints.length > 0 && <p>The hints that you got: {hints.join(' ')}</p>}
      <p>The approaches, and when each is right:</p>
      <ul class="review-lines">
        {comparison.map(({ name, when, unfit, isChosen }) => (
          <li key={name}>
            <strong>{isChosen ? `${name} (yours)` : name}:</strong> {unfit ?? when}
          </li>
        ))}
      </ul>
      {references?.map(({ title, url }) => (
        <p key={title}>Source: {url === undefined ? title : <a href={url}>{title}</a>}</p>
      ))}
      <p>
        {mistake} <ExerciseLink panel={panel} exercise={{ kind: 'lesson', topicId: topic }} />
      </p>
    </div>
  );
}
