// @tag slow
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import type { PredictionView } from '#shared/contract/simulation/simulation.ts';
import { buildLedger, readRecords } from '#simulation/catalog/consensus/atomic-commitment/model/ledger.ts';
import { MultiPaxosServer } from '#simulation/catalog/consensus/multi-paxos/model/server.ts';
import { ResourceManager } from '#simulation/catalog/consensus/paxos-commit/model/resource-manager.ts';
import { CommitServer } from '#simulation/catalog/consensus/paxos-commit/model/server.ts';
import { namesOf } from '#engine/sim/names.ts';
import type { Node } from '#engine/sim/node.ts';
import { Run } from '#engine/sim/run.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { formatValue } from '#simulation/catalog/consensus/multi-paxos/format.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { findNextPrediction } from '#simulation/catalog/kit/predictions.ts';
import { simulationOfType, simulations } from '#simulation/catalog/registry.ts';
import { createSession, type Session } from '#harness/sessions.ts';
import { fitting } from '../fitting.ts';

/** The questions of a run from its start, up to this many. */
async function questionsOf(session: Session, most = 5) {
  const found = [];
  for (
    let next = await session.predict(0);
    next && found.length < most;
    next = await session.predict(next.settled.step)
  ) {
    found.push(next);
    await session.seek({ step: next.settled.step });
  }
  return found;
}

describe("a learner's prediction", () => {
  it('is about the winner of an election, and its consequences', async () => {
    const session = createSession('raft', { seed: 1, thinkTime: 100_000 });
    const [first, second] = await questionsOf(session, 2);
    assert.match(first?.question ?? '', /^n\d starts an election in term 1\. What happens\?$/);
    assert.match(first?.outcomes[first.right] ?? '', /^n\d becomes the leader of term 1\.$/);
    assert.match(first?.settled.title ?? '', /becomes leader/);
    assert.match(second?.outcomes[second.right] ?? '', /learns that an entry is committed/);
  });

  it('is compared with the shown run, whatever is predicted', async () => {
    for (const [type] of simulations) {
      for (let seed = 1; seed <= 3; seed++) {
        const session = createSession(type, fitting(type, { seed, faults: 2 }));
        for (const { settled, step, right, outcomes } of await questionsOf(session)) {
          assert.ok(settled.step > step && right < outcomes.length, type);
          await session.seek({ step: settled.step });
          const { now } = await session.snapshot();
          assert.ok(
            now.some(({ title, explanation }) => title === settled.title && explanation === settled.explanation),
            `${type}, seed ${seed}`,
          );
        }
      }
    }
  });

  it("isn't given away by the length of the run", async () => {
    const session = createSession('raft', { seed: 1 });
    await session.predict(0);
    const { head } = await session.snapshot();
    assert.equal(head.step, 0);
  });

  it('is another one if the learner acts first', async () => {
    const session = createSession('raft', { seed: 1 });
    const before = await session.predict(0);
    assert.ok(before);
    await session.seek({ step: before.step });
    const candidate = Number(/^n(\d)/.exec(before.question)?.[1]) - 1;
    await session.act({ kind: 'crash', node: candidate });
    const after = await session.predict(before.step);
    assert.match(before.outcomes[before.right] ?? '', new RegExp(`^n${candidate + 1} becomes the leader of term 1`));
    assert.match(after?.outcomes[after.right] ?? '', /^(Another server becomes leader|No candidate wins)/);
  });

  it("isn't asked if nothing happens anymore", async () => {
    const session = createSession('two-phase-commit', { seed: 1 });
    assert.equal(await session.predict(0), null);
  });
});

/** A run's next question, with its outcome. */
function foresee(type: string, run: Run<unknown>, from: number): Promise<PredictionView | null> {
  const reach = (step: number): Promise<boolean> => {
    run.advanceTo(step);
    return Promise.resolve(run.steps >= step);
  };
  return findNextPrediction(simulationOfType(type).predict!, { run, reach }, from, namesOf(run.at(0).system), () => ({
    title: '',
    explanation: '',
    reference: null,
  }));
}

type Nodes = readonly Node<unknown>[];

