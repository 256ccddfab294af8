/** Spells out what a new leader does with the slots that it finds, and why a chosen slot may have to wait. */
import type { Reasoning } from '../../../shared/contract/views/network.ts';
import { listed } from '../../../shared/util/text.ts';
import type { MultiPaxosMessage, MultiPaxosNote, Slot } from '../../../engine/protocols/multi-paxos/messages.ts';
import { MultiPaxosServer } from '../../../engine/protocols/multi-paxos/server.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { actorAt, notesOfStep } from '../kit/notes.ts';
import { check, remark } from '../kit/views/network.ts';
import { takeoverOf } from './takeover.ts';

type Moment = PicturedMoment<MultiPaxosMessage>;

export function multiPaxosReasoning(moment: Moment): Reasoning | undefined {
  const { nameOf, simulator } = moment;
  const actor = actorAt(moment);
  const { 'took-over': takeover, chosen: choice } = notesOfStep<MultiPaxosNote>(moment);
  if (takeover) return takeoverOf(takeover, moment);
  if (choice && actor?.life instanceof MultiPaxosServer) {
    const { executed } = actor.life.replica.state;
    return {
      title: `Slot ${choice.slot} is chosen`,
      lines: [
        remark(`${listed(choice.acceptors.map(nameOf), 'and')} accepted it`, 'good'),
        check(executed >= choice.slot, 'Every slot before it is chosen', `Slot ${executed + 1} is still open`),
        remark(executed >= choice.slot ? 'The leader executes it' : 'It waits: commands run in order', 'active'),
      ],
    };
  }
  const leader = simulator.nodes.find(({ life }) => life instanceof MultiPaxosServer && life.state.role === 'leader');
  return (
    leader && {
      title: `${nameOf(leader.id)} leads`,
      lines: [remark('Phase 1 ran once, for all slots', 'good'), remark('Each command needs only phase 2', 'active')],
    }
  );
}

/** The slots that the step has accepted, found chosen, or taken over from the promises. */
export function slotsOfStep(moment: Moment): (server: NodeId, slot: Slot) => boolean {
  const { 'took-over': takeover, chosen: choice, accepted: acceptance } = notesOfStep<MultiPaxosNote>(moment);
  if (takeover) return (server, slot) => takeover.promises.includes(server) && takeover.adopted.includes(slot);
  if (choice) return (server, slot) => choice.acceptors.includes(server) && slot === choice.slot;
  return (server, slot) => server === actorAt(moment)?.id && slot === acceptance?.slot;
}
