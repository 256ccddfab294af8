import assert from 'node:assert/strict';
import { withPartitionKey } from '../../../../src/design/checks/paths/partition-key.ts';
import { readModel } from '../../../../src/design/drawing/model/read-model.ts';
import { designIn } from '../../../../src/design/drawing/reading/read-design.ts';
import { chart } from '../../drawings.ts';
import { judgeDesign } from './judged.ts';

const duty = { id: 'keep', does: 'keeps them', otherwise: '', remedy: '', area: 'failures', operations: ['send'] };
const keys = [
  { name: 'the chat', words: [], hottest: 0.001 },
  { name: 'the day', words: [], hottest: 1 },
];

function judged({ store = 'DynamoDB', load = 30_000, chosen = 'the day', given = {} }) {
  const conditions = {
    load,
    requests: [{ name: 'send', share: 1, does: 'writes' }],
    responsibilities: [{ ...duty, by: ['database'], evident: ['database'], words: [], unless: [], doubts: [] }],
    partitioning: { responsibility: 'keep', operations: ['send'], keys },
    given,
    goals: [],
    failures: [],
  };
  return judgeDesign(`flowchart LR\n  users --> api --> db[("${store}")]`, conditions, {
    paths: {},
    answers: { 'partition key': chosen },
  });
}

describe('the partition key of a design', () => {
  it('makes a hot partition if one value gets all writes, and the run gets that key', () => {
    const { outcome, reason, text } = judged({});
    assert.deepEqual(
      [outcome, reason],
      ['flawed', "Partitioned by the day, DynamoDB has a hot partition with 100% of the table's requests."],
    );
    assert.match(text, /hot key 100%/);
  });

  it('is fine if it spreads the load', () => assert.equal(judged({ chosen: 'the chat' }).outcome, 'sound'));

  it('is asked for', () =>
    assert.deepEqual(
      judged({ chosen: null })
        .questions.filter(({ answer }) => !answer)
        .map(({ text }) => text),
      ['How is DynamoDB partitioned?'],
    ));

  it("isn't asked for if one partition takes the whole load", () =>
    assert.equal(judged({ load: 100, chosen: null }).outcome, 'sound'));

  it('reaches the run of a SQL database as a hot key of the users, without a row lock', () => {
    const { text } = judged({ store: 'PostgreSQL, sharded', load: 500_000, given: { users: 'hot key 0%' } });
    const [users, , db] = designIn(text).boxes.map(({ settings }) => settings);
    assert.deepEqual([users.hotKey, db.lockTime], [1, 0]);
  });

  it("doesn't turn the shard of a SQL database into one locked row", () =>
    assert.equal(judged({ store: 'PostgreSQL, sharded', load: 3_000 }).outcome, 'sound'));
});

describe('the question about the partition key', () => {
  const SEND = { name: 'send', rate: 3_000, path: ['users', 'api', 'db'], hops: [] };
  let model;
  before(() => {
    model = readModel(
      chart(
        'users --> api[API] --> db[(DynamoDB)] & q[SQS] & files[S3]',
        '%% users: 30000 requests a second, 100% writes',
      ),
    );
  });

  function asked({
    store = 'db',
    isCertain = true,
    operations = [SEND],
    findings = [],
    answer = 'the day',
    ...partitioning
  } = {}) {
    const assignments = [
      { responsibility: { id: 'other' }, component: model.components.get('api'), isCertain: true },
      { responsibility: duty, component: model.components.get(store), isCertain },
    ];
    const conditions = {
      partitioning: { responsibility: 'keep', operations: ['send', 'list'], keys, ...partitioning },
    };
    const walkthrough = { model, conditions, assignments, operations, answers: { 'partition key': answer } };
    return withPartitionKey({ model, questions: [{ id: 'earlier' }], findings }, walkthrough);
  }

  it("comes up once, after the others, and offers a key that the question doesn't list", () => {
    const [earlier, { operations, options }] = asked().questions;
    assert.deepEqual([earlier.id, operations], ['earlier', ['send']]);
    assert.deepEqual(
      options.map(({ id }) => id),
      ['the chat', 'the day', 'other'],
    );
  });

  it('names the key in each option', () => assert.equal(asked().questions[1].options[0].label, 'By the chat'));

  for (const [answer, option, source, findings] of [
    ['other', 'other', 'candidate', []],
    ['the day', 'the day', 'candidate', [['reading', 'load']]],
  ] as const)
    it(`goes by the ${source} after the answer "${answer}"`, () => {
      const scale = asked({ answer });
      assert.deepEqual(scale.questions[1].answer, { option, source });
      assert.deepEqual(
        scale.findings.map(({ restsOn, shownBy }) => [restsOn, shownBy]),
        findings,
      );
    });

  it('stays open after an answer that is no option', () =>
    assert.equal(asked({ answer: 'the weather' }).questions[1].answer, undefined));

  it('is asked beside other findings, and keeps them', () => {
    const findings = [
      { kind: 'overload', subject: 'api' },
      { kind: 'waste', subject: 'db' },
    ];
    assert.deepEqual(
      asked({ findings }).findings.map(({ kind }) => kind),
      ['overload', 'waste', 'partition'],
    );
  });

  it("isn't diluted by an operation that skips the store", () => {
    const operations = [SEND, { name: 'ping', rate: 1e9, path: ['users', 'api'], hops: [] }];
    assert.equal(asked({ operations }).findings.length, 1);
  });

  for (const [unless, options] of Object.entries({
    'another store may be meant': { isCertain: false },
    'the box is no database': { store: 'files', operations: [{ ...SEND, path: ['users', 'api', 'files'] }] },
    'the writes come through a queue': { operations: [{ ...SEND, path: ['users', 'api', 'q', 'db'] }] },
    'the store is overloaded anyway': { findings: [{ kind: 'overload', subject: 'db' }] },
    'no key is hot': { keys: keys.slice(0, 1) },
    'every key is hot': { keys: keys.slice(1) },
  }))
    it(`isn't asked if ${unless}`, () => assert.equal(asked(options).questions.length, 1));
});