/**
 * Reads the outcome from the states and disks of the nodes, which predictions don't look at.
 * @param asked the nodes at the question; later steps change them
 */
type Oracle = (question: string, asked: Nodes) => (now: Nodes) => number | undefined;

/**
 * Reads the outcome from the disks: the first decision that wasn't there when the question was asked.
 * @param name a node's name, if only that node's decision counts
 */
function decisionSince(transaction: string, asked: Nodes, name?: string): (now: Nodes) => number | undefined {
  const read = (nodes: Nodes) =>
    nodes
      .filter((node) => name === undefined || node.name === name)
      .map(({ disk }) => buildLedger(readRecords(disk.log)).get(transaction));
  const before = read(asked);
  return (now) => {
    for (const [index, after] of read(now).entries()) {
      if (after?.hasCommitted && !before[index]?.hasCommitted) return 0;
      if (after?.hasAborted && !before[index]?.hasAborted) return 1;
    }
    return undefined;
  };
}

const nodeNamed = (nodes: Nodes, name: string) => nodes.find((node) => node.name === name)!;
const serversOf = (nodes: Nodes) =>
  nodes.flatMap(({ name, life }) => (life instanceof MultiPaxosServer ? [{ name, server: life }] : []));
const leadersOf = (nodes: Nodes) =>
  serversOf(nodes).flatMap(({ name, server }) =>
    server.state.role === 'leader' ? [`${name} in ${server.ballot}`] : [],
  );

const oracles: Readonly<Record<string, Oracle>> = {
  'three-phase-commit'(question, asked) {
    const [, transaction = ''] = / (?:on|of) ([A-Za-z]+\d+)[.?]/.exec(question) ?? [];
    if (/first decision/.test(question)) return decisionSince(transaction, asked);
    const [name = ''] = question.split(' ');
    const own = decisionSince(transaction, asked, name);
    return (now) => (nodeNamed(now, name).status === 'crashed' ? 2 : own(now));
  },

  'paxos-commit'(question, asked) {
    const [name = ''] = question.split(' ');
    const [, transaction = ''] = /(?:prepare|about|for) ([A-Za-z]+\d+)/.exec(question) ?? [];
    const ballot = Number(/ballot (\d+)/.exec(question)?.[1]);
    const isFirst = /prepare/.test(question);
    const ballotsIn = (nodes: Nodes) =>
      nodes.map(({ life }) => (life instanceof CommitServer ? (life.capture().led.get(transaction)?.ballot ?? 0) : 0));
    const ballots = ballotsIn(asked);
    return (now) => {
      const [known] = now.flatMap(({ name: other, life }) => {
        const outcome =
          (isFirst || other === name) && (life instanceof CommitServer || life instanceof ResourceManager)
            ? life.capture().outcomes.get(transaction)
            : undefined;
        return outcome ? [outcome === 'commit' ? 0 : 1] : [];
      });
      if (known !== undefined) return known;
      // A resource manager asks the leader first, and then the next servers.
      if (isFirst)
        return now.some(
          ({ life }) =>
            life instanceof ResourceManager &&
            nameOf(now, life.capture().inDoubt.get(transaction)?.asks ?? null) !== name &&
            life.capture().inDoubt.has(transaction),
        )
          ? 2
          : undefined;
      const isOutbid = ballotsIn(now).some((other, index) => other > ballot && other !== ballots[index]);
      return nodeNamed(now, name).status === 'crashed' || isOutbid ? 2 : undefined;
    };
  },

  'multi-paxos'(question, asked) {
    const [name = ''] = question.split(' ');
    const ballot = Number(/ballot (\d+)/.exec(question)?.[1]);
    const [, value, slot] = /proposes (a no-op|.*?)(?: again)? in slot (\d+)/.exec(question) ?? [];
    if (value !== undefined) {
      // A former leader may already have known that the slot was chosen.
      const knowing = (nodes: Nodes) => serversOf(nodes).filter(({ server }) => server.log.at(Number(slot))?.chosen);
      const before = knowing(asked).map(({ name: other }) => other);
      return (now) => {
        const [chosen] = knowing(now).flatMap(({ name: other, server }) =>
          server.state.role === 'leader' && !before.includes(other) ? [server.log.at(Number(slot))!] : [],
        );
        return (
          chosen && (formatValue(chosen.value, namesOf({ nodes: [] })) === value.replace('a no-op', 'no-op') ? 0 : 1)
        );
      };
    }
    const before = leadersOf(asked);
    return (now) => {
      const { life } = nodeNamed(now, name);
      if (life instanceof MultiPaxosServer && life.leadsIn(ballot)) {
        const kinds = [...life.leadership.capture().proposals.values()].map((proposal) => proposal.value.kind);
        return kinds.includes('no-op') ? 2 : kinds.includes('command') ? 1 : 0;
      }
      const isOther = leadersOf(now).some((leader) => !before.includes(leader));
      return isOther || serversOf(now).some(({ server }) => server.state.role === 'candidate' && server.ballot > ballot)
        ? 3
        : undefined;
    };
  },
};

