import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { java } from '#course/grader/languages/language.ts';
import { needs } from '../../../course/grader/languages/needs.ts';
import { childScript } from '../../../course/grader/support.ts';
import { Disk } from '../../../transcripts/kit/disk.ts';
import { runDsim } from '../support.ts';

describe('a submission in Java', () => {
  before(needs(java));

  it('may have a public class in a file of that name, beside others', async () => {
    const solution = readFileSync(inProject('samples/languages/java/solution/Solution.java'), 'utf8');
    const [declaration, name] = /^(?:final )?class (\w+)/m.exec(solution)!;
    const disk = new Disk();
    disk.write({
      [`pat/${name}.java`]: solution.replace(declaration, 'public $&'),
      'pat/Other.java': 'class Other {}',
    });
    const context = { scripts: { grading: childScript }, builtInPack: inProject('samples/pack') };
    const { printed } = await runDsim(
      ['grade', 'durable-counter', disk.folder, '--language', 'java', '--time-limit-factor', '20'],
      context,
    );
    disk.remove();
    assert.match(printed, /1 of 1 submissions pass/);
  });

  it('gets the bonus step with --bonus, which says what it has tried, and doesn’t exist in TypeScript', async () => {
    const read = (file: string): string =>
      readFileSync(inProject(`exercises/core/topics/circuit-breaker/exercises/circuit-breaker/${file}`), 'utf8');
    const solution = read('languages/java/solution/Solution.java');
    const disk = new Disk();
    disk.write({
      'ann/Solution.java': solution,
      'bob/Solution.java': solution.replaceAll('synchronized ', ''),
      'eve/index.ts': read('solution/index.ts'),
    });
    const command = ['grade', 'circuit-breaker', disk.folder, '--bonus', '--time-limit-factor', '20'];
    const context = { scripts: { grading: childScript } };
    const { printed, exitCode } = await runDsim(command, context);
    const scored = await runDsim([...command, '--csv', 'grades.csv'], context);
    disk.remove();
    assert.match(printed, /ann +4\/4.*\n +concurrent-probes: No race found in \d+ runs/);
    assert.match(printed, /bob +0\/4 +concurrent-probes: The breaker let 2 of 2/);
    assert.match(printed, /eve +0\/4 +The bonus step exists only in Java and Go/);
    assert.match(printed, /1 of 3 submissions pass\.$/);
    assert.deepEqual([exitCode, scored.exitCode], [1, 2]);
  });
});
