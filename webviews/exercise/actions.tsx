import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import type { ActionId, ExerciseContract, ExerciseState } from '../../src/shared/contract/exercise.ts';
import { Button } from '../kit/button.tsx';
import type { Panel } from '../kit/panel.tsx';

export interface PageProps {
  readonly panel: Panel<ExerciseContract>;
}

interface ActionsProps extends PageProps, Pick<ExerciseState, 'actions'> {
  readonly hasPrimary?: boolean;
  readonly before?: ComponentChildren;
  readonly children?: ComponentChildren;
}

export function Actions({ panel, actions, hasPrimary = false, before, children }: ActionsProps) {
  const row = useRef<HTMLDivElement>(null);
  const press = (id: ActionId): void => {
    // Cancel is about to disappear, so Run Tests before it takes the focus.
    if (id === 'cancel') (row.current?.querySelector(':focus')?.previousElementSibling as HTMLElement | null)?.focus();
    void panel.attempt('act', { id });
  };
  return (
    <div ref={row} class="exercise-actions">
      {before}
      {actions.map(({ id, title }, index) => (
        <Button key={id} appearance={hasPrimary && index === 0 ? 'primary' : 'secondary'} onClick={() => press(id)}>
          {title}
        </Button>
      ))}
      {children}
    </div>
  );
}
