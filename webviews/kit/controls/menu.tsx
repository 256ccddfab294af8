/**
 * A popup menu next to its target (ARIA's menu pattern). It closes on Escape, after a choice, and when the focus
 * leaves.
 */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { isChord } from '../accessibility/modifier.ts';
import { focusByKey } from '../accessibility/roving.ts';

export interface MenuItem {
  readonly label: string;
  readonly run: () => void;
}

interface MenuProps {
  readonly label: string;
  /** A heading that is shown above the items, for a target that the pointer may have missed. */
  readonly heading?: string;
  readonly items: readonly MenuItem[];
  /**
   * The position of its corner, in pixels within the positioned parent element. It is moved if necessary to stay
   * inside.
   */
  readonly at: { readonly x: number; readonly y: number };
  readonly onClose: (how: MenuEnd) => void;
}

/** How the menu closed: with a choice by mouse or by keyboard, without one, or because the focus moved elsewhere. */
export type MenuEnd = 'clicked' | 'chosen' | 'dismissed' | 'left';

export function Menu({ label, heading, items, at, onClose }: MenuProps) {
  const menu = useRef<HTMLDivElement>(null);
  const buttons = (): HTMLElement[] => [...(menu.current?.querySelectorAll<HTMLElement>('[role=menuitem]') ?? [])];

  useLayoutEffect(() => {
    const element = menu.current;
    const around = element?.offsetParent;
    if (!element || !(around instanceof HTMLElement)) return;
    element.style.left = `${Math.max(0, Math.min(at.x, around.clientWidth - element.offsetWidth))}px`;
    element.style.top = `${Math.max(0, Math.min(at.y, around.clientHeight - element.offsetHeight))}px`;
  }, [at.x, at.y]);
  // This is a separate effect, so a state that arrives while the menu is open doesn't move the focus back to the first
  // item.
  useLayoutEffect(() => buttons()[0]?.focus(), []);

  return (
    <div
      ref={menu}
      class="menu"
      role="menu"
      aria-label={label}
      onKeyDown={(event) => {
        if (focusByKey(event, buttons(), document.activeElement, 'vertical')) return;
        if (event.key === 'Escape' || event.key === 'Tab') {
          event.preventDefault();
          onClose('dismissed');
        }
        // Leaves the editor's own shortcuts, such as F1, to the editor.
        const isEditors = isChord(event) || /^F\d/.test(event.key);
        if (!isEditors) event.stopPropagation();
      }}
      onFocusOut={(event) => {
        if (event.relatedTarget instanceof Node && menu.current?.contains(event.relatedTarget)) return;
        onClose('left');
      }}
    >
      {heading !== undefined && (
        <div class="menu-heading" aria-hidden="true">
          {heading}
        </div>
      )}
      {items.map(({ label: text, run }) => (
        <button
          key={text}
          type="button"
          class="menu-item"
          role="menuitem"
          tabIndex={-1}
          onClick={({ detail }) => {
            // The keyboard's clicks have no count.
            onClose(detail > 0 ? 'clicked' : 'chosen');
            run();
          }}
        >
          {text}
        </button>
      ))}
    </div>
  );
}
