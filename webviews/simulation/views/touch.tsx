/** Makes a main view the control: its elements open menus, and a toolbar gives the keyboard the same ones. */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Action } from '../../../src/shared/contract/simulation.ts';
import { Menu, type MenuEnd } from '../../kit/menu.tsx';
import { TargetBar } from './target-bar.tsx';
import {
  clickedBy,
  selectorOf,
  targetOf,
  type AwaitedTarget,
  type Faults,
  type Target,
  type TargetMenu,
} from './targets.ts';

export interface Touch {
  /** Undefined if a click there offers nothing. */
  menuOf(target: Target): TargetMenu | undefined;
  /** What gets a visible button while the view doesn't draw it. */
  readonly cast: readonly Exclude<Target, { readonly kind: 'gap' }>[];
  /** Undefined while the player offers none. */
  readonly faults?: Faults | undefined;
  /** The nodes at which an experiment has shown its result. */
  readonly marked?: readonly number[] | undefined;
  readonly awaited?: AwaitedTarget | undefined;
  /** The click that “Show me” is about to make. */
  readonly pointedAt?: Action | null;
  readonly isPlaying?: boolean;
  onOpen(target: Target): void;
}

interface OpenMenu extends TargetMenu {
  readonly selector: string;
  readonly at: { readonly x: number; readonly y: number };
}

/** A view that is loaded lazily wraps itself, so that its targets are listed once it is drawn. */
export interface TouchProps {
  readonly label: string;
  readonly touch: Touch | undefined;
}

interface TouchableProps extends TouchProps {
  readonly children: ComponentChildren;
}

export function Touchable({ label, touch, children }: TouchableProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [menu, setMenu] = useState<OpenMenu | null>(null);
  const open = (selector: string, target: Target, x: number, y: number): void => {
    const found = touch?.menuOf(target);
    if (!found) return;
    touch?.onOpen(target);
    const { left, top } = frame.current!.getBoundingClientRect();
    if (found.actsAtOnce) found.items[0]!.run();
    else setMenu({ ...found, selector, at: { x: x - left, y: y - top } });
  };
  const close = (how: MenuEnd): void => {
    const buttons = [...frame.current!.querySelectorAll<HTMLElement>('.targets button')];
    const opener = buttons.find(({ dataset }) => dataset['for'] === menu?.selector);
    // A message is about to arrive or disappear, and would hold the time while it has the focus.
    const isGone = how === 'chosen' && menu?.selector.startsWith('[data-message');
    if (how === 'chosen' || how === 'dismissed') (isGone ? buttons[0] : opener)?.focus();
    setMenu(null);
  };
  const click = (event: MouseEvent): void => {
    const element = clickedBy(event);
    if (element) open(selectorOf(element), targetOf(element), event.clientX, event.clientY);
  };
  // An SVG element takes no title attribute, so the picture has the tooltip of the message under the pointer.
  const showContent = (event: PointerEvent): void => {
    const element = clickedBy(event);
    const menu = element ? touch?.menuOf(targetOf(element)) : undefined;
    const picture = event.currentTarget as HTMLElement;
    if (menu?.description === undefined) picture.removeAttribute('title');
    else picture.title = `${menu.label}\n${menu.description}`;
  };
  return (
    <div ref={frame} class="main-picture">
      <div role="img" aria-label={label} onClick={click} onPointerOver={showContent}>
        {children}
      </div>
      {touch && <TargetBar frame={frame} touch={touch} onOpen={open} />}
      {menu && <Menu label={menu.label} heading={menu.label} items={menu.items} at={menu.at} onClose={close} />}
    </div>
  );
}
