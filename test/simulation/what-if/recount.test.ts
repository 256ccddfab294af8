import assert from 'node:assert/strict';
import { examples } from '#harness/expected.ts';
import { composeScene } from '#simulation/what-if/compose.ts';
import { runAndRecountWhatIf } from '#simulation/what-if/recount.ts';

function recount(system: string, steps: string) {
  const scene = composeScene('What if', system, steps, 'From here.');
  return runAndRecountWhatIf(scene, scene.seeds.first);
}

examples(new URL('./recount.txt', import.meta.url), (input) => {
  const [system, ...steps] = input.split('\n');
  const { lines, stoppedBy, end, violated, stored } = recount(system, steps.join('\n'));
  const result = JSON.stringify({ stoppedBy, end, violated, opensAt: stored.session.cursor });
  return [...lines, result];
});

describe("a what-if's account", () => {
  it('tells only the first waits and captions of a long loop', () => {
    const { lines } = recount('paxos', 'repeat 50 times { wait 1ms  wait until a1 is up within 1ms  say "Up." }');
    const count = (mark: string): number => lines.filter((line) => line.includes(mark)).length;
    assert.deepEqual([count('REACHED'), count('YOUR CAPTION')], [40, 39]);
  });
});
