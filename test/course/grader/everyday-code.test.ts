import assert from 'node:assert/strict';
import { request, sourceGrader } from './support.ts';

describe('everyday TypeScript', () => {
  const grader = sourceGrader({ reuse: true });
  after(() => grader.dispose());
  const resultOf = async (code: string, body = `t.expect.fail(String(t.learner.call('f')))`) =>
    (await grader.grade(request(code, `only: (t) => { ${body} },`))).cases[0];

  it('gets UUIDs that differ from each other and after a crash, but not between runs', async () => {
    const code = `import { randomUUID } from 'node:crypto'; export const f = () => [randomUUID(), crypto.randomUUID()];`;
    const body = `const first = t.learner.call('f'); t.crash(); t.expect.fail(String([first, t.learner.call('f')]))`;
    const { message } = await resultOf(code, body);
    assert.match(message, /^([\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12},?){4}$/);
    assert.equal(new Set(message.split(',')).size, 4);
    assert.equal((await resultOf(code, body)).message, message);
  });

  it('aborts a wait in virtual time, and encodes text', async () => {
    const { message } = await resultOf(`import { setTimeout } from 'timers/promises';
      export const f = () => setTimeout(50, 0, { signal: AbortSignal.timeout(20) })
        .catch(({ name }) => [name, performance.now(), new TextEncoder().encode('aé').join()]);`);
    assert.equal(message, 'AbortError,20,97,195,169');
  });

  it('keeps a timer as data, where it is a number', async () => {
    const { message } = await resultOf(
      'export const f = (store) => { store.set("timer", setTimeout(() => 1, 5)); return typeof store.get("timer"); };',
      `t.expect.fail(t.learner.call('f', t.learner.store))`,
    );
    assert.equal(message, 'number');
  });

  it('can time and count with the console', async () => {
    const code = `export const f = () => { console.time(); console.table([1]); console.count(); console.timeEnd(); return 1; };`;
    assert.equal((await resultOf(code)).message, '1');
  });

  for (const [code, expected] of [
    ['new URL("http://a/b");', /The tests don't provide URL\. Use string methods/],
    ['try { Buffer.from("a"); } catch {}', /This may be why: the tests don't provide Buffer \(index\.ts:2\)\. Use /],
    ['try { crypto.createHash("md5"); } catch {}', /This may be why: createHash\(\) isn't available.*\(index\.ts:2\)/],
    ['class A { accessor x = 1; }', /^The keyword "accessor" is not supported here\. Use a plain field/],
    ['class A { @f m() {} }', /^Decorators are not supported here\./],
    ['const fetch = () => 1; fetch(); if (typeof Buffer !== "undefined") Buffer.from("a");', /^undefined$/],
  ] as const)
    it(`is told what the tests don't provide, and only that: ${code}`, async () =>
      assert.match((await resultOf(`export function f() {\n${code}\n}`)).message, expected));

  it('has its calls and their replies recorded in the order in which they happen', async () => {
    const {
      account: { events, participants },
    } = await resultOf(
      'export class A { constructor(private ask) {} f(time) { return this.ask(time); } }',
      `const ask = (time) => (time > 5 ? t.failAfter(time, 'late') : t.after(time, 'ok'));
       const [one, two] = [1, 2].map(() => t.learner.create('A', t.callback(ask)));
       const slow = one.start('f', 9); two.call('f', 1); slow.wait(); t.expect.fail('No.')`,
    );
    assert.deepEqual(
      events
        .slice(2)
        .map(({ from, to, sentence }) => `${participants[from].name} to ${participants[to].name}: ${sentence}`),
      [
        'Caller 1 to a1: a1.f(9) of caller 1 begins.',
        'a1 to ask(): a1 calls ask(9).',
        'Caller 2 to a2: a2.f(1) of caller 2 begins.',
        "a2 to ask(): a2 calls ask(1), which returns 'ok' after 1 ms.",
        "a2 to Caller 2: a2.f(1) of caller 2 returns 'ok'.",
        'ask() to a1: ask(9) fails after 9 ms: late.',
        'a1 to Caller 1: a1.f(9) of caller 1 throws Error: late.',
      ],
    );
  });
});
