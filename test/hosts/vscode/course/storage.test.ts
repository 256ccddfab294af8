import assert from 'node:assert/strict';
import { createStorage } from '../../../../src/hosts/vscode/course/storage.browser.ts';

function state() {
  const texts = new Map<string, string>();
  return {
    get: (key: string): unknown => JSON.parse(texts.get(key) ?? 'null'),
    update: async (key: string, value: unknown) => void texts.set(key, JSON.stringify(value)),
  };
}

describe("the user's data in a browser", () => {
  it('is there for the next window, in the order of writing, each kind apart', async () => {
    const places = { globalState: state(), workspaceState: state() };
    const open = () => createStorage(undefined, places);
    const first = open();
    for (const key of ['a', 'b', '__proto__', 'c']) await first.answers.update(key, `${key} once`);
    await first.answers.update('a', 'a again');
    await first.answers.update('c', undefined);
    await first.predictions.update('b', 'a prediction');
    const { answers, predictions, runs } = open();
    assert.deepEqual(
      [answers, predictions, runs].map((kept) => kept.keys().map((key) => kept.get(key))),
      [['b once', '__proto__ once', 'a again'], ['a prediction'], []],
    );
  });
});
