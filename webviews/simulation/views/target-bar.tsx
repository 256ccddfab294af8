/** The keyboard's way to a picture: a button for everything in it that can be clicked. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { memo } from '../../kit/panel/memo.tsx';
import { Toolbar } from '../../kit/controls/toolbar.tsx';
import { Pointer } from './pointer.tsx';
import {
  isAwaited,
  isSameAction,
  buildSelector,
  readTarget,
  TARGET_SELECTOR,
  type ClickTarget,
  type TargetMenu,
  type Touch,
} from './targets.ts';

/** While the run plays, messages come and go faster than anyone can pick them, so the list follows after this delay. */
const RELIST_MS = 120;

interface Listed {
  readonly selector: string;
  readonly target: ClickTarget;
  readonly label: string;
  readonly description: string | undefined;
  readonly isDrawn: boolean;
  readonly actsAtOnce: boolean | undefined;
}

/** An entry's selector determines its target. */
const isSameEntry = (one: Listed, other: Listed): boolean =>
  (['selector', 'label', 'description', 'isDrawn', 'actsAtOnce'] as const).every((key) => one[key] === other[key]);

interface TargetBarProps {
  readonly frame: { readonly current: HTMLElement | null };
  readonly touch: Touch;
  readonly onOpen: (selector: string, target: ClickTarget, x: number, y: number) => void;
}

/** A button shows only while it has the focus, and marks its element. */
export function TargetBar({ frame, touch, onOpen }: TargetBarProps) {
  const [listed, setListed] = useState<readonly Listed[]>([]);
  const bar = useRef<HTMLDivElement>(null);
  const drawn = (selector: string): Element | null =>
    bar.current?.previousElementSibling?.querySelector(selector) ?? null;
  const relist = (): void => {
    const found = listTargets(bar.current!.previousElementSibling!, touch);
    if (found.length === listed.length && found.every((each, index) => isSameEntry(each, listed[index]!))) return;
    // A message that has arrived would take the focus with it.
    const buttons = [...bar.current!.querySelectorAll<HTMLElement>('button')];
    const stays = ({ dataset }: HTMLElement): boolean => found.some(({ selector }) => selector === dataset['for']);
    if (buttons.some((button) => button === document.activeElement && !stays(button))) buttons.find(stays)?.focus();
    setListed(found);
  };
  const latest = useRef({ relist, onOpen });
  latest.current = { relist, onOpen };
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const cancel = (): void => {
    clearTimeout(timer.current);
    timer.current = undefined;
  };
  const relistNow = (): void => {
    cancel();
    latest.current.relist();
  };
  const isPlaying = touch.isPlaying?.value;
  useLayoutEffect(() => {
    if (isPlaying && listed.length > 0) timer.current ??= setTimeout(relistNow, RELIST_MS);
    else relistNow();
  });
  useLayoutEffect(() => cancel, []);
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
          // As a popover, it is placed in the window even if the picture is scaled.
          ref={(label) => void label?.togglePopover(true)}
          popover="manual"
          class="pointed-click"
          role="status"
          style={{
            '--x': box ? `${box.left + box.width / 2}px` : '50vw',
            top: `${(box ?? bar.current?.getBoundingClientRect())?.bottom ?? 0}px`,
          }}
        >
          {click.label}
        </span>
      )}
      {touch.awaited?.label && <Pointer label={touch.awaited.label} frame={frame} />}
      {listed.length > 0 && (
        <Buttons listed={listed} drawn={drawn} mark={mark} onOpen={(...opened) => latest.current.onOpen(...opened)} />
      )}
    </div>
  );
}

interface ButtonsProps extends Pick<TargetBarProps, 'onOpen'> {
  readonly listed: readonly Listed[];
  readonly drawn: (selector: string) => Element | null;
  readonly mark: (selector: string | null) => void;
}

const Buttons = memo(
  ({ listed, drawn, mark, onOpen }: ButtonsProps) => (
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
  ),
  ({ listed }) => [listed],
);

/** The scissors are listed after the nodes, and are the shorter way to a cut. */
function findClick(
  listed: readonly Listed[],
  { buildMenu, pointedAt }: Touch,
): Pick<Listed, 'selector' | 'label'> | undefined {
  if (!pointedAt) return undefined;
  for (const { selector, target, label } of listed.toReversed()) {
    const item = buildMenu(target)?.items.find(({ action }) => action && isSameAction(action, pointedAt));
    if (item) return { selector, label: item.label === '' ? label : `${label} › ${item.label}` };
  }
  return undefined;
}

/**
 * Lists the picture's targets. It also tells each element whether a click does anything, for its looks and its tooltip.
 * Messages come last.
 */
function listTargets(picture: Element, { buildMenu, requiredTargets, marked = [], awaited }: Touch): readonly Listed[] {
  const listed = new Map<string, Listed>();
  const list = (
    selector: string,
    target: ClickTarget,
    { label, description, actsAtOnce }: TargetMenu,
    isDrawn: boolean,
  ): void =>
    void listed.set(selector, { selector, target, label, description: description || undefined, actsAtOnce, isDrawn });
  // A message that has arrived keeps its arrow, but takes no more clicks.
  for (const element of picture.querySelectorAll(`[data-actionable]:not(${TARGET_SELECTOR})`))
    element.removeAttribute('data-actionable');
  for (const element of picture.querySelectorAll(TARGET_SELECTOR)) {
    const [selector, target] = [buildSelector(element), readTarget(element)];
    const menu = buildMenu(target);
    element.toggleAttribute('data-actionable', menu !== undefined);
    element.toggleAttribute('data-marked', target.kind === 'node' && marked.includes(target.id));
    element.toggleAttribute('data-awaited', isAwaited(target, awaited, menu?.isOn));
    element.toggleAttribute('data-on', menu?.isOn === true);
    if (menu?.actsAtOnce) element.setAttribute('title', menu.label);
    if (menu) list(selector, target, menu, true);
  }
  for (const target of requiredTargets) {
    const selector = `[data-${target.kind}="${target.id}"]`;
    const menu = listed.has(selector) ? undefined : buildMenu(target);
    if (menu) list(selector, target, menu, false);
  }
  const kinds = ['node', 'zone', 'gap', 'message'];
  return [...listed.values()].sort((one, other) => kinds.indexOf(one.target.kind) - kinds.indexOf(other.target.kind));
}
