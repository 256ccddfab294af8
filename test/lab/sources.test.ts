import assert from 'node:assert/strict';
import { Sources } from '../../src/lab/job/sources.ts';
import { compile } from '../../src/lab/compile.ts';
import { resolveImport } from '../../src/lab/realm/program.ts';

const TEXT = `import { push } from './queue';
// class Clock is described here
export abstract class Clock<T> {
  private time = 0;
  static async tick<T>(x: T): Promise<void> {}
  get now(): number { return this.time; }
  receive = (x: T): void => { push(x); };
}
export async function* compare(a: number) {}
export const order = (a: number) => a;
`;

const QUEUE = { path: 'queue.ts', text: 'export const push = (x: unknown) => x;' };

async function sourcesOf(text: string): Promise<Sources> {
  const files = [{ path: 'index.ts', text }, QUEUE];
  const compiled = await compile(files, 'index.ts');
  assert.equal(compiled.kind, 'compiled');
  return new Sources(files, compiled.kind === 'compiled' ? compiled.modules : [], 'index.ts');
}

describe('places in the learner’s files', () => {
  it('are found for a key of the store that one line writes', async () => {
    const sources = await sourcesOf(
      `store.set('vote', 1);\nstore.get('term');\nstore.set("term", 2);\nstore.set('log', 1);\nstore.set('log', 2);`,
    );
    assert.deepEqual(
      ['vote', 'term', 'log', 'ter', 'none'].map((key) => sources.writeOf(key)),
      ['index.ts:1', 'index.ts:3', undefined, undefined, undefined],
    );
  });

  it('are found for exports and methods', async () => {
    const sources = await sourcesOf(TEXT);
    const at = (name: string) => Object.values(sources.declarationOf(name)).join(':').replace('index.ts:', '');
    const members = ['Clock.tick', 'Clock.now', 'Clock.receive', 'Clock.absent'];
    assert.deepEqual(members.map(at), ['5:16', '6:7', '7:3', '3:23']);
    assert.deepEqual(['Clock', 'compare', 'order'].map(at), ['3:23', '9:24', '10:14']);
    assert.deepEqual(['push', 'absent'].map(at), ['queue.ts:1:14', '1:1']);
  });

  it('keep their line, and find their column again by the text there', async () => {
    const sources = await sourcesOf(TEXT);
    assert.equal(TEXT.split('\n')[6]?.indexOf('push(x)'), 30);
    const compiled = await compile([{ path: 'index.ts', text: TEXT }, QUEUE], 'index.ts');
    const line = compiled.kind === 'compiled' ? (compiled.modules[0]?.code.split('\n')[6] ?? '') : '';
    const call = { file: 'index.ts', line: 7, column: line.indexOf('call') + 1 };
    assert.deepEqual(sources.refine(call), { ...call, column: 31 });
    const elsewhere = { file: 'other.ts', line: 1, column: 9 };
    assert.deepEqual(sources.refine({ ...elsewhere }), elsewhere);
  });

  it('are at the nearest equal word, or else at the word before, or else at the start of the code', () => {
    const column = (text: string, code: string, at: number) =>
      new Sources([{ path: 'a', text }], [{ path: 'a', code }], 'a').refine({ file: 'a', line: 1, column: at }).column;
    assert.deepEqual([column('x + x', '  x', 3), column('x + x', '   x', 4), column('xx', ' x', 2)], [1, 5, 2]);
    assert.deepEqual([column('a.b', ' a.b', 4), column('1+a', 'a.b', 3), column('call(f)', 'f.call', 3)], [3, 3, 6]);
    assert.deepEqual([column('  y', 'x', 1), column('a  b', 'a  b', 2)], [3, 2]);
  });

  it('of imports are resolved only inside the exercise', () => {
    const modules = new Map(['index.ts', 'lib/a.ts', 'lib/index.ts', 'lib/b.js'].map((path) => [path, path]));
    const resolve = (from: string, specifier: string) => resolveImport(from, specifier, modules);
    for (const specifier of ['./lib/a', './lib/a.js']) assert.equal(resolve('index.ts', specifier), 'lib/a.ts');
    assert.equal(resolve('index.ts', './lib'), 'lib/index.ts');
    assert.equal(resolve('lib/a.ts', '../lib/b'), 'lib/b.js');
    assert.equal(resolve('lib/a.ts', '../../index.ts'), 'index.ts');
    for (const specifier of ['lib/a', 'fs', 'node:fs', '/etc/passwd', './absent', 'file:///x'])
      assert.equal(resolve('index.ts', specifier), undefined);
  });
});
