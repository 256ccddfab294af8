/** Shows what each acceptor has promised and accepted, and how far each proposer is from a majority. */
import type { Cell, InsetView } from '../../../shared/contract/insets.ts';
import { majority } from '../../../engine/protocols/paxos/ballots.ts';
import { rolesByName } from '../../../engine/protocols/paxos/ensemble.ts';
import type { PaxosMessage, PaxosNote } from '../../../engine/protocols/paxos/messages.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { inWords } from '../kit/format.ts';
import { cell, grid, repeated, rowOf, strips } from '../kit/insets.ts';
import { notesUntil } from '../kit/notes.ts';
import { choicesIn } from './choices.ts';
import { stateOf, type NodeState } from './node-state.ts';
import { formatProposal } from './view.ts';

const NONE = cell('–', 'open', 'none');

const ofBallot = (ballot: number, text = `ballot ${ballot}`): Cell => ({ ...cell(text), hue: ballot });

export function insetsOfPaxos(moment: PicturedMoment<PaxosMessage>): InsetView[] {
  const { nodes } = moment.simulator;
  const acceptors = nodes.filter(({ name }) => rolesByName(name).roles.includes('acceptor'));
  const proposers = nodes.filter(({ name }) => rolesByName(name).roles.includes('proposer'));
  const quorum = majority(acceptors.length);
  const chosen = choicesIn(notesUntil<PaxosNote>(moment), quorum).map(formatProposal);
  return [
    grid(
      'Acceptors',
      ['promised', 'accepted'],
      acceptors.map((node) => rowOf(node, cellsOfAcceptor(stateOf(node)))),
      chosen.length > 0 ? `Chosen: ${inWords(chosen, 'and')}.` : `Nothing is chosen until ${quorum} accept one ballot.`,
    ),
    strips(
      'Proposers',
      proposers.map((node) => rowOf(node, cellsOfProposer(stateOf(node), quorum))),
    ),
  ];
}

function cellsOfAcceptor({ acceptor }: NodeState): Cell[] {
  if (typeof acceptor !== 'object') return repeated(2, cell('damaged', 'bad'));
  const { promised, accepted } = acceptor;
  return [
    promised === 0 ? NONE : ofBallot(promised),
    accepted ? ofBallot(accepted.ballot, formatProposal(accepted)) : NONE,
  ];
}

function cellsOfProposer({ proposer, used }: NodeState, quorum: number): Cell[] {
  const wish = typeof used === 'object' ? [cell(`wants ${used.value}`, 'open')] : [];
  switch (proposer?.phase) {
    case 'preparing':
      return [
        ...wish,
        ofBallot(proposer.ballot, `ballot ${proposer.ballot}: ${proposer.promises.length} of ${quorum} promises`),
      ];
    case 'accepting':
      return [...wish, ofBallot(proposer.ballot, `proposes ${formatProposal(proposer)}`)];
    case 'refused':
      return [...wish, cell(`✗ outbid by ballot ${proposer.promised}`, 'bad')];
    case 'done':
      return [...wish, cell(`✓ ${proposer.value} is chosen`, 'good')];
    default:
      return wish;
  }
}
