/** A small and a large input of each kind, for the benchmarks of the entry points. No other test uses them. */
import { drawingFor } from '#design/flow/standalone.ts';
import { range } from './drawings.ts';

const SMALL_DESIGN = `flowchart LR
  users[2000 requests/s] --> lb[Load balancer] --> api[API x4]
  api --> cache[(Redis)]
  api --> db[(PostgreSQL)]
`;

const LARGE_DESIGN = `flowchart LR
  users[Listeners, 30000 requests/s] --> cdn[CloudFront] --> audio[(S3 audio)]
  users --> gateway[API gateway]
  gateway -->|20% of requests| accounts[Account service x12] --> sessions[(Redis sessions)] & profiles[(PostgreSQL profiles)]
  gateway -->|30% of requests| playlists[Playlist service x20] --> recent[(Memcached)] & lists[(DynamoDB playlists)]
  gateway -->|9% of requests| search[Search service x16] --> index[(Elasticsearch)]
  gateway -->|1% of requests| billing[Billing service x6] --> invoices[(MySQL invoices)] & stripe[Stripe]
  gateway -->|40% of requests| plays[Playback service x20] -.-> events[[Kafka]]
  events --> royalties[Royalty worker x10] --> totals[(Cassandra)]
  events --> indexer[Index worker x6] --> index
  billing -.-> mail[[SQS]] --> mailer[Email worker x3] --> ses[SES]
`;

const SMALL_FLOW = `store: PostgreSQL
create table coupon (id int primary key, uses int);
insert into coupon values (1, 0);
redeem x2:
  select uses from coupon where id = 1;
  if uses >= 1 return 409
  update coupon set uses = uses + 1 where id = 1;
  return 200
finally: succeeded(redeem) <= 1 else "The coupon is used twice."
faults: race
`;

/** A safe flow makes the search visit every state. */
const LARGE_FLOW = `stores: PostgreSQL, Stripe
create table coupon (id int primary key, uses int);
create table redemption (id text primary key, state text);
insert into coupon values (1, 0);
redeem x3:
  begin;
  insert into redemption values (:request_id, 'open') on conflict do nothing;
  if rows = 1:
    update coupon set uses = uses + 1 where id = 1 and uses < 2;
    if rows = 0:
      rollback;
      return 409
  commit;
  call Stripe charge, idempotency key :request_id
  update redemption set state = 'paid' where id = :request_id;
  return 200
finally: calls(charge) <= 2 else "The coupon is used three times."
faults: race, crash with retry, timeout
`;

/** Without its idempotency key, a retry charges again. */
const LARGE_RACE = LARGE_FLOW.replace(', idempotency key :request_id', '');

const scenario = (title: string, nodes: number, seeds: number): string => `scenario "${title}"
system multi-paxos { nodes ${nodes} }
seeds 1..${seeds}
until 10s
faults rough from 1s until 6s
finally: some server is up
`;

/** A correct history in which the operations of ten clients overlap. */
const history = (operations: number): string =>
  range(operations)
    .map((at) => ({
      process: at % 10,
      key: 'x',
      ...(at % 3 === 0 ? { f: 'write', value: at } : { f: 'read', output: at - (at % 3) }),
      call: 10 * at,
      return: 10 * at + 35,
    }))
    .map((operation) => JSON.stringify(operation))
    .join('\n');

/** The steps of a what-if in which Raft's leader crashes and comes back, again and again. */
export const leaderCrashes = (count: number): string[] =>
  range(count).flatMap((each) => [
    `wait until some server is leader and is up within 30s as L${each}`,
    `crash L${each}`,
    'wait 1s',
    `restart L${each}`,
  ]);

/** The inputs, by their file names. */
export const INPUTS = {
  'small.mmd': SMALL_DESIGN,
  'large.mmd': LARGE_DESIGN,
  'small.sql': SMALL_FLOW,
  'large.sql': LARGE_FLOW,
  'small.flow.mmd': drawingFor(SMALL_FLOW).text,
  'large.flow.mmd': drawingFor(LARGE_RACE).text,
  'small.dsim': scenario('Three servers', 3, 10),
  'large.dsim': scenario('Seven servers', 7, 300),
  'small.jsonl': history(100),
  'large.jsonl': history(50_000),
};

const SIZES = {
  mmd: ['5 boxes', '24 boxes'],
  sql: ['2 requests', '3, with faults'],
  'flow.mmd': ['2 requests', '3, with faults'],
  dsim: ['10 seeds', '300 seeds'],
  jsonl: ['100 operations', '50,000 operations'],
};

/** What to do with the small and the large file of a kind, under the names that the tables give them. */
export function both<Input>(kind: keyof typeof SIZES, use: (file: string) => Input): Record<string, Input> {
  const [small, large] = SIZES[kind];
  return { [small]: use(`small.${kind}`), [large]: use(`large.${kind}`) };
}
