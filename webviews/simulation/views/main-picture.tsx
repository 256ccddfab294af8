/** Draws a main view. Lessons, puzzles, the panel and saved pages all use it. */
import { useRef, useState } from 'preact/hooks';
import type { MainView } from '../../../src/shared/contract/views/main-view.ts';
import { Menu, type MenuItem } from '../../kit/menu.tsx';
import { Cluster } from './cluster/cluster.tsx';
import { Log } from './log/log.tsx';
import { Ring } from './ring/ring.tsx';
import { Sequence } from './sequence/sequence.tsx';
import { Traffic } from './traffic/traffic.tsx';
import type { ViewProps } from './props.ts';
import { describeView } from './text.ts';

interface MainPictureProps extends ViewProps<MainView> {
  /** What a click on a node offers. That's a shortcut: the keyboard reaches the same actions outside the picture. */
  readonly actionsAt?: ((node: number) => readonly MenuItem[]) | undefined;
}

export function MainPicture({ view, time, actionsAt }: MainPictureProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [menu, setMenu] = useState<{ readonly node: number; readonly x: number; readonly y: number } | null>(null);
  const actionableAt = ({ target }: Event): number | undefined => {
    const id = (target as Element).closest('[data-node]')?.getAttribute('data-node');
    return id && actionsAt?.(Number(id)).length ? Number(id) : undefined;
  };
  const open = (event: MouseEvent): void => {
    const node = actionableAt(event);
    const { left, top } = frame.current!.getBoundingClientRect();
    if (node !== undefined) setMenu({ node, x: event.clientX - left, y: event.clientY - top });
  };
  return (
    <div ref={frame} class="main-picture">
      <div
        role="img"
        aria-label={`The ${view.kind} view of the run. “As text” describes it.`}
        onClick={open}
        onPointerOver={(event) => event.currentTarget.classList.toggle('actionable', actionableAt(event) !== undefined)}
      >
        <Drawing view={view} time={time} />
      </div>
      {menu && <Menu label="Actions" items={actionsAt?.(menu.node) ?? []} at={menu} onClose={() => setMenu(null)} />}
    </div>
  );
}

export function ViewText({ view }: { readonly view: MainView }) {
  return (
    <ul class="view-text">
      {describeView(view).map((line, position) => (
        <li key={position}>{line}</li>
      ))}
    </ul>
  );
}

function Drawing({ view, time }: ViewProps<MainView>) {
  switch (view.kind) {
    case 'cluster':
      return <Cluster view={view} time={time} />;
    case 'log':
      return <Log view={view} time={time} />;
    case 'ring':
      return <Ring view={view} />;
    case 'sequence':
      return <Sequence view={view} time={time} />;
    case 'traffic':
      return <Traffic view={view} time={time} />;
  }
}
