/** The whiteboard inside a panel. Its bundle is larger than the panel's own, so it is fetched when first needed. */
import { createContext } from 'preact';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { fetchBundle } from '../kit/panel/bundles.ts';
import type { Mounted, WhiteboardProps } from '../whiteboard/api.ts';

export type { Action, BoxLoad, Dot, Highlight, WhiteboardProps } from '../whiteboard/api.ts';

let loading: Promise<unknown> | undefined;

/** What all whiteboards inside have in common, so that a drawing looks the same on each. */
export const BoardDefaults = createContext<Pick<WhiteboardProps, 'layoutRoom' | 'loads' | 'isCompact'>>({});

/** Does nothing until the whiteboard has loaded. */
export function focusWhiteboard(options?: FocusOptions): void {
  document.querySelector<HTMLElement>('[role=application]')?.focus(options);
}

export function Whiteboard(own: WhiteboardProps) {
  const props = { ...useContext(BoardDefaults), ...own };
  const holder = useRef<HTMLDivElement>(null);
  const mounted = useRef<Mounted | null>(null);
  // A saved page already includes the whiteboard's bundle.
  const [status, setStatus] = useState<'loading' | 'loaded' | 'failed'>(
    globalThis.mountWhiteboard && !loading ? 'loaded' : 'loading',
  );
  useLayoutEffect(() => {
    if (status !== 'loading') return;
    loading ??= fetchBundle('whiteboard');
    loading.then(
      () => setStatus('loaded'),
      () => {
        loading = undefined;
        setStatus('failed');
      },
    );
  }, [status]);
  useLayoutEffect(() => {
    if (mounted.current) mounted.current.update(props);
    else if (status === 'loaded') mounted.current = globalThis.mountWhiteboard!(holder.current!, props);
  });
  useLayoutEffect(() => () => mounted.current?.dispose(), []);
  return (
    <div class="whiteboard-frame" aria-busy={status === 'loading'}>
      {status === 'failed' && (
        <p class="loading" role="alert">
          The whiteboard couldn’t be loaded.{' '}
          <button type="button" class="link" onClick={() => setStatus('loading')}>
            Try again
          </button>
        </p>
      )}
      <div ref={holder} />
    </div>
  );
}

/** The whiteboard's props that mark the box at fault, while no run plays on it. */
export function markCulprit(id: string | undefined): Pick<WhiteboardProps, 'loads'> {
  const trouble = 'it broke here';
  return id === undefined
    ? {}
    : { loads: [{ id, text: '', details: 'The last run broke here.', utilization: null, trouble }] };
}
