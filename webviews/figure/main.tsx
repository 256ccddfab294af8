/** A scene that plays inside a lesson or a question, with the simulation panel's picture and player. */
import './figure.css';
import { render } from 'preact';
import { SimulationModel } from '../simulation/model.ts';
import { connectFigure, connectPlayground } from './connection.ts';
import { Narrator } from './narrator.ts';
import { PlayModel } from './playground/model.ts';
import { Puzzle } from './playground/puzzle.tsx';
import { ScenePlayer } from './scene-player.tsx';
import { tellerOf } from './terms.tsx';

globalThis.mountFigure = async (element, props, signal) => {
  const panel = await connectFigure(props, signal);
  const { scene } = panel.state.value;
  const tell = await tellerOf(panel.state.value, props.explain);
  const model = new SimulationModel(panel);
  const play = new PlayModel(connectPlayground(props, signal), model.calm);
  const isPuzzle = scene?.playground === 'puzzle';
  if (isPuzzle) await play.open();
  signal.throwIfAborted();
  if (play.failure.value !== null) throw new Error(play.failure.value);
  render(
    isPuzzle ? (
      <Puzzle play={play} scene={scene} next={props.next} />
    ) : (
      <ScenePlayer
        model={model}
        narrator={new Narrator(model)}
        play={play}
        failure={panel.failure}
        tell={tell}
        isStill={props.isStill ?? false}
      />
    ),
    element,
  );
  signal.addEventListener('abort', () => {
    model.player.stop();
    play.stop();
    render(null, element);
  });
};
