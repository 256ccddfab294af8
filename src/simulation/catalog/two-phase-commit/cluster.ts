/** Two-phase commit in the network view. */
import type { NetworkView } from '../../../shared/contract/views/network.ts';
import type { TwoPhaseMessage } from '../../../engine/protocols/two-phase-commit/messages.ts';
import { recovery } from '../atomic-commitment/blocking.ts';
import {
  decisionCell,
  doubtOf,
  heardBy,
  inquiriesOf,
  outcomeOf,
  standingOf,
  subjectOf,
} from '../atomic-commitment/cluster.ts';
import { coordinatedCluster } from '../atomic-commitment/coordinated-cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { remark } from '../kit/views/network.ts';
import { twoPhaseFlaw, twoPhaseParameters } from './parameters.ts';
import { TWO_PHASE_WORDS } from './words.ts';

export function twoPhaseCluster(moment: PicturedMoment<TwoPhaseMessage>): NetworkView {
  const { nodes } = moment.simulator;
  const { coordinators, cooperative } = twoPhaseParameters(moment.values);
  // A flawed coordinator may answer otherwise than its log says.
  const presumesAbort = twoPhaseFlaw(moment.values) === undefined;
  return coordinatedCluster(moment, {
    words: TWO_PHASE_WORDS,
    coordinators,
    presumesAbort,
    fieldsOf(node, subject) {
      const standing = standingOf(node, subject?.transaction);
      const cell = decisionCell(standing) ?? (standing.hasPrepared ? { ...remark('voted yes'), hue: 1 } : null);
      return [{ label: subject?.transaction ?? 'state', cell, blank: subject ? 'not voted' : 'idle' }];
    },
    recoveryOf(subject) {
      const { coordinator, transaction } = subject;
      const isAwaited = nodes.some((node) => doubtOf(node) === transaction);
      const isBack = nodes[coordinator]!.status === 'up' && !heardBy(moment, subject);
      return presumesAbort && isBack && isAwaited ? recovery(subject, moment) : undefined;
    },
    isBlocked({ id }, transaction) {
      const isKnown = nodes.slice(coordinators).some((peer) => outcomeOf(standingOf(peer, transaction)) !== null);
      const subject = subjectOf(moment, transaction)!;
      const isOrphaned = nodes[subject.coordinator]!.status === 'crashed';
      const isBack = !isOrphaned && !heardBy(moment, subject);
      const participants = nodes.slice(coordinators).map((node) => node.id);
      // Before their timeout they are only waiting, and so is one that may yet hear from a peer in the first round.
      const isAskingPeers =
        cooperative &&
        inquiriesOf(moment, participants, transaction) <= participants.length &&
        moment.simulator.messagesInFlight().some(({ message }) => message.type === 'inquiry');
      const hasTimedOut = inquiriesOf(moment, participants, transaction) > 0 && !isAskingPeers;
      if (isBack) return hasTimedOut;
      return (isOrphaned && !isKnown && hasTimedOut) || inquiriesOf(moment, [id], transaction) > 1;
    },
  });
}
