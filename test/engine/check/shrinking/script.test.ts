// @tag slow
import assert from 'node:assert/strict';
import { minimize } from '#engine/check/search/minimize.ts';
import { buildReplaySchedule } from '#engine/check/search/replay.ts';
import { Walk } from '#engine/check/search/walk.ts';
import { RunShrinker } from '#engine/check/shrinking/run-shrinker.ts';
import { MessageNames, scheduleFor, scriptOf, toPlainSchedule } from '#engine/check/shrinking/script.ts';
import { CommitmentSafety } from '#simulation/catalog/consensus/atomic-commitment/model/properties.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import { Simulator } from '#engine/sim/simulator.ts';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import type { System } from '#engine/sim/system.ts';
import { echoSystem } from '../../sim/echo.ts';
import { scheduleOf as scripted } from '../../sim/script.ts';
import { twoPhaseMutants } from '../../../simulation/catalog/consensus/two-phase-commit/model/mutants.ts';
import type { Mutant } from '../../../simulation/catalog/models/hunts.ts';
import { assertFails } from './minimality.ts';

/** Repeats a long random walk to the bug as a run, message by message and timer by timer. */
function walkToBug<Message>({ searched }: Mutant<Message>) {
  if (!searched) return undefined;
  const { model, goals } = searched;
  const walk = new Walk(model, goals, { seed: 1, length: 60, faults: 0.5, choices: 100_000 });
  const result = walk.run();
  if (result.kind !== 'violated' || !goals.invariants?.some(({ id }) => id === result.property)) return undefined;
  const system: System<Message> = {
    nodes: model.nodes,
    network: { latency: { kind: 'constant', value: MILLISECOND }, loss: 0, duplication: 0 },
  };
  const schedule = buildReplaySchedule(model, system, result.path.choices, (number) => walk.space.message(number));
  const least = minimize(walk.space, goals, result.path, result).path.codes.length;
  return { system, schedule, property: result.property, least };
}

describe('a run whose messages are handled one by one', () => {
  it('shrinks like any other, although each removed item renumbers all later events', () => {
    let shrunk = 0;
    for (const mutant of twoPhaseMutants) {
      const found = walkToBug(mutant);
      if (!found) continue;
      const { system, schedule, property, least } = found;
      const subject = { build: () => system, monitor: () => new CommitmentSafety() };
      const result = new RunShrinker(subject, { parameters: null, seed: 0, schedule, property, until: SECOND }).run();
      assert.ok(result.kind === 'minimal', `${mutant.name}: ${result.kind}`);
      const { smallest } = result;
      // Holding messages back takes one item more than the search needs. A run that just continues needs fewer.
      assert.ok(smallest.schedule.length <= least + 1, `${mutant.name}: ${smallest.schedule.length} items`);
      assertFails(subject, property, smallest);
      shrunk++;
    }
    assert.ok(shrunk >= 5, `${shrunk} ways were found`);
  });

  function inFlight(schedule: Schedule, trace = new MessageNames()) {
    const system = echoSystem(3, { latency: { kind: 'constant', value: 50 } });
    const simulator = new Simulator({ system, seed: 1, schedule, trace });
    while (simulator.nextTime <= 10 && simulator.advance());
    return simulator.messagesInFlight();
  }

  for (const [kind, more, arrivals] of [
    ['drop', {}, [52]],
    ['delay', { by: 30 }, [52, 83]],
  ] as const)
    it(`names the same message to ${kind} when an earlier item is removed, even if two have the same content`, () => {
      const orders = scripted('1 e0 send 2 7, 2 e0 send 1 7, 3 e0 send 1 7');
      const [names, again] = [new MessageNames(), new MessageNames()];
      const { id } = inFlight(orders, names)[2]!;
      const script = scriptOf([...orders, ...scripted(`4 ${kind} ${id} 30`)], names);
      assert.deepEqual(script.at(-1)?.action, { kind, message: { from: 0, to: 1, content: '7', copy: 1 }, ...more });
      const shorter = scheduleFor(script.slice(1), again);
      const left = inFlight(shorter, again);
      assert.deepEqual(
        left.map(({ arrivesAt }) => arrivesAt),
        arrivals,
      );
      assert.deepEqual(inFlight(toPlainSchedule(shorter)), left);
    });
});
