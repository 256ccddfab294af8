/** The frame of a scene that plays in the text. What is inside loads when the frame comes near the window. */
import '../kit/panel/panel-modules.ts';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { messageOf } from '#shared/contract/messaging/errors.ts';
import type { FigureProps } from './api.ts';
import { Tile } from '../kit/page/tile.tsx';
import { WORK } from '../kit/page/work.ts';
import { fetchBundle } from '../kit/panel/bundles.ts';

interface FrameProps extends FigureProps {
  readonly title: string;
  readonly onOpen: () => void;
}

export function Figure({ target, title, request, explain, isStill = false, isWelcome = false, onOpen }: FrameProps) {
  const frame = useRef<HTMLElement>(null);
  const holder = useRef<HTMLDivElement>(null);
  /** Why there is no picture; null once there is one. */
  const [status, setStatus] = useState<string | null>('Loading the scene…');
  const [isAsking, onAsking] = useState(false);
  const [isSkipped, setSkipped] = useState(false);
  useLayoutEffect(() => {
    const closing = new AbortController();
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        observer.disconnect();
        mount(holder.current!, { target, request, explain, isStill, isWelcome, onAsking }, closing.signal).then(
          () => setStatus(null),
          (error: unknown) => setStatus(messageOf(error)),
        );
      },
      // A webview is a frame, where the margin only counts with the document as the root.
      { root: document, rootMargin: '200px' },
    );
    observer.observe(frame.current!);
    return () => {
      observer.disconnect();
      closing.abort();
    };
  }, [target, isStill]);
  return (
    <figure ref={frame} class="figure" aria-label={title} data-target={target} tabIndex={-1}>
      <figcaption>
        <Tile {...WORK.simulator} />
        <strong>{title}</strong>
        {isStill ? null : (
          <button type="button" class="link" onClick={onOpen}>
            Open in the simulator
          </button>
        )}
      </figcaption>
      {status === null ? null : <p class="figure-status muted">{status}</p>}
      <div ref={holder} key="holder" class="figure-holder" />
      {isAsking && !isSkipped && !isStill && (
        <button
          type="button"
          class="turn figure-reveal"
          onClick={() => {
            // The button is about to disappear, and the text comes next.
            frame.current!.focus({ preventScroll: true });
            setSkipped(true);
          }}
        >
          Show the text without predicting
        </button>
      )}
    </figure>
  );
}

let loading: Promise<unknown> | undefined;

async function mount(element: HTMLElement, props: FigureProps, signal: AbortSignal): Promise<void> {
  await (loading ??= fetchBundle('figure').catch(() => {
    loading = undefined;
    throw new Error('This figure couldn’t be loaded. Open the scene in the simulator, or reopen this tab.');
  }));
  await globalThis.mountFigure!(element, props, signal);
}
