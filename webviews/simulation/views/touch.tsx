/**
 * Makes a simulation's picture interactive. A click on a node, a message or a gap opens its menu, and a toolbar offers
 * the same menus to keyboard users.
 */
import type { ComponentChildren, FunctionComponent } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { Menu, type MenuEnd } from '../../kit/controls/menu.tsx';
import { toLocal } from '../../kit/pictures/scale.ts';
import type { PictureProps, ViewProps } from './props.ts';
import { TargetBar } from './target-bar.tsx';
import { findClickedElement, buildSelector, readTarget, type ClickTarget, type TargetMenu } from './targets.ts';

interface OpenMenu extends TargetMenu {
  readonly selector: string;
  readonly at: { readonly x: number; readonly y: number };
}

interface TouchableProps extends Pick<PictureProps<unknown>, 'label' | 'touch'> {
  readonly children: ComponentChildren;
}

/** A lazily loaded view is wrapped in its own bundle, because the toolbar can only list targets that are drawn. */
export function makeTouchable<View>(
  Drawing: FunctionComponent<ViewProps<View>>,
): FunctionComponent<PictureProps<View>> {
  return ({ view, time, label, touch }) => (
    <Touchable label={label} touch={touch}>
      <Drawing view={view} time={time} />
    </Touchable>
  );
}

export function Touchable({ label, touch, children }: TouchableProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [menu, setMenu] = useState<OpenMenu | null>(null);
  const openMenu = (selector: string, target: ClickTarget, x: number, y: number): void => {
    const targetMenu = touch?.buildMenu(target);
    if (!targetMenu) return;
    touch?.onOpen(target);
    if (targetMenu.actsAtOnce) targetMenu.items[0]!.run();
    else setMenu({ ...targetMenu, selector, at: toLocal(frame.current!, { x, y }) });
  };
  const closeMenu = (how: MenuEnd): void => {
    const buttons = [...frame.current!.querySelectorAll<HTMLElement>('.targets button')];
    const opener = buttons.find(({ dataset }) => dataset['for'] === menu?.selector);
    // Playback waits while a message has the focus, so after an action on a message, the focus goes to the first
    // target.
    const isMessageMenu = how === 'chosen' && menu?.selector.startsWith('[data-message');
    if (how === 'chosen' || how === 'dismissed') (isMessageMenu ? buttons[0] : opener)?.focus();
    setMenu(null);
  };
  const handleClick = (event: MouseEvent): void => {
    const element = findClickedElement(event);
    if (element) openMenu(buildSelector(element), readTarget(element), event.clientX, event.clientY);
  };
  // An SVG element takes no title attribute, so the picture has the tooltip of the message under the pointer.
  const showTooltip = (event: PointerEvent): void => {
    const element = findClickedElement(event);
    const menu = element ? touch?.buildMenu(readTarget(element)) : undefined;
    const picture = event.currentTarget as HTMLElement;
    if (menu?.description === undefined) picture.removeAttribute('title');
    else picture.title = `${menu.label}\n${menu.description}`;
  };
  return (
    <div ref={frame} class="main-picture">
      <div role="img" aria-label={label} onClick={handleClick} onPointerOver={showTooltip}>
        {children}
      </div>
      {touch && <TargetBar frame={frame} touch={touch} onOpen={openMenu} />}
      {menu && <Menu label={menu.label} heading={menu.label} items={menu.items} at={menu.at} onClose={closeMenu} />}
    </div>
  );
}
