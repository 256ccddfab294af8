import assert from 'node:assert/strict';

/**
 * Declares a test for each title of a table. The lines that are indented below a title are its examples, each as
 * `input → outcome`. A long one may go on in lines that are indented further.
 * @param outcomeOf what it throws is an outcome, too, and begins with the name of the error's class
 */
export function examples(table: string, outcomeOf: (input: string) => string): void {
  const margin = /^\n*( *)/.exec(table)![1]!;
  const joined = table.replaceAll(new RegExp(`\\n${margin} {4,}`, 'g'), ' ').trim();
  for (const block of joined.split(new RegExp(`\\n+${margin}(?=\\S)`))) {
    const [title, ...expected] = block.split('\n').map((line) => line.trim());
    it(title!, () => {
      assert.ok(expected.length > 0, 'This title has no examples.');
      const inputs = expected.map((line) => line.split(' → ')[0]!);
      const actual = inputs.map((input) => `${input} → ${attempt(() => outcomeOf(input))}`);
      assert.deepEqual(actual, expected);
    });
  }
}

function attempt(work: () => string): string {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof Error) || error instanceof assert.AssertionError) throw error;
    return `${error.constructor.name}: ${error.message}`;
  }
}
