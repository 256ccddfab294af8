/** The verdict with which an earlier version ended an interview, as it was stored. */
import type { Decision } from '../../../src/shared/contract/questions.ts';
import type { Scorecard } from '../../../src/shared/contract/scorecard.ts';
import { capitalized } from '../../../src/shared/util/text.ts';
import { Evidence } from './evidence.tsx';
import { ExerciseLink, type PanelProps } from './exercise-link.tsx';

const SOURCES = { checked: '', model: ' (language model)', self: ' (self-assessed)' } as const;

export function FrozenVerdict({ panel, decision }: PanelProps & { readonly decision: Decision }) {
  return (
    <>
      <p class="muted">
        An earlier version wrote this review. Its rules could pass a design that nobody had read, so don't rely on its
        verdict.
      </p>
      <p class="verdict">{inWords(decision)}</p>
      <Lines heading="What else stood in the way" lines={decision.reasons} />
      {decision.scorecard && <Areas panel={panel} {...decision.scorecard} />}
    </>
  );
}

function inWords({ level, grade, points, needed, of, scorecard }: Decision): string {
  const verdict = `${capitalized(grade.replaceAll('-', ' '))} (${level} level)`;
  if (scorecard) return `${verdict}. ${scorecard.reason}`;
  const all = of === 1 ? '1 point' : `${of} points`;
  if (points !== null)
    return `${verdict}: you covered ${points} of ${all}, and ${needed} ${needed === 1 ? 'is' : 'are'} needed.`;
  if (grade === 'undecided') return `${verdict}. Its points were never marked.`;
  return `${verdict}${grade === 'strong-no-hire' ? '' : ' at best'}, whatever your text covers.`;
}

function Areas({ panel, areas, foreseen, helped, remarks }: PanelProps & Scorecard) {
  return (
    <>
      {areas.map(({ area, rating, evidence, practice, exercise }) => (
        <div key={area}>
          <h3>
            {area === 'api-and-data' ? 'API and data model' : capitalized(area)}: {rating ?? 'not assessed'}
          </h3>
          {evidence.map(({ text, outcome, source }, index) => (
            <Evidence key={index} text={text + SOURCES[source]} outcome={outcome} />
          ))}
          {practice !== '' && (
            <p class="muted">
              Practice: {practice} {exercise && <ExerciseLink panel={panel} exercise={exercise} />}
            </p>
          )}
        </div>
      ))}
      <Lines heading="What you saw coming" lines={foreseen} />
      <Lines heading="What you needed help with" lines={helped} />
      <Lines heading="Remarks, which rest on our assumptions and don't count" lines={remarks} />
    </>
  );
}

function Lines({ heading, lines }: { readonly heading: string; readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;
  return (
    <>
      <h3>{heading}</h3>
      <ul class="review-lines">
        {lines.map((line, index) => (
          <li key={index}>{line}</li>
        ))}
      </ul>
    </>
  );
}
