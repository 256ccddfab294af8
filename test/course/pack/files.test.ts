import assert from 'node:assert/strict';
import { decode, decodeExactly } from '../../../src/course/pack/files.ts';

/** These tests read "Zürich" in the encodings in which programs save it. */
describe('reading text', () => {
  it('understands UTF-8 and both orders of UTF-16, with a mark and without', () => {
    for (const text of ['Zürich', '\ufeffZürich'])
      for (const bytes of [Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()])
        assert.equal(decodeExactly(bytes), 'Zürich');
  });

  it('refuses an old Windows encoding if every letter counts', () => {
    const bytes = Buffer.from('Zürich', 'latin1');
    assert.throws(() => decodeExactly(bytes), {
      message: "It isn't saved in UTF-8. Save it with the encoding UTF-8, and try again.",
    });
    assert.equal(decode(bytes), 'Z\ufffdrich');
  });
});
