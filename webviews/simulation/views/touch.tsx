/** Makes a main view the control: its elements open menus, and a toolbar gives the keyboard the same ones. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Action } from '../../../src/shared/contract/simulation.ts';
import { Menu, type MenuEnd } from '../../kit/menu.tsx';
import { Toolbar } from '../../kit/toolbar.tsx';
import {
  clickedBy,
  isAwaited,
  isSameAction,
  selectorOf,
  targetOf,
  TARGETS,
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
  onOpen(target: Target): void;
}

interface Listed {
  readonly selector: string;
  readonly target: Target;
  readonly label: string;
  readonly description: string | undefined;
  readonly isDrawn: boolean;
  readonly actsAtOnce: boolean | undefined;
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
      {touch && <Targets frame={frame} touch={touch} onOpen={open} />}
      {menu && <Menu label={menu.label} heading={menu.label} items={menu.items} at={menu.at} onClose={close} />}
    </div>
  );
}

interface TargetsProps {
  readonly frame: { readonly current: HTMLElement | null };
  readonly touch: Touch;
  readonly onOpen: (selector: string, target: Target, x: number, y: number) => void;
}

/** A button for everything that can be clicked. It shows only while it has the focus, and marks its element. */
function Targets({ frame, touch, onOpen }: TargetsProps) {
  const [listed, setListed] = useState<readonly Listed[]>([]);
  const bar = useRef<HTMLDivElement>(null);
  const drawn = (selector: string): Element | null =>
    bar.current?.previousElementSibling?.querySelector(selector) ?? null;
  useLayoutEffect(() => {
    const found = listTargets(bar.current!.previousElementSibling!, touch);
    if (JSON.stringify(found) === JSON.stringify(listed)) return;
    // A message that has arrived would take the focus with it.
    const buttons = [...bar.current!.querySelectorAll<HTMLElement>('button')];
    const stays = ({ dataset }: HTMLElement): boolean => found.some(({ selector }) => selector === dataset['for']);
    if (buttons.some((button) => button === document.activeElement && !stays(button))) buttons.find(stays)?.focus();
    setListed(found);
  });
  const mark = (selector: string | null): void => {
    frame.current?.querySelector('[data-focused]')?.removeAttribute('data-focused');
    if (selector !== null) drawn(selector)?.setAttribute('data-focused', '');
  };
  const click = findClick(listed, touch);
  const box = click && drawn(click.selector)?.getBoundingClientRect();
  useLayoutEffect(() => mark(click?.selector ?? null), [click?.selector]);
  return (
    <div ref={bar} class="targets">
      {click && (
        <span
          class="pointed-click"
          role="status"
          style={{ '--x': box ? `${box.left + box.width / 2}px` : '50vw', top: box && `${box.bottom}px` }}
        >
          {click.label}
        </span>
      )}
      {listed.length > 0 && (
        <Toolbar label="Act on the picture">
          {listed.map(({ selector, target, label, description, isDrawn, actsAtOnce }) => (
            <button
              key={selector}
              type="button"
              class={isDrawn ? 'choice target-drawn' : 'choice'}
              data-for={selector}
              aria-description={description}
              aria-haspopup={actsAtOnce ? undefined : 'menu'}
              onFocus={() => mark(selector)}
              onBlur={() => mark(null)}
              onClick={({ currentTarget }) => {
                const { left, width, bottom } = (drawn(selector) ?? currentTarget).getBoundingClientRect();
                onOpen(selector, target, left + width / 2, bottom);
              }}
            >
              {label}
              {description && <small aria-hidden="true">{description}</small>}
            </button>
          ))}
        </Toolbar>
      )}
    </div>
  );
}

/** The scissors are listed after the nodes, and are the shorter way to a cut. */
function findClick(
  listed: readonly Listed[],
  { menuOf, pointedAt }: Touch,
): Pick<Listed, 'selector' | 'label'> | undefined {
  if (!pointedAt) return undefined;
  for (const { selector, target, label } of listed.toReversed()) {
    const item = menuOf(target)?.items.find(({ action }) => action && isSameAction(action, pointedAt));
    if (item) return { selector, label: item.label === '' ? label : `${label} › ${item.label}` };
  }
  return undefined;
}

/** Also tells each element whether a click does anything, for its looks and its tooltip. Messages come last. */
function listTargets(picture: Element, { menuOf, cast, marked = [], awaited }: Touch): readonly Listed[] {
  const listed = new Map<string, Listed>();
  const list = (
    selector: string,
    target: Target,
    { label, description, actsAtOnce }: TargetMenu,
    isDrawn: boolean,
  ): void =>
    void listed.set(selector, { selector, target, label, description: description || undefined, actsAtOnce, isDrawn });
  // A message that has arrived keeps its arrow, but takes no more clicks.
  for (const element of picture.querySelectorAll(`[data-actionable]:not(${TARGETS})`))
    element.removeAttribute('data-actionable');
  for (const element of picture.querySelectorAll(TARGETS)) {
    const [selector, target] = [selectorOf(element), targetOf(element)];
    const menu = menuOf(target);
    element.toggleAttribute('data-actionable', menu !== undefined);
    element.toggleAttribute('data-marked', target.kind === 'node' && marked.includes(target.id));
    element.toggleAttribute('data-awaited', isAwaited(target, awaited));
    element.toggleAttribute('data-on', menu?.isOn === true);
    if (menu?.actsAtOnce) element.setAttribute('title', menu.label);
    if (menu) list(selector, target, menu, true);
  }
  for (const target of cast) {
    const selector = `[data-${target.kind}="${target.id}"]`;
    const menu = listed.has(selector) ? undefined : menuOf(target);
    if (menu) list(selector, target, menu, false);
  }
  const kinds = ['node', 'zone', 'gap', 'message'];
  return [...listed.values()].sort((one, other) => kinds.indexOf(one.target.kind) - kinds.indexOf(other.target.kind));
}
