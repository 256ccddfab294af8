/** The space-time diagram. It is one of the tools, so its bundle is fetched when it is first shown. */
import * as signals from '@preact/signals';
import * as preact from 'preact';
import * as hooks from 'preact/hooks';
import { fetchBundle } from '../../kit/bundles.ts';
import type { SpaceTime } from './space-time.tsx';

declare global {
  /** Defined once `space-time.js` has loaded. */
  var SpaceTimeDiagram: typeof SpaceTime | undefined;
}

// The diagram renders in the panel's tree and follows its signals, so it needs the same copies of these libraries.
Object.assign(globalThis, { panelModules: { preact, 'preact/hooks': hooks, '@preact/signals': signals } });

export function LazySpaceTime(props: preact.ComponentProps<typeof SpaceTime>) {
  const [status, setStatus] = hooks.useState('Loading the diagram…');
  const Diagram = globalThis.SpaceTimeDiagram;
  hooks.useLayoutEffect(() => {
    if (Diagram) return;
    fetchBundle('space-time').then(
      () => setStatus(''),
      () => setStatus('The diagram couldn’t be loaded. Choose it again, or reopen this tab.'),
    );
  }, []);
  return Diagram ? <Diagram {...props} /> : <p class="muted">{status}</p>;
}
