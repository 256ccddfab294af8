import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';

const freeze = import.meta.resolve('../../../../src/course/grader/child/freeze.ts');

/** What code prints in a process of its own, after the freeze. */
function afterFreeze(code: string, ...flags: string[]): string {
  const script = `import { freezeIntrinsics } from '${freeze}'; freezeIntrinsics(); ${code}`;
  return execFileSync(process.execPath, [...flags, '--input-type=module', '-e', script], { encoding: 'utf8' });
}

describe('freezing the built-ins', () => {
  it('leaves none to change, including those without a name', () => {
    const code = `
      const prototypeOf = Object.getPrototypeOf;
      const generator = prototypeOf(async function* () {}).prototype;
      const all = { Object, Error, JSON, Promise, setTimeout, push: [].push, array: Array.prototype, generator,
        iterator: prototypeOf([].values()), async: prototypeOf(async () => {}), typed: prototypeOf(Uint8Array) };
      const changed = Object.keys(all).filter((name) => !Object.isFrozen(all[name]));
      try { Array.prototype.push = null; changed.push('a method'); } catch {}
      console.log(changed);`;
    assert.equal(afterFreeze(code), '[]\n');
  });

  it('lets an object have a property of its own with an inherited name', () => {
    const code = `
      const error = Object.assign(new TypeError(), { name: 'Timeout' });
      const counts = Object.assign({}, { constructor: 1, toString: 2 });
      console.log(error.name, new TypeError().name, JSON.stringify(counts));`;
    assert.equal(afterFreeze(code), 'Timeout TypeError {"constructor":1,"toString":2}\n');
  });

  it('keeps the fast paths for arrays, maps, sets and promises', () => {
    assert.doesNotMatch(
      afterFreeze('', '--trace-protector-invalidation'),
      /cell (Array|Map|Set|Promise)\w+LookupChain/,
    );
  });
});
