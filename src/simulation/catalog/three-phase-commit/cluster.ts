/** Three-phase commit in the network view. */
import type { NetworkView } from '../../../shared/contract/views/network.ts';
import type { ThreePhaseMessage } from '../../../engine/protocols/three-phase-commit/messages.ts';
import { coordinatedCluster } from '../atomic-commitment/coordinated-cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { threePhaseParameters } from './parameters.ts';
import { missedPrecommits, precommitAt, successorOf, terminationOf } from './termination.ts';
import { THREE_PHASE_WORDS } from './words.ts';

export function threePhaseCluster(moment: PicturedMoment<ThreePhaseMessage>): NetworkView {
  return coordinatedCluster(moment, {
    words: THREE_PHASE_WORDS,
    coordinators: threePhaseParameters(moment.values).coordinators,
    precommitAt: (node, subject) => precommitAt(node, subject, moment),
    successorOf: (subject) => successorOf(subject, moment),
    recoveryOf: (subject) => terminationOf(subject, moment),
    fieldsOf: (node, subject) => [{ label: 'precommit', cell: subject ? precommitAt(node, subject, moment) : null }],
    recalledOf: (subject) => missedPrecommits(subject, moment),
    // The survivors decide without their coordinator.
    isBlocked: () => false,
  });
}
