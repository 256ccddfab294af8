import * as signals from '@preact/signals';
import * as preact from 'preact';
import * as hooks from 'preact/hooks';
import { fetchBundle, type LazyBundle } from './bundles.ts';

// A lazy component renders in the panel's tree and follows its signals, so it needs the same copies of these libraries.
Object.assign(globalThis, { panelModules: { preact, 'preact/hooks': hooks, '@preact/signals': signals } });

const loading: Partial<Record<LazyBundle, Promise<unknown>>> = {};

/** A component whose bundle is fetched when it is first shown. @param loaded finds it once the bundle has run */
export function lazyComponent<Props extends object>(
  bundle: LazyBundle,
  loaded: () => preact.FunctionComponent<Props> | undefined,
): preact.FunctionComponent<Props> {
  return (props) => {
    const [status, setStatus] = hooks.useState('Loading…');
    const Component = loaded();
    hooks.useLayoutEffect(() => {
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
