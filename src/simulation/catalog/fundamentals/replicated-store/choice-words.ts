/** Which kinds of stores have which messages, timers and events. */
import * as stores from './model/stores.ts';
import type { ChoiceWords } from '../../kit/choice-words.ts';

const LEADER = [stores.ASYNCHRONOUS_LEADER, stores.SYNCHRONOUS_LEADER];
const DYNAMODB = [stores.DYNAMODB_EVENTUAL, stores.DYNAMODB_STRONG];
const LEADERLESS = [stores.MAJORITY, stores.QUORUM, stores.GLOBAL_TABLE_STRONG, stores.S3_BEFORE, stores.S3_SINCE];
const LAST_WRITER_WINS = [stores.LAST_WRITER_WINS, stores.GLOBAL_TABLE_EVENTUAL];
const MULTI_LEADER = [...LAST_WRITER_WINS, stores.VERSION_VECTORS, stores.CRDT_COUNTER, stores.CRDT_SET];

const NO_QUORUM_READS =
  'The leader reads by itself under its lease, and only a replica that doesn’t lead forwards the request.';

function of(kinds: readonly stores.StoreKind[], words: ChoiceWords['words']): ChoiceWords {
  return { parameter: 'store', choices: kinds.map((kind) => stores.STORES.indexOf(kind)), words };
}

export const STORE_CHOICE_WORDS: readonly ChoiceWords[] = [
  of([...LEADER, ...DYNAMODB], {
    message: ['replicate', 'fetch', 'campaign', 'vote'],
    timer: ['heartbeat', 'silence'],
    event: ['misses-leader', 'takes-over', 'steps-down'],
    role: ['leader'],
  }),
  of(LEADER, { message: ['forward', 'accepted'], timer: ['campaign'], event: ['leads-no-longer', 'dropped'] }),
  of([stores.SYNCHRONOUS_LEADER], { message: ['confirm'] }),
  {
    ...of(DYNAMODB, {
      message: ['pass-on', 'carried-out', 'renewal', 'store', 'stored'],
      timer: ['lease'],
    }),
    replacements: {
      query: ['pass-on', NO_QUORUM_READS],
      found: ['carried-out', NO_QUORUM_READS],
      campaign: ['silence', 'A replica starts an election when its leader has been silent.'],
      'anti-entropy': ['heartbeat', 'The leader’s heartbeat repairs a replica that is behind.'],
    },
  },
  of(LEADERLESS, { message: ['query', 'found', 'store', 'stored'] }),
  of([stores.QUORUM], {
    message: ['stand-in'],
    timer: ['handoff'],
    event: ['policy', 'repairs', 'hands-over', 'overruled'],
  }),
  of([stores.GLOBAL_TABLE_STRONG], { message: ['claim', 'taken'] }),
  of([stores.S3_SINCE], { message: ['check', 'checked'] }),
  of(MULTI_LEADER, { message: ['merge'], timer: ['anti-entropy'] }),
  of(LAST_WRITER_WINS, { event: ['overruled', 'discarded'] }),
  of([stores.VERSION_VECTORS], { event: ['conflict'] }),
];
