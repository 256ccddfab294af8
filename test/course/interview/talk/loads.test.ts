import assert from 'node:assert/strict';
import { startTalk } from './talked.ts';

const GATE = 'A gateway in front of Postgres lets in 1,000 requests a second';
const MAIL = 'An SQS queue feeds 2 workers with 50 slots each, who call SES';
const withQuote = (quote: string, entries: object[]) => entries.map((entry) => ({ ...entry, quote }));
const arrowsOf = (...ids: string[]) => ids.slice(1).map((to, index) => ({ from: ids[index], to }));

const gate = (limit: object) => ({
  boxes: withQuote(GATE, [
    { id: 'gate', label: 'Gateway', kind: 'gateway' },
    { id: 'db', label: 'Postgres', kind: 'database' },
  ]),
  arrows: withQuote(GATE, arrowsOf('users', 'gate', 'api', 'db')),
  roles: { orders: 'db' },
  paths: withQuote(
    GATE,
    ['hold', 'checkout'].map((operation) => ({ operation, boxes: ['users', 'gate', 'api', 'db'] })),
  ),
  mechanisms: withQuote(GATE, [{ id: 'rate-limit', box: 'gate', value: '1000', ...limit }]),
});
const workers = {
  boxes: withQuote(MAIL, [
    { id: 'q', label: 'SQS' },
    { id: 'w', label: 'Workers' },
    { id: 'ses', label: 'SES', kind: 'outside service' },
  ]),
  arrows: withQuote(MAIL, arrowsOf('api', 'q', 'w', 'ses')),
  settings: withQuote(MAIL, [{ at: 'w', value: '2 servers, 50 at a time' }]),
  roles: { mail: 'ses' },
  paths: withQuote(MAIL, [{ operation: 'email', boxes: ['users', 'api', 'q', 'w', 'ses'] }]),
};
const emails = (box: object, fault?: object) => ({
  do: 'load',
  title: 'Emails',
  boxes: [{ id: 'mail', is: 'the email provider', seconds: 0.2, ...box }],
  requests: [{ name: 'email', does: 'writes', rate: 100, reaches: ['mail'], promise: { done: 10 } }],
  fault,
});

/** The outcome of the run, or else the last message to a model. */
async function attempt(situation: object, translation?: object) {
  const mock = await startTalk();
  mock.say(`${GATE}. ${MAIL}.`);
  await mock.reply(situation);
  if (translation) await mock.reply(translation);
  const [run] = mock.conversation().runs;
  return run
    ? `${run.result.outcome}: ${run.result.line}`
    : mock.messages().at(mock.conversation().awaited.refused ? -1 : -2).text;
}

describe("a scenario's load in a conversation", () => {
  const SALE = { do: 'test', id: 'on-sale' };
  for (const [name, limit, expected] of [
    [
      'holds with a limit on the requests that may wait',
      { scope: 'hold' },
      /^held: It holds\. Checkouts that succeed: 100%/u,
    ],
    ['breaks with a limit for each user', { scope: 'each user' }, /^broke: When the sale opens/u],
    [
      'waits until the candidate has said what a shared limit counts',
      {},
      /unclear which requests their rate limit at Gateway counts/u,
    ],
    [
      "doesn't take a better number from the translator",
      { scope: 'hold', value: '2500' },
      /number .* isn't in its quote/u,
    ],
  ] as const)
    it(name, async () => assert.match(await attempt(SALE, gate(limit)), expected));
});

describe('a what-if with a load', () => {
  it('holds with enough slots, and breaks when slow calls take them all', async () => {
    assert.match(await attempt(emails({}), workers), /^held/u);
    assert.match(await attempt(emails({}, { box: 'mail', is: 'slow', seconds: 4 }), workers), /^broke: .*too late/u);
  });

  it('slows down a very fast box too', async () => {
    const stall = { box: 'mail', is: 'slow', seconds: 4 };
    assert.match(await attempt(emails({ seconds: 0.0005 }, stall), workers), /^broke: .*too late/u);
  });

  it('refuses a goal that our own assumptions would decide', async () => {
    const load = emails({});
    const requests = [{ ...load.requests[0], promise: { p99: 0.005 } }];
    assert.match(await attempt({ ...load, requests }), /can't judge less than 0\.05 s/u);
  });

  it("is only a remark if it breaks on the interviewer's guess", async () => {
    assert.match(await attempt(emails({ quota: 20 }), workers), /^broke/u);
    assert.match(await attempt(emails({ quota: 20, assumed: true }), workers), /^unchecked: Only a remark/u);
  });

  it('needs a promise, and a box for its fault', async () => {
    const load = emails({});
    assert.match(
      await attempt({ ...load, requests: [{ ...load.requests[0], promise: {} }] }),
      /No request has a "promise"/u,
    );
    assert.match(await attempt(emails({}, { box: 'db', is: 'down', seconds: 5 })), /no box with the id "db"/u);
  });
});
