/** The player inside a lesson or a question. */
import './figure.css';
import { render } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { ErrorBanner } from '../kit/banner.tsx';
import { SimulationModel } from '../simulation/model.ts';
import { Player } from '../simulation/player/player.tsx';
import { Turn } from '../simulation/player/turn.tsx';
import type { NextStep } from './api.ts';
import { connectFigure } from './connection.ts';
import { tellerOf } from './terms.tsx';

globalThis.mountFigure = async (element, props, signal) => {
  const panel = await connectFigure(props, signal);
  const tell = await tellerOf(panel.state.value, props.explain);
  signal.throwIfAborted();
  const model = new SimulationModel(panel, props.isStill ? 'still' : 'figure');
  render(
    <Player
      model={model}
      tell={tell}
      next={(isPrimary) => props.next && <NextButton next={props.next} isPrimary={isPrimary} />}
      notices={<ErrorBanner failure={panel.failure} />}
    />,
    element,
  );
  // A run that the reader has scrolled past needn't go on.
  const sight = new IntersectionObserver(([entry]) => entry?.isIntersecting === false && model.playback.pause());
  sight.observe(element);
  signal.addEventListener('abort', () => {
    sight.disconnect();
    model.playback.stop();
    render(null, element);
  });
};

function NextButton({ next, isPrimary }: { readonly next: NextStep; readonly isPrimary: boolean }) {
  const [title, setTitle] = useState<string | null>(null);
  useLayoutEffect(() => next.subscribe(setTitle), [next]);
  return title === null ? null : <Turn label={`Next: ${title}`} isPrimary={isPrimary} onClick={() => next.open()} />;
}
