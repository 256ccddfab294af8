/** Two-phase commit in the network view. */
import type { NetworkView } from '../../../shared/contract/views/network.ts';
import type { TwoPhaseMessage } from '../../../engine/protocols/two-phase-commit/messages.ts';
import { inquiriesOf, outcomeOf, standingOf, subjectOf } from '../atomic-commitment/cluster.ts';
import { coordinatedCluster } from '../atomic-commitment/coordinated-cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { twoPhaseParameters } from './parameters.ts';
import { TWO_PHASE_WORDS } from './words.ts';

export function twoPhaseCluster(moment: PicturedMoment<TwoPhaseMessage>): NetworkView {
  const { nodes } = moment.simulator;
  const { coordinators } = twoPhaseParameters(moment.values);
  return coordinatedCluster(moment, {
    words: TWO_PHASE_WORDS,
    coordinators,
    isBlocked({ id }, transaction) {
      const isKnown = nodes.slice(coordinators).some((peer) => outcomeOf(standingOf(peer, transaction)) !== null);
      const isOrphaned = nodes[subjectOf(moment, transaction)!.coordinator]!.status === 'crashed';
      const isAsking = moment.simulator
        .messagesInFlight()
        .some(({ from, message }) => from === id && message.type === 'inquiry');
      // A participant is only waiting until it has asked for the decision in vain.
      return inquiriesOf(moment, [id], transaction) > (isOrphaned && !isKnown && !isAsking ? 0 : 1);
    },
  });
}
