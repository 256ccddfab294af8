/** Ways to simplify a failing run: fewer events, fewer nodes, simpler conditions, less time. */
import { MILLISECOND, type Micros } from '../../sim/time.ts';
import { reduce } from '../shrink.ts';
import type { RunCase, RunFailure, ShrinkSubject } from './failing-run.ts';
import { removable } from './repairs.ts';
import type { ActionScript, ScriptItem } from './script.ts';
import type { Pass } from './shrinker.ts';
import { weakerActions } from './weaker.ts';
import { renameScript, withoutNode } from './without-node.ts';

type RunPass<Parameters> = Pass<RunCase<Parameters>, RunFailure>;

/** Seeds that are easy to remember and compare. */
const PLAIN_SEEDS = 4;

/**
 * The passes that shrink a failing run. Each pass reduces one thing: actions tied to an event, items, nodes, unusual
 * parameters, the strength of faults, the seed, and the time of the failure together with the sum of all times. No pass
 * increases what an earlier one in this list reduces, except that removing a node also removes its items.
 * @param keepsRepairs whether a repair may only be removed with its fault
 */
export function runPasses<Parameters, Message>(
  subject: ShrinkSubject<Parameters, Message>,
  keepsRepairs = false,
): readonly RunPass<Parameters>[] {
  const luck = [fewerItems<Parameters>(keepsRepairs), fewerNodes(subject), simplerParameters(subject)].map((pass) =>
    withOtherSeeds(pass),
  );
  return [plainTimes(), ...luck, weakerFaults(), plainerSeed(), lessTime()];
}

/**
 * Removing anything changes the rest of the run as much as another seed would. So if a proposal doesn't fail with the
 * present seed, a few plain seeds get a try. A failure that really needs the removed item fails with none of them.
 */
function withOtherSeeds<Parameters>({ name, propose }: RunPass<Parameters>): RunPass<Parameters> {
  return {
    name,
    *propose(present, failure) {
      const proposals = propose(present, failure);
      let { seed } = present;
      for (let proposal = proposals.next(); !proposal.done;) {
        let found: RunFailure | undefined;
        for (const tried of seedsFrom(seed)) {
          found = yield { ...proposal.value, seed: tried };
          if (!found) continue;
          seed = tried;
          break;
        }
        proposal = proposals.next(found);
      }
    },
  };
}

function seedsFrom(seed: number): readonly number[] {
  return [seed, ...Array.from({ length: PLAIN_SEEDS }, (_, plain) => plain).filter((plain) => plain !== seed)];
}

/**
 * Gives actions that are tied to an event a fixed time instead, because event numbers shift as soon as anything before
 * them changes.
 */
function plainTimes<Parameters>(): RunPass<Parameters> {
  return {
    name: 'plain times',
    *propose(start) {
      let present = start;
      for (const delay of [0, 1]) {
        const script = present.script.map((item) => freed(item, delay));
        if (!hangs(present.script) || !isInOrder(script)) continue;
        const candidate = { ...present, script };
        if (yield candidate) present = candidate;
      }
      for (let index = 0; index < present.script.length; index++) {
        for (const delay of [0, 1]) {
          const item = present.script[index]!;
          const script = present.script.with(index, freed(item, delay));
          if (item.after === undefined || !isInOrder(script)) continue;
          const candidate = { ...present, script };
          if (yield candidate) present = candidate;
        }
      }
    },
  };
}

function hangs(script: ActionScript): boolean {
  return script.some(({ after }) => after !== undefined);
}

function freed(item: ScriptItem, delay: Micros): ScriptItem {
  return item.after === undefined ? item : { at: item.at + delay, action: item.action };
}

function isInOrder(script: ActionScript): boolean {
  return script.every(({ at }, index) => index === 0 || script[index - 1]!.at <= at);
}

function fewerItems<Parameters>(keepsRepairs: boolean): RunPass<Parameters> {
  return {
    name: 'items',
    *propose(present) {
      const script = keepsRepairs ? removable(present.script) : undefined;
      const parts = reduce(script?.items ?? present.script);
      for (let part = parts.next(); !part.done;)
        part = parts.next((yield { ...present, script: script?.with(part.value) ?? part.value }) !== undefined);
    },
  };
}

