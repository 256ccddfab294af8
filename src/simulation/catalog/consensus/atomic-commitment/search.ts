/** Bounds that the searches of all commit protocols have. */
import { choice, count } from '../../kit/common-parameters.ts';

const LOOKS_FOR = 'The search looks for a transaction that is decided both ways, or committed without every vote.';

export function crashesBound(initial: number, node = 'node') {
  return count('crashes', 'Crashes', `At most this many in one run, at any ${node}.`, { initial, range: [0, 3] });
}

/**
 * Whether nodes restart after a crash, which also determines what the search looks for.
 * @param majorities what to expect without restarts from a protocol that needs a majority. Others may never block.
 */
export function restartsBound(initial: 0 | 1, majorities?: string) {
  const [stayDown, comeBack] =
    majorities === undefined
      ? [
          'The survivors must reach a decision on their own: no live node may be left in doubt with nothing to do (nonblocking).',
          `Waiting for a restart is not a violation. ${LOOKS_FOR}`,
        ]
      : [majorities, `Any message may be late, lost or duplicated. ${LOOKS_FOR}`];
  return choice(
    'restarts',
    'After a crash',
    'Whether crashed nodes restart.',
    [
      ['they stay down', stayDown],
      ['they may come back', comeBack],
    ],
    { initial },
  );
}
