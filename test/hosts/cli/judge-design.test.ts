// @tag slow
import { examples } from '#harness/expected.ts';
import { runDsim } from './support.ts';

// The first line of an example has the arguments, and the rest is the file.
examples(new URL('./judge-design.txt', import.meta.url), async (input) => {
  const [line, ...drawing] = input.split('\n');
  const { exitCode, printed, complaints } = await runDsim(line.split(' ').slice(1), {
    readFile: () => drawing.join('\n'),
  });
  return `${printed}${complaints}\nexit code ${exitCode}`;
});
