import type { FunctionComponent } from 'preact';
import { lazyComponent } from '../../kit/panel/lazy-component.tsx';

type Views = NonNullable<typeof lazyViews>;

/** A component of `main.ts`, whose bundle is fetched when the first of them is shown. */
export function lazyView<Name extends keyof Views>(name: Name): Views[Name] {
  return lazyComponent('views', () => globalThis.lazyViews?.[name] as FunctionComponent | undefined) as Views[Name];
}
