/** A button that opens a menu beneath itself. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Menu, type MenuItem } from './menu.tsx';

interface MenuButtonProps {
  /** The menu's name. It names the button too, unless that has children. */
  readonly label: string;
  readonly class: string;
  readonly items: readonly MenuItem[];
  readonly children?: ComponentChildren;
}

export function MenuButton({ label, class: name, items, children }: MenuButtonProps) {
  const [opener, setOpener] = useState<HTMLElement | null>(null);
  if (items.length === 0) return null;
  return (
    <>
      <button
        type="button"
        class={name}
        aria-label={children ? undefined : label}
        aria-haspopup="menu"
        aria-expanded={opener !== null}
        onClick={({ currentTarget }) => setOpener(currentTarget)}
      >
        {children ?? '⋯'}
      </button>
      {opener && (
        <Menu
          label={label}
          items={items}
          at={{ x: opener.offsetLeft, y: opener.offsetTop + opener.offsetHeight }}
          onClose={(how) => {
            setOpener(null);
            if (how === 'chosen' || how === 'dismissed') opener.focus();
          }}
        />
      )}
    </>
  );
}
