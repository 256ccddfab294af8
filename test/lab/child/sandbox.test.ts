/** Grades a small program from this process, as the child does. */
import assert from 'node:assert/strict';
import { describeDifference } from '../../../src/lab/child/repeatable.ts';
import { openSandbox } from '../../../src/lab/child/sandbox.ts';
import { runJob } from '../../../src/lab/job/run.ts';
import { go, python, type Language } from '../../../src/lab/languages/language.ts';
import { prepare } from '../../../src/lab/prepare.ts';
import type { Location } from '../../../src/lab/verdict.ts';
import { file, request } from '../support.ts';

const at = (place?: Location): string => (place ? ` @${place.file}:${place.line}:${place.column}` : '');

/** @param answer JavaScript for the answer to call number `n` of `handOff`. The program ends if it is null */
async function told(answer: string, load = '{ value: ["handOff"] }', language: Language = python): Promise<string> {
  const script = `let n = 0; require('readline').createInterface(process.stdin).on('line', (line) => {
    const answer = JSON.parse(line).do === 'load' ? ${load} : (n++, ${answer});
    answer ? console.log(JSON.stringify(answer)) : process.exit(); });`;
  const asked = request('', "one: (t) => t.expect.equal(t.learner.call('handOff'), 'right', 'It is not undefined.')");
  const prepared = await prepare(asked, { onSlowMachine: '' });
  assert.ok('job' in prepared);
  const program = { file: process.execPath, args: ['-e', script], folder: import.meta.dirname, env: {} };
  const sources = [file('a', '\ndef hand_off():\n  pass\nfunc HandOff() {}')];
  const job = { ...prepared.job, language, program, sources, entry: 'a', exports: ['handOff'] };
  const lines: string[] = [];
  const open = () => openSandbox(job, (pid, port) => assert.deepEqual([pid > 0, port], [true, undefined]));
  const outcome = await runJob(job, open, (event) => {
    if (event.kind !== 'case-ended') return;
    const { state, message, location, stack = [] } = event.result;
    lines.push(`${state}: ${message}${at(location)}${stack.map((frame) => `, ${frame.name}${at(frame)}`).join('')}`);
  });
  return 'message' in outcome ? `${outcome.kind}: ${outcome.message}${at(outcome.location)}` : lines.join();
}

describe('a program in a process of its own', () => {
  const HERE = 'require("path").resolve("a")';
  const error = (name: string, frames = '') =>
    `{ error: { name: '${name}', message: 'No module named x', frames: [${frames}] } }`;
  const differs = (where: string, place: string) =>
    `not-repeatable: Your code behaves differently from run to run, although time, chance and messages are the same. The first difference is where ${where}. The usual reasons: ${python.surprises}. @a:${place}`;
  const PROGRAMS: Record<string, [Parameters<typeof told>, string]> = {
    'passes with a long answer': [['{ value: "right", padding: "→".repeat(99_000) }'], 'passed: '],
    'fails in its own words': [['{ value: 1 }'], 'failed: It is not None. @a:2:5'],
    'throws with a stack': [
      [error('E', `['save', ${HERE}, 3], ['hand_off', ${HERE}, 2]`)],
      'failed: E: No module named x @a:3:3, save @a:3:3, hand_off @a:2:1',
    ],
    'returns other values each time': [['{ value: n }'], differs('hand_off returns', '2:5')],
    'differs only after it fails': [
      [`{ did: [['print', n > 3 && n, [['save', ${HERE}, 3]]]] }`],
      differs('save prints', '3:3'),
    ],
    'ends while its runs are compared': [['null'], 'crashed: Your program ended while hand_off was running. @a:2:5'],
    'ends in a case': [['n < 3 && {}'], 'crashed: Your program ended while hand_off was running. @a:2:5'],
    'ends at its start': [['{}', 'null'], 'crashed: Your program ended before any case ran.'],
    'lacks an export': [['{}', '{ value: [] }'], 'missing-export: a has to define hand_off. @a:2:5'],
    'hides an export': [['{}', '{ value: [] }', go], 'missing-export: main has to pass HandOff to Run. @a:4:6'],
    'imports a package': [
      ['{}', error('ImportError')],
      'compile-error: No module named x. The tests run without installed packages: use the standard library and your own files. @a:1:1',
    ],
  };
  for (const [title, [program, expected]] of Object.entries(PROGRAMS))
    it(title, async () => assert.equal(await told(...program), expected));

  it('is told the first effect that differs, with both values', () => {
    const first = (one: string, other: string): string => {
      const answers = [`{"did":[${one}],"value":[1]}`, `{"did":[${other}],"value":"b"}`] as const;
      const { message, expected, actual, place } = describeDifference({ event: '{}', answers }, '', 'f');
      return `${/where (.*?)\./.exec(message)![1]}: ${expected}, ${actual}${at(place)}`;
    };
    assert.equal(first('["sync",1]', '["sync",1]'), 'f returns: [1], b');
    assert.equal(first('["set","k","x",[["g","a",2]]]', '["set","k","y"]'), 'g writes to the disk: x, y @a:2:1');
    assert.equal(
      first('["sync",1],["send",1,[1,"a","b"]]', '["sync",1],["send",1,[1,2,3]]'),
      'f sends a message: [1,"a","b"], [1,2,3]',
    );
    for (const kind of ['timer', 'alarm']) assert.equal(first(`["${kind}",1,2]`, ''), 'f sets a timer: 2, undefined');
  });
});
