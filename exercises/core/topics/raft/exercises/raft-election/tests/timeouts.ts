/** Granting a vote restarts the election timeout, so that the candidate has the time to win. */
import type { Grading } from 'dsim/grading';
import type { Ballot } from './ballot.ts';
import { becomes, failWith, sends, timesOut } from './clues.ts';
import type { Check } from './servers.ts';

/**
 * An election that begins between these times after a vote, in milliseconds, is too early. The margins are for the
 * syncs: a server may restart its timeout before the one of its vote, or after it.
 */
const TOO_EARLY = { from: 5, to: 140 };

export function waitsAfterVoting(t: Grading, ballot: Ballot | undefined): Check {
  return (_up, _now, history) => {
    const turn = history.turns.at(-1);
    if (!ballot || !turn?.before || turn.after?.role !== 'candidate' || turn.after.term === turn.before.term) return;
    const votes = history.turnsOf(turn.node).flatMap(({ sent }) => sent.filter((each) => ballot(each) !== undefined));
    const vote = votes.at(-1);
    if (!vote || turn.now - vote.now < TOO_EARLY.from || turn.now - vote.now > TOO_EARLY.to) return;
    const waited = Math.round(turn.now - vote.now);
    failWith(
      t,
      `Server ${turn.node} starts an election only ${waited} ms after it voted for server ${vote.message.to}.`,
      {
        hint: 'Restart the election timeout whenever you grant a vote. Otherwise, the voter disrupts the election that it has just supported.',
        clues: [
          sends(vote, 'has to restart the timeout'),
          timesOut(turn, 'less than 150 ms after the vote', 'cause'),
          becomes(turn, 'too early', 'failure'),
        ],
      },
    );
  };
}