const nameOf = (nodes: Nodes, id: number | null) => (id === null ? undefined : nodes[id]?.name);

describe('what a new leader does', () => {
  it('can be predicted if there is a gap: a no-op, and then the accepted value after it', async () => {
    const scene = compileOrThrow(
      await readFile(
        new URL('../../../../exercises/core/topics/multi-paxos/scenarios/filled-hole.dsim', import.meta.url),
        'utf8',
      ),
    );
    for (let seed = 1; seed <= 5; seed++) {
      const { run } = carryOut(scene, seed);
      const asked = [];
      for (
        let from = 0, next: PredictionView | null;
        (next = await foresee('multi-paxos', run, from));
        from = next.settled.step
      )
        asked.push(`${next.question} ${next.outcomes[next.right]}`);
      assert.ok(
        asked.some((text) =>
          /^Server \d asks for promises in ballot \d+, for slot 1 and all after it\. What happens\? Server \d becomes leader and has to fill a hole with a no-op/.test(
            text,
          ),
        ),
        asked.join('\n'),
      );
      assert.ok(
        asked.some((text) =>
          /^Server \d proposes a no-op in slot 1, in ballot \d+\. What is chosen there\? The no-op\.$/.test(text),
        ),
        asked.join('\n'),
      );
    }
  });
});

describe('the right answer', () => {
  for (const [type, changes, seeds] of [
    ['three-phase-commit', { transactionsEvery: 300_000 }, 60],
    ['paxos-commit', { transactionsEvery: 300_000 }, 25],
    ['multi-paxos', { thinkTime: 60_000, nodes: 3, clients: 3 }, 15],
  ] as const) {
    it(`follows from the states and disks of the nodes, and no sooner: ${type}`, async () => {
      const definition = simulationOfType(type);
      const kinds = new Map<string, Set<number>>();
      for (let seed = 1; seed <= seeds; seed++) {
        const values = resolveValues(
          definition.parameters,
          fitting(definition.type, { ...changes, faults: 2 + (seed % 2), seed }),
        );
        const system = definition.build(values);
        const run = new Run({ system, seed, schedule: definition.schedule!(values) });
        let from = 0;
        for (let count = 0; count < 25; count++) {
          const next = await foresee(type, run, from);
          if (!next) break;
          const { step, question, right, settled } = next;
          const what = `seed ${seed}, step ${step} to ${settled.step}: ${question} ${next.outcomes[right]}`;
          const outcome = oracles[type]!(question, run.at(step).nodes);
          assert.equal(outcome(run.at(settled.step).nodes), right, what);
          assert.equal(outcome(run.at(settled.step - 1).nodes), undefined, `${what}, and no sooner`);
          const kind = question.replace(/\b[a-z]+\d+\b|\d+|T\d+/g, '');
          kinds.set(kind, (kinds.get(kind) ?? new Set()).add(right));
          from = settled.step;
        }
      }
      assert.ok(kinds.size >= 2, [...kinds.keys()].join('; '));
      assert.ok(
        [...kinds.values()].some(({ size }) => size >= 3),
        'all kinds of answers come about',
      );
    });
  }
});
