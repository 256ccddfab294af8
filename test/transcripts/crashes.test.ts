// @tag slow
/** In every simulator, each kind of node is crashed and restarted. The transcript has what the player says meanwhile. */
import { formatTime } from '#simulation/catalog/kit/format.ts';
import { chooseSentence } from '#webviews/simulation/player/choose-sentence.ts';
import { openPlayer } from '#harness/player.ts';
import { liveScriptOf, SIMULATORS } from '#harness/simulators.ts';
import { offersOf } from '../simulation/playground/monkey/screen.ts';
import { joined } from './kit/facts.ts';
import { transcripts } from './kit/transcript.ts';

/** The sentence is read this many seconds of playback after a click: while its effect unfolds, and once it has settled. */
const SECONDS = [5, 30];

const findAction = (view, test) => offersOf(view).find(({ action, isTwin }) => !isTwin && action && test(action));

async function* click(player, { label, action }, seconds = SECONDS) {
  const { cursor, pace } = await player.act(action);
  yield `  ${label}`;
  let previous;
  for (const second of seconds) {
    const played = await player.seek({ time: cursor.time + second * pace });
    // The player stops just after a run's last step.
    const isPlaying = played.nextTime !== null;
    const view = isPlaying ? played : await player.seek({ time: played.head.time + 1 });
    const { time, title, rule, situation } = chooseSentence(view, { isPlaying });
    const text = joined(
      [time !== undefined && `[${formatTime(time)}]`, title, rule, situation && `Now: ${situation}`],
      ' ',
    );
    if (text !== previous) yield `    after ${second} s: ${text}`;
    previous = text;
  }
}

/**
 * Finds a client's request to send. A simulator without a load of its own only shows a fault's effect once a client
 * asks for something.
 */
function findRequest(view) {
  if (view.main?.kind === 'traffic') return undefined;
  return findAction(view, ({ kind, node, command }) => {
    const client = kind === 'command' && view.nodes[node];
    return client?.kind === 'client' && client.requests.some((each) => each.command === command);
  });
}

async function* crashAndRestart(script, { id: node, name }) {
  const player = await openPlayer(script);
  for (const [kind, verb] of Object.entries({ crash: 'Crash', restart: 'Restart' })) {
    yield* click(player, { label: `${verb} ${name}`, action: { kind, node } });
    const request = findRequest(await player.snapshot());
    if (request) yield* click(player, request, SECONDS.slice(-1));
  }
}

async function* crashEachKind(simulator) {
  const script = liveScriptOf(simulator);
  const seen = new Set();
  for (const opening of new Set([script.opening, ...script.presets.keys()])) {
    const view = await (await openPlayer({ ...script, opening })).snapshot();
    for (const node of view.nodes) {
      const sort = [view.simulationId, node.kind, node.icon, node.role].join();
      if (seen.has(sort) || !findAction(view, (action) => action.kind === 'crash' && action.node === node.id)) continue;
      seen.add(sort);
      yield `${node.name} (${node.role}), in “${script.presets[opening].title}”`;
      yield* crashAndRestart({ ...script, opening }, node);
    }
  }
  if (seen.size === 0) yield 'No menu offers a crash.';
}

transcripts(
  './crashes',
  SIMULATORS.map(({ id }) => id),
  crashEachKind,
);
