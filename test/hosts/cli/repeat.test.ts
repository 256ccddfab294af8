// @tag slow
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { repeat } from '#hosts/cli/repeat.ts';
import { exerciseOf } from '../../transcripts/kit/exercise.ts';
import { inTerminal } from '../../transcripts/kit/terminal.ts';
import { linesOf } from '#harness/expected.ts';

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
      /Errored: It <counts>\s+Your program sent a line that isn't JSON: Hello\.[^]*exit code 1$/,
    );
  });

  it('says so if the exercise takes long to load', async () => {
    const said: string[] = [];
    mock.timers.enable({ apis: ['setTimeout'] });
    const repeating = repeat(['lost', 'a', 'b'], { complain: said.push.bind(said), builtInPack: 'none' });
    mock.timers.tick(10_000);
    mock.timers.reset();
    await assert.rejects(repeating, /There is no exercise "lost"/);
    assert.match(said.join(), /^Loading the exercise lost is taking/);
  });
});
