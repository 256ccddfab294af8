/** Like `golden-runs.test.ts`, but for tangled designs that a seed draws. Their round times make events coincide. */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { commandsOf } from '../../../src/engine/designs/commands.ts';
import type { Arrow, Design } from '../../../src/engine/designs/design.ts';
import { designMonitor } from '../../../src/engine/designs/goals.ts';
import { KINDS, type Kind } from '../../../src/engine/designs/kinds.ts';
import { allSeconds } from '../../../src/engine/designs/measurements.ts';
import { planOf, showsWrites } from '../../../src/engine/designs/plan.ts';
import { CALL_SETTINGS, SETTINGS, type SettingName } from '../../../src/engine/designs/settings.ts';
import { Random } from '../../../src/engine/sim/random.ts';
import { SECOND } from '../../../src/engine/sim/time.ts';
import { ORDER, READ, simulatorOf } from './designs.ts';

const VALUES = { count: [1, 2, 3], rate: [5, 20], duration: [1_000, 50_000, 250_000], share: [0, 0.5, 1] };
const OFTEN: readonly Kind[] = ['service', 'database', 'database', 'database', 'cache', 'cache', 'queue', 'worker'];
const IDS = ['users', 'a', 'b', 'pay', 'c', 'd'];
const LABELS = [{}, {}, {}, {}, {}, { isFeed: true }, { carries: 'reads' }, { carries: 'writes' }] as const;
const GOALS = (['nothing-lost', 'charged-once', 'stored-once', 'own-writes'] as const).map((kind) => ({ kind }));

function drawDesign(random: Random): Design {
  const valueOf = (name: SettingName, { unit } = SETTINGS[name]) =>
    unit === 'switch' ? random.chance(0.7) : random.pick(VALUES[unit]);
  const some = (names: readonly string[], share: number) =>
    Object.fromEntries(names.filter(() => random.chance(share)).map((name) => [name, valueOf(name as SettingName)]));
  const boxes = IDS.map((id, node) => {
    const kind = node === 0 ? 'users' : random.pick(random.chance(0.6) ? OFTEN : (Object.keys(KINDS) as Kind[]))!;
    const settings = { ...some(Object.keys(KINDS[kind].assumes), 0.5), rate: 12 };
    return { id, label: id.toUpperCase(), kind, settings };
  });
  const arrowOf = (from: string, to: string): Arrow => {
    return { from, to, waits: random.chance(0.8), settings: some(CALL_SETTINGS, 0.1), ...random.pick(LABELS) };
  };
  const isJoined = (distance: number) => random.chance(distance === 1 ? 0.8 : distance > 0 ? 0.3 : 0.1);
  const arrows = IDS.flatMap((id, from) => IDS.filter((_, to) => isJoined(to - from)).map((to) => arrowOf(id, to)));
  const way = [...arrows, arrowOf('b', 'd')].filter(() => random.chance(0.3));
  const stated = { ...random.pick([READ, ORDER]), name: 'stated', way };
  return { boxes, arrows, requests: [READ, ORDER, stated], goals: GOALS };
}

function shortRun(random: Random): unknown {
  const [drawn, scale] = [drawDesign(random), random.pick([1, 1, 2])];
  const { parts } = planOf(drawn);
  const events: string[] = [];
  for (let at = 0.5; at < 3.5; at += 0.25) {
    const part = random.pick(parts)!;
    const what = random.pick([...commandsOf(part).filter((each) => each !== 'load 10x'), 'crash'])!;
    events.push(`${at} ${part.box.id} ${what}`);
    if (what === 'crash') events.push(`${at + 0.25} ${part.box.id} restart`);
  }
  const [simulator, monitor] = [simulatorOf(drawn, events, scale), designMonitor(drawn, scale)];
  const seen: unknown[] = [];
  while (simulator.step < 2_500 && simulator.advance(5.1 * SECOND))
    seen.push(...simulator.lastNotes, ...monitor.afterStep(simulator));
  return [seen, simulator.step, allSeconds(simulator, 0, Infinity), simulator.messagesInFlight()];
}

function planned(random: Random): unknown {
  const plan = planOf(drawDesign(random));
  return plan.parts.map(({ box: _, ...part }) => [part, showsWrites(plan, part.node)]);
}

/** Raise ENGINE_VERSION before you write other digests here. */
const GOLDEN = '833b2a3e4803 85c26751ccc3 dbb0687b184e 90805fc25f28 d5e810e08e61 cbadbd322b57 6363a9303f5a';

describe('designs that are drawn at random', () => {
  for (const [seed, digest] of GOLDEN.split(' ').entries())
    it(`have the same ${seed < 2 ? 'plans' : 'runs'} as before, with seed ${seed}`, () => {
      const [outcomeOf, length] = seed < 2 ? [planned, 100] : [shortRun, 16];
      const outcomes = Array.from({ length }, (_, each) => outcomeOf(Random.fromSeed(100 * seed + each)));
      const text = JSON.stringify(outcomes, (_, value: unknown) => (value instanceof Map ? [...value] : value));
      assert.equal(hash('sha1', text).slice(0, 12), digest);
    });
});
