// @tag slow
import assert from 'node:assert/strict';
import * as v from 'valibot';
import { FlowReport } from '#shared/contract/flow/report.ts';
import { readDesign } from '#design/drawing/reading/read-design.ts';
import { NO_EFFECT } from '#design/flow/effect-text.ts';
import { canCause, examineFlows, examineTask, flowProblemsIn } from '#design/flow/examine.ts';
import { effectOf } from './drawn.ts';
import {
  BID,
  CHARGE,
  check,
  CHECK_SEAT,
  CHECK_THEN_WRITE,
  COUNTER,
  DRAWING,
  drawingWith,
  EVENT,
  INCREMENT,
  ONE,
  ORDER,
  PRICE,
  READ_SEAT,
  READ_THEN_ADD,
  SEAT,
  STOCK,
  STORE_ORDER,
  TAKE_SEAT,
  TAKE_SEAT_ONCE,
  WRITE_SEAT,
} from './flows.ts';

const NO_RETRY = 'crash without retry';
const RETRY = 'crash with retry';

const OK = 'return 200';
const LOCK = 'lock seat in redis';
const TRY_LOCK = ['got = redis set guard :request_id nx ex 30', 'if not got return 409'];
const CALL = 'call Stripe charge';
const CALL_ONCE = `${CALL}, idempotency key :request_id`;
const REFUND = "call Stripe refund, idempotency key 'refund-{request_id}'";
const QUEUED = ['publish to queue', 'return 202', 'consumer of queue:'];
const IN_ORDER = ['publish to queue', 'return 202', 'consumer of queue, single writer:'];
const SEEN = 'table seen (id primary key, state)';
const CLAIM = ["insert into seen values (:request_id, 'pending')", 'if duplicate return 200'];
const LOOK_UP = ['select id from seen where id = :request_id', 'if rows > 0 return 200'];
const SAVE = "insert into seen values (:request_id, 'done') on conflict do nothing";
const TAKE_UNIT = ['update stock set taken = taken + 1 where id = 1 and taken < allotment', 'if rows = 0 return 409'];
const CHECK_STOCK = ['select taken, allotment from stock where id = 1', 'if taken >= allotment return 409'];
const ADD_UNIT = 'update stock set taken = taken + 1 where id = 1';
const transaction = (level, ...statements) => [`begin ${level}`.trim(), ...statements.flat(), 'commit'];

/** Declares a test for each case, which expects a verdict, or the kind of damage, in a report that a panel accepts. */
function cases(all) {
  for (const [expected, effect, faults, ...steps] of all)
    it(`${steps.flat().join('; ')} (${faults}): ${expected}`, () => {
      const { verdict, failure, summary } = v.parse(FlowReport, check(effect, faults, steps));
      assert.equal(failure?.damage ?? verdict, expected, summary);
    });
}

describe('flows: the textbook cases', () => {
  const OUTBOX = [
    'table outbox (id primary key)',
    ...transaction('', STORE_ORDER, 'insert into outbox values (:request_id) on conflict do nothing'),
  ];
  const BID_IF_UNCHANGED = [
    'top = select amount from bid where id = 1',
    'if top >= amount return 409',
    'update bid set amount = :amount where id = 1 and amount = :top',
    'if rows = 0 retry',
  ];
  cases([
    ['conflict', SEAT, 'race', CHECK_THEN_WRITE],
    ['conflict', SEAT, 'race', transaction('', CHECK_THEN_WRITE)],
    ['safe', SEAT, `race, ${NO_RETRY}`, transaction('', `${READ_SEAT} for update`, CHECK_SEAT, WRITE_SEAT)],
    ['safe', SEAT, `race, ${NO_RETRY}`, TAKE_SEAT],
    ['conflict', SEAT, 'race, lock expiry', LOCK, CHECK_THEN_WRITE, 'unlock seat in redis'],
    ['conflict', SEAT, 'race, failover', 'tables in redis', TAKE_SEAT],
    ['safe', BID, 'race', BID_IF_UNCHANGED],
    ['safe', COUNTER, 'race', INCREMENT],
    ['duplicate', [COUNTER, ONE], RETRY, INCREMENT],
    ['duplicate', [CHARGE, ONE], RETRY, CALL],
    ['duplicate', [CHARGE, ONE], 'timeout', SEEN, LOOK_UP, CALL, SAVE],
    ['safe', [CHARGE, ORDER, ONE], `${RETRY}, timeout`, CALL_ONCE, STORE_ORDER],
    ['leftover', [ORDER, EVENT, ONE], NO_RETRY, STORE_ORDER, 'publish to queue'],
    ['safe', [ORDER, EVENT, ONE], 'crash', OUTBOX, OK, 'consumer of outbox:', 'publish to queue'],
    ['lost', [COUNTER, ONE], NO_RETRY, QUEUED, 'ack', INCREMENT],
    ['duplicate', [COUNTER, ONE], NO_RETRY, QUEUED, INCREMENT, 'ack'],
    ['safe', COUNTER, `${NO_RETRY}, redelivery`, SEEN, QUEUED, transaction('', CLAIM, INCREMENT), 'ack'],
    ['lost', [ORDER, ONE], NO_RETRY, 'reply 200', STORE_ORDER],
    ['safe', [ORDER, ONE], 'crash', STORE_ORDER],
  ]);
});

