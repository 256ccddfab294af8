// @tag slow
import assert from 'node:assert/strict';
import { replayRun } from '#simulation/sessions/opening.ts';
import { untilGone } from '../../shared/os/processes.ts';
import { HTTP, onUnix, perform, reasonsOf } from './running.ts';

onUnix('a scenario with a service', () => {
  it('judges a right store linearizable through a crash and a pause, ends when a server exits, and replays without it', async () => {
    const performance = await perform(
      `scenario "Try" system service "./server.mjs --port {port} --peers {peers}" { rate 100, nodes 2 }
        ${HTTP} until 100s
        when completed operations >= 12 { crash n0 lose-disk n0 restart n0 pause n1 wait 50ms resume n1 }
        when n1 is replica { n1 does "lead" }
        when completed operations >= 24 and n1 is leader and sent data > 0 { n1 does "quit" }
        finally: history is linearizable`,
    );
    assert.deepEqual(
      reasonsOf(performance).map((reason) => reason.split('\n')[0]),
      ['n1 exited with code 7. Its last lines:'],
      'the run ends at an event, because no time would be long enough on every machine',
    );
    assert.match(performance.verdict!.join('\n'), /^The history is linearizable\.\n\d+ operations through 1 crash, /);
    const pids = performance.record.nodes.flat(2).flatMap(({ shown }) => (shown as { pid?: number })?.pid ?? []);
    await untilGone(pids);
    const { deviation } = await replayRun(JSON.parse(JSON.stringify(await performance.stored(undefined))));
    assert.equal(deviation, null);
  });

  it('sees a role that a server logs without getting a message, however briefly it holds', async () => {
    const performance = await perform(
      `scenario "Try" system service "node gossip.mjs {port} {dir}" { nodes 2, clients 1 } ${HTTP} until 100s
        at 1ms { n1 does "leader follower" }
        when n1 is follower { n1 does "quit" }
        never: n1 is leader`,
    );
    assert.ok(reasonsOf(performance).includes('It happened.'), reasonsOf(performance).join('\n'));
    const { deviation } = await replayRun(JSON.parse(JSON.stringify(await performance.stored(undefined))));
    assert.equal(deviation, null);
  });
});
