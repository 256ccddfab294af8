import assert from 'node:assert/strict';
import { mock } from 'node:test';

/** Loads the module anew, as a page on that system does. */
async function on(system, use) {
  const agent = mock.getter(navigator, 'userAgent', () => `Mozilla/5.0 (${system})`);
  try {
    return use(await import(`../../../../webviews/kit/accessibility/modifier.ts?${system}`));
  } finally {
    agent.mock.restore();
  }
}

describe('the key of a shortcut', () => {
  for (const [layout, event, expected] of [
    ['Russian', { key: 'я', code: 'KeyZ' }, 'z'],
    ['Greek', { key: 'Ε', code: 'KeyE', shiftKey: true }, 'E'],
    ['Thai', { key: '\u0e31', code: 'KeyY' }, 'y'],
    ['German', { key: 'z', code: 'KeyY' }, 'z'],
    ['Turkish', { key: 'ğ', code: 'KeyE' }, 'ğ'],
    ['Dvorak', { key: ';', code: 'KeyZ' }, ';'],
    ['Russian', { key: 'ж', code: 'Semicolon' }, 'ж'],
  ] as const)
    it(`is ${expected} for ${event.code} on a ${layout} keyboard`, async () =>
      assert.equal(await on('Windows', ({ shortcutKey }) => shortcutKey(event)), expected));
});

describe('modifier keys', () => {
  it('are named as on the keyboard', async () => {
    const names = ({ MODIFIER, ALT }) => [MODIFIER, ALT];
    assert.deepEqual(await on('Macintosh', names), ['Cmd', 'Option']);
    assert.deepEqual(await on('Windows', names), ['Ctrl', 'Alt']);
  });

  for (const [system, keys, expected] of [
    ['Windows', 'ctrl alt [', false],
    ['Windows', 'shift 0', false],
    ['Windows', 'alt [', true],
    ['Windows', 'ctrl [', true],
    ['Windows', 'ctrl alt n', true],
    ['Windows', 'ctrl alt 0', true],
    ['Windows', 'ctrl alt ArrowLeft', true],
    ['Macintosh', 'alt [', false],
    ['Macintosh', 'alt shift ]', false],
    ['Macintosh', 'meta alt [', true],
    ['Macintosh', 'ctrl alt [', true],
    ['Macintosh', 'alt ArrowLeft', true],
  ] as const)
    it(`${expected ? 'make a chord' : 'only type a character'} with ${keys} on ${system}`, async () => {
      const [key, ...held] = keys.split(' ').toReversed();
      const press = {
        key,
        altKey: false,
        ctrlKey: false,
        ...Object.fromEntries(held.map((name) => [`${name}Key`, true])),
      };
      assert.equal(await on(system, ({ isChord }) => isChord(press)), expected);
    });
});