describe('flows: a copy of a price', () => {
  const COPY = [
    'table product (id primary key, price, version)',
    'insert into product values (1, 5, 0)',
    'finally: get(price) is null or get(price) = product.price',
  ];
  const EDIT = [
    'edit(price = 10 | 20):',
    'update product set price = :price, version = version + 1 where id = 1 returning version',
  ];
  const IF_NEWER = [
    'atomic:',
    '  cached = redis get version',
    '  if version > cached:',
    '    redis set version :version',
    '    redis set price :price',
  ];
  const CACHE_ASIDE = [...EDIT, 'redis del price', 'view:', 'select price from product where id = 1'];
  cases([
    ['unsafe', [], 'race', COPY, EDIT, 'redis set price :price'],
    ['safe', [], 'race', COPY, EDIT, IF_NEWER],
    ['unsafe', [], 'redelivery', COPY, EDIT, 'consumer of product:', 'redis set price message.price'],
    [
      'safe',
      [],
      'race, redelivery',
      COPY,
      EDIT,
      'consumer of product, single writer:',
      'redis set price message.price',
    ],
    ['unsafe', [], 'race', COPY, CACHE_ASIDE, 'redis set price :price'],
    ['eventually right', [], 'race', COPY, CACHE_ASIDE, 'redis set price :price ex 60'],
    ['unsafe', ['eventually: no'], 'race', COPY, CACHE_ASIDE, 'redis set price :price ex 60'],
  ]);
});

describe('flows: weaker goals', () => {
  const QUOTA = `${STOCK}, may overcount`;
  const TEXT = ['effect text: at most once, without keys', ONE];
  const SEND = 'call provider text';
  cases([
    ['safe', QUOTA, 'race, crash, timeout', TAKE_UNIT],
    ['conflict', QUOTA, 'race', CHECK_STOCK, ADD_UNIT],
    ['lost', [QUOTA, ONE], 'none', OK],
    ['safe', TEXT, 'crash, redelivery', SEEN, QUEUED, CLAIM, SEND],
    ['safe', TEXT, 'crash, timeout', SEEN, CLAIM, SEND],
    ['duplicate', TEXT, 'crash', SEEN, QUEUED, LOOK_UP, SEND, SAVE],
    ['lost', TEXT, 'crash', OK],
  ]);
});

const BOOKINGS = [
  'table room (id primary key)',
  'insert into room values (1)',
  'table booking (id primary key)',
  'finally: count(booking) <= 1',
  'book x2:',
];
const BOOK_IF_NONE = ['n = select count(*) from booking', 'if n > 0 return 409', 'insert into booking values (uuid())'];

