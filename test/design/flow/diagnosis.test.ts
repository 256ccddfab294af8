import assert from 'node:assert/strict';
import { examineFlows } from '#design/flow/examine.ts';

function diagnose(flow: string) {
  const drawing =
    'flowchart LR\n  users[Users] --> api[API] --> db[(PostgreSQL)]\n  api --> kv[(DynamoDB)]\n  api --> cache[(Redis)]';
  const lines = ['flow', ...flow.split('\n').map((line) => `  ${line}`), 'end flow'];
  const [{ report }] = examineFlows([drawing, ...lines.map((line) => `  %% ${line}`)].join('\n'));
  return report.failure?.diagnosis ?? assert.fail(report.summary);
}

describe('the diagnosis of a counterexample', () => {
  const twoWrites = (second: string) => `table a (id) in db
table b (id) in ${second}
save x1:
  insert into a values (1)
  insert into b values (1)
faults: crash without retry
finally: count(a) = count(b)`;

  it('is a dual write only if the crash separates writes to two boxes', () => {
    assert.partialDeepStrictEqual(diagnose(twoWrites('kv')), { name: 'dual write', box: 'api' });
    assert.equal(diagnose(twoWrites('db')).name, 'unhandled crash');
  });

  it('is an unsafe retry if a retry repeats a write', () =>
    assert.equal(
      diagnose(
        'table a (id) in db\nsave x1:\n  insert into a values (1)\nfaults: crash with retry\nfinally: count(a) <= 1',
      ).name,
      'unsafe retry',
    ));

  it('is a race condition if no fault is needed', () => {
    const flow =
      'table a (id) in db\nsave x2:\n  select id from a\n  if rows > 0 return 409\n  insert into a values (1)\nfaults: race\nfinally: count(a) <= 1';
    assert.deepEqual(diagnose(flow), {
      name: 'race condition',
      cause:
        'Ben finds no row in a, then Ana inserts `id: 1` into a, but Ben still relies on that read and inserts `id: 1` into a.',
      box: 'api',
    });
  });

  it('has a cause that names a step, with or without a fault', () => {
    const oneWrite = (rows) =>
      `table note (id) in db\nsave x1:\n  insert into note values (1)\nfaults: crash with retry\nfinally: count(note) <= ${rows}`;
    assert.deepEqual(
      [diagnose(oneWrite(1)).cause, diagnose(oneWrite(0)).cause],
      [
        "After Ana's server crashes, Ana's retry repeats the insert of the note, although the first try has already made it.",
        "The last step that affects the note is Ana's insert, and the request ends with a 200.",
      ],
    );
    assert.match(
      diagnose(twoWrites('kv')).cause,
      /^Ana's server crashes between the write to PostgreSQL and the write to DynamoDB, and nothing/,
    );
  });

  it('takes a Redis command for a lock by what it does, and not by its spelling', () => {
    const increment = '  select n from item where id = 1\n  update item set n = :n + 1 where id = 1';
    const blamesLock = (command: string) =>
      diagnose(`table item (id primary key, n) in db
insert into item values (1, 0)
sell x1:
  ${command}
${increment}
restock x1:
${increment}
faults: race
finally: item.n = 2`).cause.startsWith("Restock doesn't take the lock that Sell takes");
    const commands = ['SET busy 1 NX', 'SET busy 1 if not exists', 'SET lynx 1', 'INCR hits; EXPIRE hits 60 NX'];
    assert.deepEqual(commands.map(blamesLock), [true, true, false, false]);
  });

  it('points at a condition whose failure nothing handles', () => {
    const flowWith = (handler: string) => `table a (id primary key) in kv
save x2:
  PutItem a {id: 1} if attribute_not_exists(id)${handler}
faults: race
finally: succeeded(save) = 2`;
    assert.equal(diagnose(flowWith('')).slip.line, 7);
    assert.equal(diagnose(flowWith('\n  if failed return 409')).slip, undefined);
  });
});
