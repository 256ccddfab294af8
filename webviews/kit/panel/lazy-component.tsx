import './panel-modules.ts';
import type { FunctionComponent } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { fetchBundle, type LazyBundle } from './bundles.ts';

const loading: Partial<Record<LazyBundle, Promise<unknown>>> = {};

/** A component whose bundle is fetched when it is first shown. @param loaded finds it once the bundle has run */
export function lazyComponent<Props extends object>(
  bundle: LazyBundle,
  loaded: () => FunctionComponent<Props> | undefined,
): FunctionComponent<Props> {
  return (props) => {
    const [status, setStatus] = useState('Loading…');
    const Component = loaded();
    useLayoutEffect(() => {
      if (Component) return;
      (loading[bundle] ??= fetchBundle(bundle)).then(
        () => setStatus(''),
        () => {
          delete loading[bundle];
          setStatus('This part couldn’t be loaded. Choose it again, or reopen this tab.');
        },
      );
    }, []);
    return Component ? <Component {...props} /> : <p class="muted">{status}</p>;
  };
}