describe('flows: phantoms and write skew', () => {
  const SESSION_LOCK = 'lock room in db';
  cases([
    [
      'unsafe',
      [],
      'race',
      BOOKINGS,
      transaction('', 'select id from booking for update', 'if rows > 0 return 409', BOOK_IF_NONE[2]),
    ],
    ['safe', [], 'race', BOOKINGS, transaction('', 'select id from room where id = 1 for update', BOOK_IF_NONE)],
    ['unsafe', [], 'race', BOOKINGS, transaction('repeatable read', BOOK_IF_NONE)],
    ['safe', [], 'race', BOOKINGS, transaction('serializable', BOOK_IF_NONE)],
    [
      'safe',
      STOCK,
      'race',
      transaction('repeatable read', CHECK_STOCK, 'update stock set taken = :taken + 1 where id = 1'),
    ],
    ['unsafe', [], 'race', BOOKINGS, transaction('repeatable read', SESSION_LOCK, BOOK_IF_NONE)],
    ['safe', [], 'race', BOOKINGS, SESSION_LOCK, transaction('repeatable read', BOOK_IF_NONE)],
  ]);
});

describe('flows: a deadline', () => {
  const AUCTION = [
    'table item (id primary key, top, open, sold_for)',
    'insert into item values (1, 0, 1, null)',
    'finally: item.sold_for = item.top',
    'bid(amount = 10 | 20):',
    'update item set top = :amount where id = 1 and open = 1 and top < :amount',
    'if rows = 0 return 409',
    'close:',
  ];
  const [READ, CLOSE, ANNOUNCE] = [
    'select top from item where id = 1',
    'update item set open = 0 where id = 1',
    'update item set sold_for = :top where id = 1',
  ];
  cases([
    ['safe', [], 'race', AUCTION, CLOSE, READ, ANNOUNCE],
    ['unsafe', [], 'race', AUCTION, READ, CLOSE, ANNOUNCE],
    ['safe', [], 'none', AUCTION, READ, CLOSE, ANNOUNCE],
    ['safe', [], 'race', AUCTION, transaction('', `${READ} for update`, CLOSE), ANNOUNCE],
  ]);
});

describe('flows: sequence numbers', () => {
  const CHAT = [
    'table message (seq primary key)',
    'table chat (id primary key, last)',
    'insert into chat values (1, 0)',
    'always: count(message) = coalesce(max(message.seq), 0)',
    'post x2:',
  ];
  const [NUMBER, POST] = ['n = redis incr sequence', 'insert into message values (:n)'];
  cases([
    ['unsafe', [], 'race', CHAT, NUMBER, POST],
    [
      'safe',
      [],
      'race, crash',
      CHAT,
      transaction('', 'n = update chat set last = last + 1 where id = 1 returning last', POST),
    ],
    ['safe', [], 'race', CHAT, 'lock chat in redis', NUMBER, POST, 'unlock chat in redis'],
    [
      'safe',
      [],
      'race, crash, redelivery',
      CHAT,
      IN_ORDER,
      'n = select count(*) from message',
      'if n = 2 return',
      'insert into message values (:n + 1)',
    ],
  ]);
});

describe('flows: the intended effect', () => {
  cases([
    ['missing', SEAT, 'none', ''],
    ['lost', [SEAT, ONE], 'none', OK],
    ['conflict', SEAT, 'none', WRITE_SEAT],
    ['lost', BID, 'none', 'update bid set amount = :amount where id = 1'],
    ['stuck', CHARGE, 'none', "if user = 'Ben' return 409", CALL],
    ['leftover', SEAT, RETRY, TAKE_SEAT],
    ['safe', SEAT, RETRY, TAKE_SEAT_ONCE],
    ['duplicate', ORDER, RETRY, 'insert into order values (uuid(), :request_id)'],
    ['conflict', STOCK, 'race', CHECK_STOCK, ADD_UNIT],
    ['safe', ['effect email: at least once', ONE], RETRY, 'call provider email'],
  ]);
});

