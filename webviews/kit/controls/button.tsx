/**
 * A button of the component library. Use `aria-disabled` instead of `disabled` if its title explains why it can't be
 * used.
 */
import type { HTMLAttributes } from 'preact';

interface ButtonProps extends Omit<HTMLAttributes<HTMLElement>, 'ref' | 'aria-disabled'> {
  readonly 'aria-disabled'?: boolean;
  /** The button's style, which is `primary` by default. */
  readonly appearance?: 'primary' | 'secondary' | 'icon';
  readonly disabled?: boolean | undefined;
  readonly type?: 'button' | 'submit';
}

export function Button({
  appearance = 'primary',
  disabled = false,
  type = 'button',
  'aria-disabled': isBarred = false,
  ...attributes
}: ButtonProps) {
  return (
    <vscode-button
      appearance={appearance}
      disabled={disabled}
      type={type}
      ariaDisabled={String(isBarred)}
      onClickCapture={type === 'submit' && !disabled ? submitWithoutLibrary : undefined}
      onKeyPressCapture={keepFromLibrary}
      {...attributes}
    />
  );
}

/** The library may be late, or missing. */
function submitWithoutLibrary({ currentTarget }: { readonly currentTarget: HTMLElement }): void {
  if (!currentTarget.matches(':defined')) currentTarget.closest('form')?.requestSubmit();
}

/**
 * The browser already turns Enter into a click. The library would submit the surrounding form as well: a second time,
 * or even on Cancel.
 */
function keepFromLibrary(event: KeyboardEvent): void {
  if (event.key === 'Enter') event.stopPropagation();
}
