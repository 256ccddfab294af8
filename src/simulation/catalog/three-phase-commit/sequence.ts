/** Draws the three phases, and how survivors decide without their coordinator. */
import type { SequenceView } from '../../../shared/contract/views/sequence.ts';
import type { ThreePhaseMessage, ThreePhaseNote } from '../../../engine/protocols/three-phase-commit/messages.ts';
import { decisionCaptions, IN_DOUBT } from '../atomic-commitment/decision-captions.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { buildSequenceView } from '../kit/views/sequence.ts';
import { threePhaseParameters } from './parameters.ts';

export function drawThreePhaseSequence(moment: PicturedMoment<ThreePhaseMessage>): SequenceView {
  const { coordinators } = threePhaseParameters(moment.values);
  return buildSequenceView<ThreePhaseMessage, ThreePhaseNote>(moment, {
    messages: {
      prepare: () => 'prepare',
      vote: ({ yes }) => (yes ? 'yes' : 'no'),
      precommit: () => 'precommit',
      acknowledgement: () => ({ text: 'ack', isMinor: true }),
      decision: ({ decision }) => decision,
      'state-request': () => 'your state?',
      inquiry: () => ({ text: 'outcome?', isMinor: true }),
      state: ({ state }) => state,
    },
    notes: {
      voted: ({ yes }) => (yes ? IN_DOUBT : undefined),
      // A thick lifeline holds locks, and a coordinator has none.
      precommitted: (_, { node }) => ({
        text: 'precommitted',
        tone: 'active',
        state: node < coordinators ? 'up' : 'waiting',
      }),
      terminating: () => ({ text: 'takes over', tone: 'active', state: 'waiting' }),
      decided: decisionCaptions(moment),
    },
  });
}
