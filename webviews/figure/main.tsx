/** The player inside a lesson or a question. */
import './figure.css';
import { effect } from '@preact/signals';
import { render } from 'preact';
import { ErrorBanner } from '../kit/panel/banner.tsx';
import { SimulationModel } from '../simulation/model/model.ts';
import { Player } from '../simulation/player/player.tsx';
import { connectFigure } from './connection.ts';
import { createTermRenderer } from './terms.tsx';

globalThis.mountFigure = async (element, props, signal) => {
  const panel = await connectFigure(props, signal);
  const tell = await createTermRenderer(panel.state.value, props.explain);
  signal.throwIfAborted();
  const model = new SimulationModel(panel, props.isStill ? 'still' : props.isWelcome ? 'welcome' : 'figure');
  render(<Player model={model} tell={tell} notices={<ErrorBanner failure={panel.failure} />} />, element);
  const stopAsking = effect(() =>
    props.onAsking?.(model.narrator.firstOpen.value >= 0 && !model.view.value.inCourse?.isDone),
  );
  // A run that the reader has scrolled past needn't go on.
  const sight = new IntersectionObserver(([entry]) => entry?.isIntersecting === false && model.playback.pause());
  sight.observe(element);
  signal.addEventListener('abort', () => {
    stopAsking();
    sight.disconnect();
    model.playback.stop();
    render(null, element);
  });
};
