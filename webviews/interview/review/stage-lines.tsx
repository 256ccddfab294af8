/** The stages of the interview in one line. */
import type { Report, StageLine } from '../../../src/shared/contract/interview/report.ts';

const SIGNS: Readonly<Record<StageLine['tone'], string>> = { good: '✓ ', mixed: '', failed: '✗ ', unchecked: '' };

export function StageLines({ stages }: Pick<Report, 'stages'>) {
  return (
    <section class="report-stages" aria-label="Stages">
      <ul>
        {stages.map(({ name, tone, fact }) => (
          <li key={name}>
            <strong>{name}</strong>{' '}
            <span data-tone={tone}>
              <span aria-hidden="true">{SIGNS[tone]}</span>
              {fact}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
