/** The run's latest phases from left to right, each above its requests. */
import type { Phase } from '../../../../src/shared/contract/views/architecture.ts';
import { Toned } from '../cluster/parts.tsx';

export function Phases({ phases, style }: { readonly phases: readonly Phase[]; readonly style: string }) {
  return (
    <div class="architecture-phases" style={style}>
      {phases.map(({ text, tone, duration, outcomes }, place) => (
        <div key={place}>
          <p class={`cluster-${tone}`}>
            <strong>{text}</strong> <span>{duration}</span>
          </p>
          <p>
            {outcomes.map((outcome, position) => (
              <Toned key={position} remark={outcome} />
            ))}
          </p>
        </div>
      ))}
    </div>
  );
}
