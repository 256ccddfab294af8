/** The stages of the interview side by side, each with what the record says about it. */
import type { Report, StageLine } from '../../../src/shared/contract/report.ts';

const SIGNS: Readonly<Record<StageLine['tone'], string>> = { good: '✓ ', mixed: '◐ ', failed: '✗ ', unchecked: '' };

export function StageLines({ stages, omissions }: Pick<Report, 'stages' | 'omissions'>) {
  return (
    <section class="report-card" aria-label="Stages">
      <ul class="report-stages">
        {stages.map(({ name, tone, facts, source }) => (
          <li key={name} data-tone={tone}>
            <strong>{name}</strong>
            {facts.map((fact, index) => (
              <p key={fact}>
                {index === 0 && <span aria-hidden="true">{SIGNS[tone]}</span>}
                {fact}
              </p>
            ))}
            {source && <p class="muted small">{source}</p>}
          </li>
        ))}
      </ul>
      {omissions.map((text) => (
        <p key={text} class="muted">
          {text}
        </p>
      ))}
    </section>
  );
}