describe('flows: locks, replicas and single writers', () => {
  const TOKEN = ['alter table seat add token default 0', LOCK, 'mine = redis incr token'];
  const FENCED_WRITE = [
    'update seat set holder = :user, token = :mine where id = 1 and token <= :mine',
    'if rows = 0 return 409',
  ];
  const FENCED_READ = [
    'update seat set token = :mine where id = 1 and token <= :mine returning holder',
    'if rows = 0 return 409',
  ];
  cases([
    ['safe', SEAT, 'race', LOCK, CHECK_THEN_WRITE, 'unlock seat in redis'],
    ['conflict', SEAT, 'race, lock expiry', TOKEN, READ_SEAT, CHECK_SEAT, FENCED_WRITE],
    ['safe', SEAT, 'race, lock expiry', TOKEN, FENCED_READ, CHECK_SEAT, FENCED_WRITE],
    ['safe', SEAT, 'race', transaction('serializable', CHECK_THEN_WRITE)],
    ['conflict', SEAT, 'race', LOCK, `${READ_SEAT} on replica`, CHECK_SEAT, WRITE_SEAT],
    ['safe', SEAT, 'race', 'request, single writer:', CHECK_THEN_WRITE],
    ['conflict', SEAT, 'race, lock expiry', 'request, single writer:', CHECK_THEN_WRITE],
    ['safe', STOCK, `race, failover, ${NO_RETRY}`, 'n = redis incr sold', 'if n > 2 return 409', TAKE_UNIT],
    ['safe', [ORDER, EVENT], NO_RETRY, STORE_ORDER, OK, 'consumer of order:', 'publish to queue'],
  ]);

  for (const [replication, verdict] of [
    ['1 replica', 'unsafe'],
    ['1 replica, synchronous replication', 'safe'],
  ])
    it(`a failover of a database with ${replication} is ${verdict}`, () => {
      assert.equal(check(SEAT, 'failover', TAKE_SEAT_ONCE, `${DRAWING}  %% db: ${replication}\n`).verdict, verdict);
    });
});

describe('flows: a retry that runs into its own first attempt', () => {
  const SLOW = 'race, timeout, lock expiry';
  const ADD_IF_UNCHANGED = `${READ_THEN_ADD} and total = :total`;
  const LEASED = [
    'done = redis get done',
    'if done return 200',
    'got = redis set claim 1 nx ex 30',
    'if not got return 202',
  ];
  const MARK = 'redis set done 1';
  cases([
    ['safe', SEAT, SLOW, LOCK, TAKE_SEAT_ONCE],
    ['leftover', SEAT, SLOW, LOCK, TAKE_SEAT],
    ['leftover', SEAT, SLOW, TRY_LOCK, TAKE_SEAT_ONCE],
    ['duplicate', COUNTER, SLOW, ADD_IF_UNCHANGED, 'if rows = 0 retry'],
    ['lost', COUNTER, 'race', QUEUED, TRY_LOCK, INCREMENT, 'redis del guard'],
    ['lost', COUNTER, 'race', QUEUED, ADD_IF_UNCHANGED],
    ['safe', [CHARGE, ONE], SLOW, LEASED, CALL_ONCE, MARK],
    ['safe', [CHARGE, ONE], 'timeout', LEASED, CALL, MARK],
    ['duplicate', [CHARGE, ONE], SLOW, LEASED, CALL, MARK],
    ['lost', [CHARGE, ONE], RETRY, LEASED, CALL, MARK],
    ['leftover', STOCK, RETRY, SEEN, transaction('', TAKE_UNIT, CLAIM)],
    ['safe', STOCK, RETRY, SEEN, transaction('', CLAIM, TAKE_UNIT)],
  ]);
});

describe("flows: a document store's transaction", () => {
  const mongo = 'flowchart LR\n  users[Users] --> api[API] --> db[(MongoDB)]\n';
  for (const [name, effect, steps, verdict] of [
    ['aborts if its document has changed', SEAT, transaction('', CHECK_THEN_WRITE), 'safe'],
    ["can't be serializable in MongoDB", [], [BOOKINGS, transaction('serializable', BOOK_IF_NONE)], 'undecided'],
    ['allows write skew', [], [BOOKINGS, transaction('', BOOK_IF_NONE)], 'unsafe'],
  ])
    it(name, () => assert.equal(check(effect, 'race', steps, mongo).verdict, verdict));
});

