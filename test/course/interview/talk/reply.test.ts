import assert from 'node:assert/strict';
import { explainUnread } from '#course/interview/replies.ts';
import { nameOfAction, readReply } from '#course/interview/talk/reply.ts';

const END = '{"do": "end"}';
const read = (text: string) => {
  const { words, action } = readReply(text);
  return [words, action];
};
const prefixesOf = (text: string) => Array.from({ length: text.length + 1 }, (_, length) => text.slice(0, length));

describe('a command', () => {
  const forms = {
    'on a line of its own': `Thanks.\n${END}`,
    'in a fence that ends the reply': `Thanks.\n\`\`\`json\n${END}\n\`\`\`\n`,
    'in a fence on one line': `Thanks. \`\`\`${END}\`\`\``,
    'with a brace too many': `Thanks.\n${END}}`,
    'before the words': `${END}\nThanks.`,
    'with a bare key': 'Thanks.\n{do: "end"}',
    'in a fence of tildes': `Thanks.\n~~~\n${END}\n~~~`,
    'in a fence that is never closed': `Thanks.\n\`\`\`json\n${END}\n\``,
    'after a stray backtick': `Thanks. \`${END}`,
    'before a stray period': `Thanks.\n${END}.`,
  };
  for (const [name, text] of Object.entries(forms))
    it(`is read ${name}`, () => assert.deepEqual(read(text), ['Thanks.', { do: 'end' }]));

  it('never shows while it arrives, wherever its "do" stands', () => {
    for (const command of [END, `\`\`\`json\n${END}\n\`\`\``, '{"title": "A `seat`", "run": {"a": 1}, "do": "race"}'])
      for (const arrived of prefixesOf(command)) assert.equal(readReply(`So.\n${arrived}`, true).words, 'So.', arrived);
  });

  it('is refused if it is cut off, or comes with another', () => {
    for (const cut of ['{"d', '{"do": "race", "tables": [{name: "seat"}', `${END} {"do": "ra`])
      assert.deepEqual(read(`So. ${cut}`), ['So.', explainUnread({ isCut: true })]);
    assert.deepEqual(read(`So. ${END} ${END}`), ['So.', 'Send one action at a time.']);
  });

  it('parts the words around it into paragraphs, and leaves them their own braces and backticks', () => {
    assert.deepEqual(read(`} Before. ${END} } After. \``), ['} Before.\n\nAfter. `', { do: 'end' }]);
    assert.equal(readReply('Use `', true).words, 'Use');
  });

  it("has a name only if it's the one action, and can be read", () =>
    assert.deepEqual(
      [END, 'Words.', '{"do": "mark"}', `${END} ${END}`, '{"do": "en'].map((text) => nameOfAction(readReply(text))),
      ['end', undefined, undefined, undefined, undefined],
    ));

  it('counts in a fence only if nothing but commands follow, and the fence has nothing else', () => {
    const fenced = (text: string): string => `\`\`\`\n${text}\n\`\`\``;
    const [judge, mixed] = ['{"do": "judge"}', fenced(`${END}\n{"seat": 1}`)];
    assert.deepEqual(read(`So.\n${fenced(END)}\n${judge}\n${fenced(judge)}`), ['So.', { do: 'end' }]);
    assert.deepEqual(read(`${fenced(END)}\n${judge}\nSo.`), [`${fenced(END)}\n\nSo.`, undefined]);
    assert.deepEqual(read(mixed), [mixed, undefined]);
  });

  it('can stand beside those that only record an opinion', () =>
    assert.deepEqual(readReply('Yes.\n{"do": "judge"}\n```\n{"do": "show"}\n{"do": "concede"}\n```'), {
      words: 'Yes.',
      action: { do: 'show' },
      remarks: [{ do: 'judge' }, { do: 'concede' }],
    }));
});

describe('other JSON and code', () => {
  for (const words of [
    'POST /links takes {url: https://example.com/a} and returns a code.',
    'It takes {"url": https://example.com/a} and returns a code.',
    'A shard has {keys: [0, 10)} and its replica.',
    'The row is {size: 12"} after that.',
    'Both [{id: 1}, {id: 2}] get the seat.',
    'Store {"key": "k1", "outcome": "unknown"} first.',
    'The worker gets `{"do": "charge"}` from the queue.',
    'The worker gets this:\n```json\n{"do": "charge"}\n```\nIt may get it twice.',
    'Like this:\n```ts\nqueue.send({ do: "charge" });\n```',
    'The body:\n```json\n{"seat": 1}\n```',
  ])
    it(`stay in the words: ${words.replaceAll('\n', ' ')}`, () => {
      assert.deepEqual(read(words), [words, undefined]);
      assert.deepEqual(read(`${words}\n${END}`), [words, { do: 'end' }]);
      assert.equal(readReply(words, true).words, words);
    });

  it('stay in the words of a reply that ends inside them', () => {
    for (const words of ['Return it:\n```ts\nreturn { holder: id, until: now +', 'Send {"seat": 1, "price":'])
      assert.deepEqual(read(words), [words, undefined]);
  });
});
