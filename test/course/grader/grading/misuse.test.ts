import assert from 'node:assert/strict';
import { gradeInProcess } from '../in-process.ts';
import { request } from '../support.ts';

const CODE = 'export class A { use(f) { f(); } onMessage() {} }';

describe('a test that misuses its API', () => {
  for (const [title, misuse, remedy] of [
    ['calls learner code from a callback', "a.call('use', t.callback(() => {\na.call('use'); }))", /t\.simulate/],
    ['creates an object in a callback', "a.call('use', t.callback(() => {\nt.learner.create('A'); }))", /t\.simulate/],
    ['passes a function deep in a value', "\na.call('use', [[[[{ f() {} }]]]])", /t\.callback/],
    ['simulates with too few classes', "\nt.simulate({ nodes: 2, process: ['A'], until: 1 })", /for each node/],
    ['searches with too few classes', "\nt.search({ nodes: 2, process: ['A'] })", /for each node/],
    [
      'lists a behavior without its function',
      "\nt.simulate({ nodes: 2, process: ['A', {}], until: 1 })",
      /a name such as/,
    ],
    ['lists a class of its own', "\nt.simulate({ nodes: 2, process: ['A', class {}], until: 1 })", /a name such as/],
    ['returns the names of classes', "\nt.simulate({ nodes: 2, process: () => 'A', until: 1 })", /list the names/],
    ['simulates without a process', '\nt.simulate({ nodes: 2, until: 1 })', /a name such as/],
    [
      'lists a function that returns nothing',
      "\nt.simulate({ nodes: 2, process: ['A', () => {}], until: 1 })",
      /an object/,
    ],
    [
      'scripts all nodes with an async function',
      '\nt.simulate({ nodes: 2, process: async () => ({}), until: 1 })',
      /an object/,
    ],
    ['searches with a scripted node', "\nt.search({ nodes: 2, process: [() => ({}), 'A'] })", /t\.simulate/],
  ])
    it(`is told the line and the way out if it ${title}`, async () => {
      const { cases } = await gradeInProcess(
        request(CODE, `one: (t) => { const a = t.learner.create('A'); ${misuse} }`),
      );
      assert.deepEqual(cases[0].misuse.location, { file: 'tests/index.ts', line: 3, column: 1 });
      assert.match(cases[0].misuse.remedy, remedy);
      assert.equal(cases[0].isUngraded, true);
    });
});