describe('flows: what a label says about a box', () => {
  const LOCKED = ['lock seat in box', CHECK_THEN_WRITE];
  const TAKEN = ['tables in box', TAKE_SEAT_ONCE];
  const CHECKED = ['tables in box', transaction('', CHECK_THEN_WRITE)];
  for (const [label, faults, steps, verdict] of [
    ['Aurora, 2 read replicas', 'failover', TAKEN, 'safe'],
    ['CockroachDB x3', 'failover', TAKEN, 'safe'],
    ['Spanner', 'race', CHECKED, 'safe'],
    ['Aurora', 'race', CHECKED, 'unsafe'],
    ['MySQL x3', 'failover', TAKEN, 'unsafe'],
    ['Redis quorum', 'failover', TAKEN, 'unsafe'],
    ['ZooKeeper', 'race, failover', LOCKED, 'safe'],
    ['ZooKeeper', 'race, lock expiry', LOCKED, 'unsafe'],
    ['Lock service', 'race', LOCKED, 'safe'],
    ['Seat service', 'race', LOCKED, 'invalid'],
  ] as const)
    it(`${String(steps[0])} on "${label}" (${faults}): ${verdict}`, () => {
      assert.equal(check(SEAT, faults, steps, `${DRAWING}  api --> box["${label}"]\n`).verdict, verdict);
    });
});

describe('flows: repairs', () => {
  const PAID_FIRST = [CALL_ONCE, `${WRITE_SEAT} and holder is null`];
  cases([
    ['safe', CHARGE, 'race', QUEUED, LOCK, CALL],
    ['leftover', [CHARGE, ORDER], NO_RETRY, CALL_ONCE, STORE_ORDER],
    ['leftover', [SEAT, CHARGE], 'race', PAID_FIRST, 'if rows = 0 return 409'],
    ['eventually right', [SEAT, CHARGE], 'race', PAID_FIRST, `if rows = 0: ${REFUND}; return 409`],
    ['unsafe', [SEAT, CHARGE, 'eventually: no'], 'race', PAID_FIRST, `if rows = 0: ${REFUND}; return 409`],
    ['leftover', [SEAT, CHARGE], 'decline', TAKE_SEAT, CALL],
    [
      'safe',
      [SEAT, CHARGE],
      'decline',
      TAKE_SEAT,
      CALL,
      'if declined: update seat set holder = null where id = 1; return 402',
    ],
    [
      'eventually right',
      [SEAT, ONE],
      'none',
      SEEN,
      'insert into seen values (1, :user)',
      'return 202',
      'sweep, afterward:',
      'select state from seen where id = 1',
      'update seat set holder = :state where id = 1',
    ],
    ['duplicate', CHARGE, 'crash', QUEUED, CALL],
    ['safe', CHARGE, 'crash', QUEUED, CALL_ONCE],
  ]);
});

