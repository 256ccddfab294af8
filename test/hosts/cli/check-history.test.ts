// @tag slow
import assert from 'node:assert/strict';
import { truncateSync } from 'node:fs';
import { checkHistory } from '#hosts/cli/check-history.ts';
import { readText } from '#hosts/cli/read-text.ts';
import { Disk } from '../../transcripts/kit/disk.ts';

/** The command's exit code and output for a text, such as `0: … HOLDS …`. */
function run(text: string, ...args: string[]): string {
  const { exitCode, output } = checkHistory(['history', ...args], () => text);
  return `${exitCode}: ${output}`;
}

const lines = (...events: string[]) => events.map((event) => `INFO  jepsen.util - ${event}\n`).join('');
/** Operations such as `0 :write 1`, one after the other. */
const done = (...operations: string[]) =>
  lines(...operations.flatMap((each) => [' :invoke ', ' :ok '].map((type) => each.replace(' ', type))));

const read = (process: number, value: number | string) =>
  lines(`${process} :invoke :read nil`, `${process} :ok :read ${value}`);

/** Writes a value and reads it back, because a history in which no written value is read has no verdict. */
const readBack = (value: number) => done(`8 :write ${value}`) + read(8, value);

const STALE =
  done('0 :write 1', '1 :write 2') +
  lines('3\t:invoke\t:write\t9', '3\t:info\t:write\t9\t:timed-out') +
  read(4, 2) +
  read(5, 1);

const SKEW = `
{:process 0 :type :invoke :f :txn :value [[:append :x 1] [:r :y nil]]}
{:process 1 :type :invoke :f :txn :value [[:append :y 1] [:r :x nil]]}
{:process 0 :type :ok :f :txn :value [[:append :x 1] [:r :y []]]}
{:process 1 :type :ok :f :txn :value [[:append :y 1] [:r :x []]]}
{:process 1 :type :invoke :f :txn :value [[:r :y nil] [:r :x nil]]}
{:process 1 :type :ok :f :txn :value [[:r :y [1]] [:r :x [1]]]}`;

describe('check-history', () => {
  it('lists as much of a long order as requested', () => {
    const text = done(...Array.from({ length: 98 }, (_, id) => `0 :write ${id}`)) + readBack(99);
    assert.match(run(text), /write 29\n\n… and 70 more operations; --all lists them\.$/);
    assert.match(run(text, '--all'), /read → 99$/);
  });

  it('reports that a budget was too small', () => {
    // Twenty zeros and twenty ones go in at the same time, in an unknown order, and one zero too many comes out.
    const enqueues = Array.from({ length: 40 }, (_, id) => `${id} :invoke :enqueue ${id % 2}`);
    const dequeues = Array.from({ length: 21 }, () => ['50 :invoke :dequeue nil', '50 :ok :dequeue 0']).flat();
    const text = lines(...enqueues, ...enqueues.map((line) => line.replace('invoke', 'ok')), ...dequeues);
    assert.match(
      run(text, '--moves', '20000'),
      /^3: [^]*UNDECIDED after [\d,]+ configurations: the history is too hard for the budget of 20,000 moves and 1,000 MB\./,
    );
  });

  it('takes the name of a weaker model in any case', () => {
    for (const model of ['sequential', 'CCv', 'cm']) assert.match(run(STALE, '--consistency', model), /^0: /);
  });

  it('checks transactions against an isolation level', () => {
    assert.match(run(SKEW, '--consistency', 'snapshot-isolation'), /^0: /);
    assert.match(run(SKEW), /^1: [^]*allows: strong-snapshot-isolation\.\n\nwrite-skew: .*\n {2}line 2–4 .* T0\n/);
  });

  it('uses the given object and its initial value', () => {
    const release = done('0 :acquire nil', '1 :release nil');
    assert.match(run(release), /^1: /);
    assert.match(run(release, '--model', 'mutex'), /^0: /);
    assert.match(run(read(0, 0) + readBack(1), '--initial', '0', '--model', 'cas-register'), /^0: /);
    assert.match(run(read(0, 0), '--initial', '"0"'), /^1: /);
    assert.match(run(read(0, '"a"') + readBack(1), '--initial', 'a'), /^0: /);
  });

  it('refuses a file that is too large before reading it', () => {
    const disk = new Disk();
    disk.write({ 'huge.edn': '' });
    const file = disk.at('huge.edn');
    truncateSync(file, 3e9);
    const result = checkHistory([file], readText);
    disk.remove();
    assert.deepEqual(result, {
      exitCode: 2,
      output: `${file} can't be read: it has more than 400 MB of text, which is the most that can be read. Check a part of it: each key by itself, or only the beginning.`,
    });
  });

  it('refuses more transactions than fit into memory', () => {
    const event = '{:process 0 :type :ok :f :txn :value [[:w :x 1]]}\n';
    assert.equal(
      run(event.repeat(250_001)),
      '2: Line 250001, column 1: the history is too long: 250,000 transactions come before this one, and no more can be checked. Check only those: if they have a violation, so does the whole history.',
    );
  });

  it('writes JSON for programs', () => {
    const json = (text: string): string => JSON.stringify(JSON.parse(run(text, '--json').slice(3)));
    assert.match(
      json(done('0 :write ["k" 1]', '0 :read ["k" 1]')),
      /"orders":\[\{"part":"k","operations":\[\{[^{]*\},\{[^{]*\}\]\}\]/,
    );
    assert.match(json(SKEW), /"strongest":\["strong-snapshot-isolation"\]/);
  });

  it('reports invalid input', () => {
    const refuses = (args: string, why: RegExp, text = STALE) =>
      assert.match(/^2: (.*)/s.exec(run(text, ...args.split(' ')))?.[1] ?? 'It is accepted.', why);
    refuses(
      '--all',
      /^Line 1, column 1: process 0 completes read, which it has not invoked\.$/,
      '{:process 0 :type :ok :f :read}',
    );
    refuses('--all', /^Transactions 0 and 1 both append 1 to key x/, SKEW.replaceAll(':append :y', ':append :x'));
    refuses('--model tree', /^There is no --model tree; there are register,/);
    refuses('--moves many', /^--moves takes a number above 0, not many\.$/);
    refuses('--initial [1]', /^--initial takes a number, a text, true, false or null, not \[1\]\.$/);
    refuses(
      '--model queue',
      /^Line 1, column 21: write is no operation of this object, which has enqueue, dequeue or drain\.$/,
    );
    refuses('--frobnicate', /frobnicate.*usage:/s);
    const unreadable = checkHistory(['nowhere'], () => assert.fail('no such file'));
    assert.deepEqual(unreadable, { exitCode: 2, output: "nowhere can't be read: no such file" });
  });

  it('takes every kind of initial value, and only budgets above zero', () => {
    assert.match(run(read(0, 'true') + readBack(1), '--initial', 'true'), /^0: /);
    assert.match(run(read(0, 'nil') + readBack(1), '--initial', 'null', '--memory', '1'), /^0: /);
    assert.equal(run(STALE, '--memory', '0'), '2: --memory takes a number above 0, not 0.');
    assert.match(run(STALE, '--format', 'xml'), /^2: There is no --format xml; /);
    assert.match(run(STALE, '--failed-cas', 'x'), /^2: There is no --failed-cas x; there are compared, nothing\.$/);
    assert.match(run(STALE, 'other'), /^2: Name one file, not 2\.\n\nusage: /);
  });
});
