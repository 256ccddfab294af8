import assert from 'node:assert/strict';
import { testFiles } from '#scripts/test/files.ts';
import { parseTag, tagOf } from '#scripts/test/tags.ts';

describe("a test file's tag", () => {
  const parse = (...lines) => parseTag('a.test.ts', lines.join('\n'));

  it('is in its first line', () => {
    assert.equal(parse('// @tag slow', 'it();'), 'slow');
    assert.equal(parse('// @tag second-half\r', 'it();'), 'second-half');
    assert.equal(parse("it('has no @tag slow');"), undefined);
  });

  for (const line of ['// @tag fast', '// @tag', '// @tags slow', '// @tag slow second-half', '/** @tag slow */'])
    it(`is unknown in "${line}"`, () =>
      assert.throws(() => parse(line), /a\.test\.ts has the unknown tag .* Write "\/\/ @tag slow" or/));

  it('is an error further down, and so is a second one', () => {
    assert.throws(() => parse('it();', '// @tag slow'), /below its first line/);
    assert.throws(() => parse('// @tag slow', '// @tag second-half'), /below its first line/);
  });

  it('is valid in every test', () =>
    assert.deepEqual(new Set(testFiles('test/**/*.test.ts').map(tagOf)), new Set([undefined, 'slow', 'second-half'])));
});
