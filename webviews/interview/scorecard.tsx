/** The review of a design interview: each area with its rating, its evidence, and one thing to practice. */
import type { Exercise, Observation, RatedArea, ReviewArea, Scorecard } from '../../src/shared/contract/scorecard.ts';

const AREAS: Readonly<Record<ReviewArea, string>> = {
  requirements: 'Requirements',
  estimation: 'Estimation',
  'api-and-data': 'API and data model',
  architecture: 'Architecture',
  scaling: 'Scaling',
  failures: 'Failures',
  'trade-offs': 'Trade-offs',
};
const RATINGS = { strong: 'Strong', mixed: 'Mixed', weak: 'Weak' } as const;
const OUTCOMES = {
  met: ['✓', 'Met:'],
  partly: ['◐', 'Partly met:'],
  missed: ['✗', 'Missed:'],
  unchecked: ['–', 'Not checked:'],
} as const;
const SOURCES = { checked: '', model: 'language model', self: 'self-assessed' } as const;

export interface Practicing {
  readonly open: (exercise: Exercise) => void;
}

export function ScorecardView({ scorecard, open }: { readonly scorecard: Scorecard } & Practicing) {
  const { areas, foreseen, helped, remarks } = scorecard;
  return (
    <>
      <ul class="scorecard">
        {areas.map((rated) => (
          <Area key={rated.area} {...rated} open={open} />
        ))}
      </ul>
      <Lines heading="What you saw coming" lines={foreseen} />
      <Lines heading="What you needed help with" lines={helped} />
      <Lines heading="Remarks, which rest on our assumptions and don't count" lines={remarks} />
    </>
  );
}

function Area({ area, rating, evidence, practice, exercise, open }: RatedArea & Practicing) {
  const isSelfAssessed = evidence.length > 0 && evidence.every(({ source }) => source === 'self');
  return (
    <li class={`scorecard-${rating ?? 'open'}`}>
      <div>
        <strong>{AREAS[area]}</strong>
        <p class="scorecard-rating">
          {rating ? RATINGS[rating] : 'Not assessed'}
          {isSelfAssessed && ' (self-assessed)'}
        </p>
      </div>
      <div>
        {evidence.map((observation, place) => (
          <Evidence key={place} {...observation} />
        ))}
        {practice !== '' && (
          <p class="muted">
            Practice: {practice}{' '}
            {exercise && (
              <button type="button" class="review-link" onClick={() => open(exercise)}>
                {exercise.kind === 'lesson' ? 'Open the lesson' : 'Open the drill'}
              </button>
            )}
          </p>
        )}
      </div>
    </li>
  );
}

export function Evidence({ text, outcome, source }: Observation) {
  const [sign, name] = OUTCOMES[outcome];
  return (
    <p class={`scorecard-evidence reviewed-${outcome}`}>
      <span class="reviewed-sign" role="img" aria-label={name}>
        {sign}
      </span>
      <span>
        {text} {source !== 'checked' && <span class="tag">{SOURCES[source]}</span>}
      </span>
    </p>
  );
}

function Lines({ heading, lines }: { readonly heading: string; readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return (
    <>
      <h3>{heading}</h3>
      <ul class="scorecard-lines">
        {lines.map((line, place) => (
          <li key={place}>{line}</li>
        ))}
      </ul>
    </>
  );
}