/** Starts with the last node, so the others keep their numbers and their random draws. */
function fewerNodes<Parameters, Message>({
  build,
  without,
  renamed = (command) => command,
}: ShrinkSubject<Parameters, Message>): RunPass<Parameters> {
  return {
    name: 'nodes',
    *propose(start) {
      if (!without) return;
      let present = start;
      for (let node = build(present.parameters).nodes.length - 1; node >= 0; node--) {
        const parameters = without(present.parameters, node);
        if (parameters === undefined) continue;
        const candidate = { ...present, parameters, script: renameScript(present.script, withoutNode(node), renamed) };
        if (yield candidate) present = candidate;
      }
    },
  };
}

function simplerParameters<Parameters, Message>({ simpler }: ShrinkSubject<Parameters, Message>): RunPass<Parameters> {
  return {
    name: 'parameters',
    *propose(start) {
      let present = start;
      // Starts over after each success, because it may have made others possible.
      for (let found = simpler !== undefined; found;) {
        found = false;
        for (const parameters of simpler?.(present.parameters) ?? []) {
          const candidate = { ...present, parameters };
          if (!(yield candidate)) continue;
          present = candidate;
          found = true;
          break;
        }
      }
    },
  };
}

function weakerFaults<Parameters>(): RunPass<Parameters> {
  return {
    name: 'faults',
    *propose(start) {
      let present = start;
      for (let index = 0; index < present.script.length; index++) {
        for (let found = true; found;) {
          found = false;
          const item = present.script[index]!;
          for (const action of weakerActions(item.action)) {
            const candidate = { ...present, script: present.script.with(index, { ...item, action }) };
            if (!(yield candidate)) continue;
            present = candidate;
            found = true;
            break;
          }
        }
      }
    },
  };
}

function plainerSeed<Parameters>(): RunPass<Parameters> {
  return {
    name: 'seed',
    *propose(present) {
      for (let seed = 0; seed < Math.min(PLAIN_SEEDS, present.seed); seed++) if (yield { ...present, seed }) return;
    },
  };
}

/** Closes gaps, completely or by half, and rounds times down. The failure must not occur later than before. */
function lessTime<Parameters>(): RunPass<Parameters> {
  return {
    name: 'time',
    *propose(start, failure) {
      let present = start;
      let end = failure.at;
      const attempt = function* (
        script: ActionScript,
      ): Generator<RunCase<Parameters>, boolean, RunFailure | undefined> {
        const candidate = { ...present, script, until: end };
        const found = yield candidate;
        if (!found) return false;
        present = candidate;
        end = found.at;
        return true;
      };
      if (end < present.until) yield* attempt(present.script);
      for (let index = 0; index < present.script.length; index++) {
        for (const earlier of proposeEarlierTimes(present.script, index)) {
          if (yield* attempt(earlier)) break;
        }
        for (const script of proposeRounderTimes(present.script, index)) {
          if (yield* attempt(script)) break;
        }
      }
      if (end < present.until) yield* attempt(present.script);
    },
  };
}

/**
 * Moves an item and everything after it forward by a fraction of the gap before it: all of it, half of it, and so on.
 */
function* proposeEarlierTimes(script: ActionScript, index: number): Generator<ActionScript> {
  const { at } = script[index]!;
  for (let gap = at - (script[index - 1]?.at ?? 0); gap >= MILLISECOND; gap = Math.floor(gap / 2)) {
    yield script.map((item, each) => (each < index ? item : { ...item, at: item.at - gap }));
  }
}

/** Moves a single item to a rounder time, the roundest first, but not ahead of the item before it. */
function* proposeRounderTimes(script: ActionScript, index: number): Generator<ActionScript> {
  const item = script[index]!;
  const earliest = script[index - 1]?.at ?? 0;
  for (const unit of [100 * MILLISECOND, 10 * MILLISECOND, MILLISECOND]) {
    const at = item.at - (item.at % unit);
    if (at < item.at && at >= earliest) yield script.with(index, { ...item, at });
  }
}
