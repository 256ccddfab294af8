import assert from 'node:assert/strict';
import { composeScene } from '#simulation/what-if/compose.ts';
import { runAndRecountWhatIf } from '#simulation/what-if/recount.ts';

describe('the messages that cut links lose in a what-if', () => {
  it('are told for the first 16 links and types', () => {
    const steps =
      'partition n1 from n2 from n3 from n4 from n5 from the rest  wait 700ms  wait until n1 is up within 1ms';
    const scene = composeScene('What if', 'raft', steps, 'From here.');
    const links = runAndRecountWhatIf(scene, 1).lines.flatMap(
      (line) => /Cut off: .* \[(\w+ from \w+ to \w+):/u.exec(line)?.[1] ?? [],
    );
    assert.deepEqual([links.length, new Set(links).size], [16, 16]);
  });
});