describe('flows: statements that are impossible', () => {
  for (const [steps, message] of [
    ['lock seat in api', /^No such box can grant this lock/],
    [['begin', WRITE_SEAT], /never committed/],
    ['update ticket set holder = 1', /^There is no table "ticket"\. Use "seat"/],
    [CHECK_SEAT, /^"holder" has no value here\. Select/],
    ['frobnicate', /^"frobnicate" isn't a statement/],
  ])
    it([steps].flat().join('; '), () => {
      const { verdict, summary } = check(SEAT, 'race', steps);
      assert.equal(verdict, 'invalid');
      assert.match(summary, message);
    });
});

describe('flows: the report', () => {
  it('is undecided, and not safe, if the search hits its limit', () => {
    const { verdict, summary } = check(SEAT, 'race', TAKE_SEAT, DRAWING, { faults: 2, states: 10 });
    assert.equal(verdict, 'undecided');
    assert.match(summary, /its limit of 10 states/);
  });

  it('says how many faults an undecided search has covered in full', () => {
    const within = (limits) => check([ORDER, ONE], RETRY, STORE_ORDER, DRAWING, limits).details;
    const states = Number(/\d+/.exec(within({ faults: 0, states: 100 })[0])[0]);
    assert.equal(within({ faults: 2, states: states - 1 }).length, 1);
    assert.equal(within({ faults: 2, states })[0], 'It found no failure for one request without faults.');
  });

  it('is on each flow of a drawing, and on the first for a question', () => {
    const text = drawingWith(SEAT, 'none', TAKE_SEAT, drawingWith(SEAT, 'none', OK));
    const told = examineFlows(text).map(({ line, report }) => `${line} ${report.verdict}`);
    assert.deepEqual(told, ['5 unsafe', '10 safe']);
    assert.equal(examineTask(text).verdict, 'unsafe');
  });

  it("doesn't call a flow missing that has a step in any operation, or one that can't be read", () => {
    const verdictOn = (steps) => examineTask(drawingWith([], 'none', steps), effectOf(SEAT, 'faults: none')).verdict;
    assert.deepEqual([READ_SEAT, 'foo'].map(verdictOn), ['unsafe', 'invalid']);
  });

  it('asks for an effect at the start of the block, and sums up several problems by the first', () => {
    const [{ message, line }] = check([], 'none', OK).problems;
    assert.deepEqual([message.split('.')[0], line], ["The flow doesn't say what it has to achieve", 5]);
    assert.match(check(SEAT, 'none', ['foo', 'bar']).summary, /^"foo"/);
  });

  it('says why a drawing is no design', () => {
    const text = drawingWith(SEAT, 'none', OK, 'sequenceDiagram\n');
    assert.deepEqual(examineTask(text).problems, [{ message: readDesign(text).why, line: 1 }]);
    assert.deepEqual(flowProblemsIn(text, readDesign(text)), []);
  });

  it('has no limit on stored values', () => {
    const orders = [...'abcdefghijklmno'];
    const effect = orders.map((name) => `record ${name}: one per request`);
    const inserts = orders.map((name) => `insert into ${name} values (1, :request_id)`);
    assert.equal(check([...effect, ONE], 'none', [inserts, 'lock x', 'lock y']).verdict, 'safe');
  });

  it("finds a kind of damage under a question's effect, and none in a flow that can't be searched", () => {
    const effect = effectOf(SEAT, 'faults: none');
    const text = drawingWith(PRICE, 'none', WRITE_SEAT);
    assert.deepEqual([canCause(text, effect, 'conflict'), canCause(text, effect, 'duplicate')], [true, false]);
    for (const other of [DRAWING, drawingWith(SEAT, 'none', 'foo')])
      assert.equal(canCause(other, effect, 'stuck'), false);
  });

  it('shows a failure that needs no fault before one that does', () => {
    const { failure } = check(SEAT, 'all', CHECK_THEN_WRITE);
    assert.equal(failure.probe, 'Two requests arrive at the same moment. What happens?');
  });

  it('explains a refused retry, and no other refusal that way', () => {
    assert.match(check(SEAT, RETRY, TAKE_SEAT).details[0], /^One attempt took effect and another was refused/);
    assert.deepEqual(check([SEAT, CHARGE], 'decline', [TAKE_SEAT, CALL]).details, []);
  });

  it('says why a failover loses a write', () => {
    const replicated = `${DRAWING}  %% db: 1 replica\n`;
    assert.match(
      check(SEAT, 'failover', TAKE_SEAT, replicated).details[0],
      /^Postgres .* turn on synchronous replication/,
    );
    assert.match(
      check(SEAT, 'failover', ['tables in redis', TAKE_SEAT]).details[0],
      /^Redis .* only one server has in memory/,
    );
  });

  it('reads capitals and Windows line breaks as it reads clean ones', () => {
    const [{ report }] = examineFlows(drawingWith(SEAT, 'Race', TAKE_SEAT.toUpperCase()).replaceAll('\n', '\r\n'));
    assert.deepEqual(report.summary, check(SEAT, 'race', TAKE_SEAT).summary);
  });

  it('takes a comment that only begins with "flow" for a comment', () => {
    assert.deepEqual(examineFlows(`${DRAWING}  %% Flow of an order\n  %% read first\n`), []);
  });
});

describe("a task's given invariants", () => {
  const given = 'table a (id primary key)\ntable b (id primary key)\nadd x1:\nfinally: count(a) <= 1';
  const verdictWith = (table) =>
    examineTask(drawingWith([], 'race', `add:\n  insert into ${table} values (1)`), {
      ...NO_EFFECT,
      given,
      faults: ['race'],
    }).verdict;

  it('are undecided if no run changes what they read', () =>
    assert.deepEqual(['a', 'b'].map(verdictWith), ['safe', 'undecided']));
});
