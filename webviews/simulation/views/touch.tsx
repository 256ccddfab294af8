/** Makes a main view the control: its elements open menus, and a toolbar gives the keyboard the same ones. */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { Menu, type MenuEnd } from '../../kit/menu.tsx';
import { TargetBar } from './target-bar.tsx';
import { clickedBy, selectorOf, targetOf, type Target, type TargetMenu, type Touch } from './targets.ts';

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
