/** The traits of a machine that must not reach a verdict. `awkward.ts` has them all. */
import assert from 'node:assert/strict';
import { go, java, python } from '#course/grader/languages/language.ts';
import { file, request } from '../support.ts';
import { awkwardGrader } from './awkward.ts';
import { needs } from './needs.ts';
import { outcomeOf } from './outcome.ts';

const TYPESCRIPT = `export function tell() {
  console.log('é 日本');
  const order = ['ı', 'i'].sort((one, other) => one.localeCompare(other)).join('');
  const numbers = [[1234.5].toLocaleString(), new Intl.NumberFormat().format(1234.5)];
  return ['i'.toLocaleUpperCase(), ...numbers, order, new Date(0).toTimeString()].join(' ');
}`;

const JAVA = `class Solution {
  static String tell() {
    System.out.println("é 日本");
    int bytes = "é".getBytes().length;
    return String.format("%s %,.1f %d %s%n", "i".toUpperCase(), 1234.5, bytes, new java.util.Date(0));
  }
}`;

const GO = `package main

import ("fmt"; "time")

func Tell() string {
	fmt.Println("é 日本")
	return time.Unix(0, 0).Format("15:04 MST")
}

func main() { Run(Tell) }`;

const PYTHON = `import time
def tell():
    print("é 日本")
    return time.strftime("%A %H", time.localtime(0))`;

describe('on any machine', function () {
  this.timeout(300_000);
  const grader = awkwardGrader({ reuse: true, warm: false, throughThread: true });
  after(() => grader.dispose());

  for (const [language, code, expected] of [
    [undefined, TYPESCRIPT, 'I 1,234.5 1,234.5 iı 00:00:00 GMT+0000 (Coordinated Universal Time)'],
    [java, JAVA, 'I 1,234.5 2 Thu Jan 01 00:00:00 UTC 1970\n'],
    [go, GO, '00:00 UTC'],
    [python, PYTHON, 'Thursday 00'],
  ] as const)
    describe(`a solution in ${language?.title ?? 'TypeScript'}`, () => {
      if (language) before(needs(language));
      it('formats and prints in the same way', async () => {
        const cases = `only: (t) => t.expect.fail(JSON.stringify(t.learner.call('tell'))),`;
        const own = language && { language, sources: [file(language.entry, code)], exports: ['tell'] };
        const printed = [];
        const onEvent = (event) => event.kind === 'output' && printed.push(event.text);
        const verdict = await grader.grade(request(code, cases, own), { onEvent });
        assert.deepEqual([verdict.cases[0].message, printed], [JSON.stringify(expected), ['é 日本']]);
      });
    });

  describe('Python', () => {
    before(needs(python));

    it('forgets the variables of a module in a crash, even if its folder was added by its real path', async () => {
      const entry = `import pathlib, sys
sys.path.append(str(pathlib.Path(__file__).resolve().parent / "lib"))
import counter
def count():
    counter.calls += 1
    return counter.calls`;
      const cases = `only: (t) => { t.learner.call('count'); t.crash(); t.expect.fail(String(t.learner.call('count'))); },`;
      const sources = [file('solution.py', entry), file('lib/counter.py', 'calls = 0')];
      const verdict = await grader.grade(request('', cases, { language: python, sources }));
      assert.equal(verdict.cases[0].message, '1');
    });

    it("isn't graded if the system doesn't start it", async () => {
      const language = { ...python, run: ['blocked-program'] };
      const verdict = await grader.grade(
        request('', 'only: (t) => {},', { language, sources: [file('solution.py', '')] }),
      );
      assert.match(outcomeOf(verdict), /^ungraded: Python doesn't work on this machine.*There is no "blocked-program"/);
    });
  });
});
