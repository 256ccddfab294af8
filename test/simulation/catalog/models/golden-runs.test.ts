// @tag slow
/**
 * Later versions repeat the runs that users have stored, so no protocol may change its traces unnoticed. Transcripts
 * show the tidy paths of scenes; these digests cover every message, note and timer of runs with random faults.
 */
import assert from 'node:assert/strict';
import { Run } from '#engine/sim/run.ts';
import { digestOf } from '#engine/sim/digest.ts';
import { ENGINE_VERSION } from '#engine/sim/version.ts';
import { traceHash } from '../../../engine/sim/trace-text.ts';
import { FAULTED_RUNS } from './faulted-runs.ts';

const VERSION = 8;
const DIGESTS: Readonly<Record<string, string>> = {
  balancing: '6b7318498bd2cdba',
  caching: '58b18c372b18e2bd',
  'calls-under-load': '34500c2e23f362b8',
  'commit-over-groups': '4cc1ed6cb823b5f1',
  dynamodb: 'cc354512f2efd4c4',
  'dynamodb, any options': '8d902d6b42a2b9e9',
  'dynamodb-inside': '3f3214567a84b577',
  'dynamodb-transactions': 'ebc7ea63324d196a',
  'event-sourcing': '34669fed03e4fbdf',
  'failure-detectors': '21d8623818312e2a',
  gossip: '21b4d3f1032edad6',
  'hash-ring': '1570628f13d91d3a',
  isolation: 'b6ed1469d4e3a56f',
  kafka: '35e80eb1a351a478',
  kinesis: '180ad7336ef62337',
  'kinesis, any options': '961116ba915e860b',
  'kinesis-inside': 'f86e5c560da8235a',
  'lambda-inside': '44e210111893cba8',
  'lamport-clocks': 'c8c573bd5b78095a',
  lambda: 'c6a682b7c6a91e2d',
  'lambda, any options': '9932cb067a654f0e',
  lease: '406942cb2655f1b2',
  messaging: '38c82880a680b795',
  migration: '590ba8e795b35d43',
  'multi-paxos': '7e69a3b2a76a38a2',
  paxos: '8271fc0c77d5835e',
  'paxos-commit': '005c62200b846199',
  raft: '13d7566eca65b7e1',
  'regional-outage': '48d3234543a935bf',
  'replicated-store': '5fec0fd229fc9683',
  s3: 'db1339805ae34bf0',
  's3, any options': '7ef03fe30866271b',
  's3-inside': 'd46ff74bc0f04fbb',
  saga: '2a59127cb04a7b20',
  'sharded-sql': '3d2627c295d44ea3',
  'storage-engines': 'bd15fa94c304d0f7',
  'stream-processing': 'a58650a9e21ee52b',
  'three-phase-commit': '8a4e34168b6086e8',
  'two-phase-commit': 'e8a314f627a4defc',
};

const REMEDY =
  'If the protocol behaves differently on purpose, raise ENGINE_VERSION. If only its campaign or a default has changed, the new digest is enough.';

describe('the runs with faults of ENGINE_VERSION', () => {
  it('belong to this version', () => assert.equal(ENGINE_VERSION, VERSION));

  for (const [name, { draw, seeds, until }] of Object.entries(FAULTED_RUNS)) {
    it(`have not changed: ${name}`, () => {
      const digest = digestOf(
        Array.from({ length: seeds }, (_, index) => {
          const { system, schedule } = draw(index + 1);
          const run = new Run({ system, schedule, seed: index + 1 });
          run.advanceUntil(until);
          return traceHash(run.trace);
        }),
      );
      assert.equal(digest, DIGESTS[name], `The digest of ${name} is now ${digest}. ${REMEDY}`);
    });
  }
});
