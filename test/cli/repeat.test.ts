import assert from 'node:assert/strict';
import { exerciseOf } from '../transcripts/kit/exercise.ts';
import { inTerminal } from '../transcripts/kit/terminal.ts';
import { linesOf } from '../transcripts/kit/transcript.ts';

describe('dsim repeat', () => {
  it('runs programs in a learner’s own language', async () => {
    const run = [process.execPath, '{solution}/solution.mjs'];
    const language = { title: 'JavaScript', entry: 'solution.mjs', extension: '.mjs', run };
    const files = {
      ...exerciseOf('counter', ['Counter'], { counts: { code: "void t.learner.create('Counter')" } }),
      'own/solution.mjs': 'console.log("Hello");\n',
      'own/dsim.json': JSON.stringify(language),
    };
    const printed = await linesOf(
      inTerminal((terminal) => {
        terminal.disk.write(files);
        return terminal.runs('repeat counter own counts');
      }),
    );
    assert.match(
      printed.join('\n'),
      /Failed: It <counts>\s+Your program sent a line that isn't JSON: Hello\.[^]*exit code 1$/,
    );
  });
});
