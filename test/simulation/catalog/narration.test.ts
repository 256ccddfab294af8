// @tag slow
import assert from 'node:assert/strict';
import { namesOf } from '#engine/sim/names.ts';
import { Run } from '#engine/sim/run.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import type { System } from '#engine/sim/system.ts';
import type { Envelope } from '#engine/sim/trace.ts';
import { flawedServer, RAFT_FLAWS } from '#simulation/catalog/consensus/raft/model/flaws.ts';
import { simulationOfType } from '#simulation/catalog/registry.ts';
import * as groups from './consensus/commit-over-groups/model/campaign.ts';
import { faultedBank } from './patterns/event-sourcing/model/campaign.ts';
import { faultedClients } from './patterns/lease/model/campaign.ts';
import * as multiPaxos from './consensus/multi-paxos/model/campaign.ts';
import * as paxosCommit from './consensus/paxos-commit/model/campaign.ts';
import { faultedProposals } from './consensus/paxos/model/campaign.ts';
import * as raft from './consensus/raft/model/campaign.ts';
import { faultedOrders } from './patterns/saga/model/campaign.ts';
import * as threePhase from './consensus/three-phase-commit/model/campaign.ts';
import * as twoPhase from './consensus/two-phase-commit/model/campaign.ts';

type Trial = (seed: number) => { readonly system: System<unknown>; readonly schedule: Schedule };

/** Only servers with this flaw note that they have truncated their logs. */
const TRUNCATING = flawedServer(RAFT_FLAWS.find(({ title }) => title === 'truncates its log without a conflict'));

/** The campaigns of the protocols' own tests, and the sections that their narration may cite. */
const CAMPAIGNS: readonly (readonly [type: string, trial: Trial, section: RegExp])[] = [
  ['raft', (seed) => raft.faultedCluster(seed, undefined, seed % 11 === 0 ? TRUNCATING : undefined), /./],
  ['paxos', faultedProposals, /^section 2\.[1-5]/],
  ['multi-paxos', multiPaxos.faultedCluster, /^section [2-5]/],
  ['two-phase-commit', twoPhase.faultedTransactions, /./],
  ['three-phase-commit', threePhase.faultedTransactions, /^section 7\.[35]$|theorem$/],
  ['paxos-commit', paxosCommit.faultedTransactions, /^section [34]$/],
  ['commit-over-groups', groups.faultedTransactions, /^(section|Figure)/],
  ['lease', faultedClients, /./],
  ['saga', faultedOrders, /^/],
  ['event-sourcing', faultedBank, /^/],
];

describe('the narration of a protocol', () => {
  for (const [type, trial, section] of CAMPAIGNS) {
    it(`explains every note and message, cites a section, and has no word for what never happens: ${type}`, () => {
      const { narrate, vocabulary } = simulationOfType(type);
      const { events, messages } = vocabulary;
      const unseen = new Set([...events.map(({ name }) => name), ...messages.map(({ name }) => `${name} message`)]);
      for (let seed = 1; seed <= 10 || (unseen.size > 0 && seed <= 100); seed++) {
        const { system, schedule } = trial(seed);
        const run = new Run({ system, seed, schedule });
        run.advanceTo(3_000);
        for (const event of run.trace) {
          if (event.kind !== 'note' && event.kind !== 'deliver') continue;
          const { note, message } = event.payload as Partial<Envelope> & { readonly note?: string };
          unseen.delete(note ?? `${vocabulary.typeOf(message)} message`);
          const { title, explanation, reference } = narrate(event, namesOf(system))!;
          assert.match(reference?.section ?? '', section, title);
          assert.match(explanation, /[^:] ?\.$/);
          assert.doesNotMatch(title + explanation, /undefined|null|NaN|\[object|\{"|, ,/);
        }
      }
      // No campaign damages a disk of Multi-Paxos. One of its transcript's situations does.
      assert.deepEqual([...unseen], type === 'multi-paxos' ? ['out-of-service'] : []);
    });
  }
});
