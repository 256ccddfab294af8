// @tag slow
/** What each protocol's checks say about its planted bugs, in a run with faults that shows one. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { groupMutants } from '../simulation/catalog/consensus/commit-over-groups/model/mutants.ts';
import { transactionMutants } from '../simulation/catalog/amazon/dynamodb-transactions/model/mutants.ts';
import { tableMutants } from '../simulation/catalog/amazon/dynamodb/model/mutants.ts';
import { bankMutants } from '../simulation/catalog/patterns/event-sourcing/model/mutants.ts';
import { detectorMutants } from '../simulation/catalog/fundamentals/failure-detectors/model/mutants.ts';
import { ringMutants } from '../simulation/catalog/fundamentals/hash-ring/model/mutants.ts';
import type { Mutant } from '../simulation/catalog/models/hunts.ts';
import { streamMutants } from '../simulation/catalog/amazon/kinesis/model/mutants.ts';
import { lambdaMutants } from '../simulation/catalog/amazon/lambda/model/mutants.ts';
import { leaseMutants } from '../simulation/catalog/patterns/lease/model/mutants.ts';
import { messagingMutants } from '../simulation/catalog/patterns/messaging/model/mutants.ts';
import { multiPaxosMutants } from '../simulation/catalog/consensus/multi-paxos/model/mutants.ts';
import { paxosCommitMutants } from '../simulation/catalog/consensus/paxos-commit/model/mutants.ts';
import { paxosMutants } from '../simulation/catalog/consensus/paxos/model/mutants.ts';
import { raftPlantedBugs } from '../simulation/catalog/consensus/raft/model/planted-bugs.ts';
import { storeMutants } from '../simulation/catalog/fundamentals/replicated-store/model/mutants.ts';
import { bucketMutants } from '../simulation/catalog/amazon/s3/model/mutants.ts';
import { sagaMutants } from '../simulation/catalog/patterns/saga/model/mutants.ts';
import { threePhaseMutants } from '../simulation/catalog/consensus/three-phase-commit/model/mutants.ts';
import { twoPhaseMutants } from '../simulation/catalog/consensus/two-phase-commit/model/mutants.ts';
import { transcripts } from './kit/transcript.ts';

type Bug = Pick<Mutant<unknown>, 'name' | 'breaks' | 'hunt' | 'seldomBy'>;

const BUGS: Readonly<Record<string, readonly Bug[]>> = {
  'commit-over-groups': groupMutants,
  dynamodb: tableMutants,
  'dynamodb-transactions': transactionMutants,
  'event-sourcing': bankMutants,
  'failure-detectors': detectorMutants,
  'hash-ring': ringMutants,
  kinesis: streamMutants,
  lambda: lambdaMutants,
  lease: leaseMutants,
  messaging: messagingMutants,
  'multi-paxos': multiPaxosMutants,
  paxos: paxosMutants,
  'paxos-commit': paxosCommitMutants,
  raft: raftPlantedBugs,
  'replicated-store': storeMutants,
  s3: bucketMutants,
  saga: sagaMutants,
  'three-phase-commit': threePhaseMutants,
  'two-phase-commit': twoPhaseMutants,
};

const SEEDS = 500;

transcripts('./bugs', Object.keys(BUGS), (protocol) =>
  BUGS[protocol]!.filter(({ seldomBy }) => !seldomBy?.includes('seeds')).map((bug) =>
    violationOf(bug, keptText(protocol)),
  ),
);

function keptText(protocol: string): string {
  const file = new URL(`./bugs/${protocol}.txt`, import.meta.url);
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/** @param kept names the seed that showed the bug last time. Searching for it again would take most of the time */
function violationOf({ name, breaks, hunt }: Bug, kept: string): string {
  const first = Number.parseInt(`\n${kept}`.split(`\n${name}\n  seed `)[1] ?? '1', 10);
  for (let tried = 0; tried < SEEDS; tried++) {
    const seed = 1 + ((first - 1 + tried) % SEEDS);
    const violation = hunt(seed);
    if (!violation) continue;
    const { property, step, message } = violation;
    // Accepting the transcript must not hide a bug that is missed, or blamed on something else.
    assert.ok(breaks.includes(property), `${name}: it breaks ${property}, not ${breaks.join(' or ')}`);
    return `${name}\n  seed ${seed}, step ${step}, ${property}: ${message}`;
  }
  return assert.fail(`${name}: ${SEEDS} seeds didn't catch it`);
}
