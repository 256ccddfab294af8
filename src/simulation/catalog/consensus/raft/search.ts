/** The small system that the panel searches for violations. */
import { flawedServer } from './model/flaws.ts';
import type { RaftMessage } from './model/messages.ts';
import { raftProblem } from './model/search.ts';
import { count, readerOf } from '../../kit/common-parameters.ts';
import type { SearchDefinition } from '../../kit/definition.ts';
import { raftFlaw, raftParameters } from './parameters.ts';

const BOUNDS = [
  count('servers', 'Servers', 'How many servers the cluster has. Each additional one makes the search much larger.', {
    initial: 3,
    range: [2, 5],
  }),
  count(
    'commands',
    'Commands',
    'How many clients send a command, one each. It may reach any server at any time, or never.',
    { initial: 1, range: [0, 3] },
  ),
  count('maximalTerm', 'Terms', 'The highest term to search. It stops at states with a later one.', {
    initial: 2,
    range: [1, 6],
  }),
  count('maximalLength', 'Entries in a log', 'The longest log to search. It stops at states with a longer one.', {
    initial: 3,
    range: [0, 8],
  }),
  count('crashes', 'Crashes', 'At most this many in one run. A crashed server may come back.', {
    initial: 1,
    range: [0, 4],
  }),
] as const;

export const RAFT_SEARCH: SearchDefinition<RaftMessage> = {
  bounds: BOUNDS,
  problem: (values, bounds) => {
    const bound = readerOf(BOUNDS, bounds);
    const { preVote, batch, snapshotThreshold, snapshotChunk } = raftParameters(values);
    return raftProblem(
      {
        servers: bound('servers'),
        commands: bound('commands'),
        maximalTerm: bound('maximalTerm'),
        maximalLength: bound('maximalLength'),
        crashes: bound('crashes'),
      },
      flawedServer(raftFlaw(values)),
      { preVote, batch, snapshotThreshold, snapshotChunk },
    );
  },
};
