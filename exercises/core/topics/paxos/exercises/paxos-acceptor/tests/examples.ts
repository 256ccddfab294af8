/** One example for each decision of an acceptor. Each adds one difficulty to those before it. */
import type { Example, Request } from './script.ts';

const prepare = (ballot: number): Request => ['prepare', ballot];
const accept = (ballot: number, value: string): Request => ['accept', { ballot, value }];

const AS_NUMBERS = 'Are ballots compared as numbers, or as text?';
const IMPLIED = 'Accepting a proposal is a promise, too. Does accept() raise the promised ballot?';
const ONLY_HIGHER =
  'Only a promise to a higher ballot forbids a proposal. Does accept() insist on a prepare() for this very ballot?';

export const PROMISES: readonly Example[] = [
  {
    steps: [prepare(20)],
    hint: 'A new acceptor has promised nothing and accepted nothing. Check its initial state, and the direction of the comparison.',
  },
  {
    steps: [prepare(20), prepare(10)],
    hint: 'Does prepare() remember the ballot that it promises, and compare each request with that ballot?',
  },
  {
    steps: [prepare(20), prepare(21)],
    hint: 'Any higher ballot gets a promise, and a promise isn’t an accepted proposal.',
  },
  {
    steps: [prepare(20), prepare(40), prepare(39)],
    hint: 'Does every promise raise the promised ballot to that of the request?',
  },
  {
    steps: [prepare(30), prepare(10), prepare(20)],
    hint: 'Did the refused prepare() lower the promised ballot? A refusal changes nothing.',
  },
  { steps: [prepare(9), prepare(10)], hint: AS_NUMBERS },
];

export const ACCEPTANCES: readonly Example[] = [
  {
    steps: [prepare(20), accept(19, 'x')],
    hint: 'Does accept() compare the ballot with the highest promised one, even when nothing has been accepted yet?',
  },
  {
    steps: [prepare(20), accept(20, 'x')],
    hint: 'Check the comparison in accept() for equal ballots. A promise forbids only lower ones.',
  },
  { steps: [prepare(20), accept(30, 'x')], hint: ONLY_HIGHER },
  { steps: [accept(30, 'x')], hint: ONLY_HIGHER },
  { steps: [accept(30, 'x'), accept(20, 'y')], hint: IMPLIED },
  { steps: [prepare(10), accept(30, 'x'), prepare(20)], hint: IMPLIED },
  {
    steps: [accept(10, 'x'), accept(20, 'y')],
    hint: 'An accepted value isn’t final. Does accept() refuse because it already holds another one?',
  },
  {
    steps: [accept(10, 'x'), accept(10, 'x')],
    hint: 'Messages can arrive twice. Does accept() demand a ballot above the one that it has accepted?',
  },
  {
    steps: [prepare(30), accept(10, 'x'), accept(20, 'y')],
    hint: 'Did the refused accept() lower the promised ballot? A refusal changes nothing.',
  },
  { steps: [prepare(9), accept(10, 'x')], hint: AS_NUMBERS },
];

export const REPORTS: readonly Example[] = [
  {
    steps: [accept(10, 'x'), prepare(20)],
    hint: 'Does accept() record the proposal, and does prepare() return it unchanged, with the ballot in which it was accepted?',
  },
  {
    steps: [prepare(10), accept(10, 'x'), prepare(20)],
    hint: 'Does accept() record the proposal when its ballot equals the promised one?',
  },
  {
    steps: [accept(10, 'x'), prepare(20), prepare(30)],
    hint: 'The first promise reported it correctly. Does prepare() clear the accepted proposal, or mix up its ballot with the promised one?',
  },
  {
    steps: [accept(10, 'x'), accept(20, 'y'), prepare(30)],
    hint: 'Does accept() replace the earlier proposal, both its ballot and its value?',
  },
  {
    steps: [accept(10, 'x'), accept(20, 'x'), prepare(30)],
    hint: 'Does accept() skip the update when the value is the same? The ballot has to advance, too.',
  },
  {
    steps: [prepare(20), accept(10, 'x'), prepare(30)],
    hint: 'Does accept() record the proposal before it checks the ballot? A refusal changes nothing.',
  },
  {
    steps: [accept(20, 'y'), accept(10, 'x'), prepare(30)],
    hint: 'Did the refused accept() change the accepted proposal?',
  },
  {
    steps: [accept(10, 'x'), prepare(20), prepare(20)],
    hint: 'A repeated prepare() that says yes has to report the accepted proposal, too.',
  },
  {
    steps: [prepare(20), accept(20, 'x'), prepare(20)],
    hint: 'A repeated prepare() that says yes has to report what is accepted by now, even in its own ballot.',
  },
  {
    steps: [accept(10, 'x'), prepare(30), accept(20, 'y')],
    hint: 'Once a proposal is accepted, does prepare() still record its promise, and does accept() still compare with the promised ballot?',
  },
  {
    steps: [accept(10, 'x'), prepare(30), accept(10, 'x')],
    hint: 'Does accept() have a shortcut for a proposal or value that it already holds? Check the promise first.',
  },
  {
    steps: [accept(10, ''), prepare(20)],
    hint: 'Is an empty string taken for no value? It is a value like any other.',
  },
];

/** Examples with a restart. For most of them, the store shows what went wrong. */
export const RESTARTS: readonly Example[] = [
  { steps: [prepare(20), 'restart', accept(10, 'x')] },
  { steps: [prepare(20), prepare(40), 'restart', prepare(30)] },
  {
    steps: [prepare(20), 'restart', accept(20, 'x')],
    hint: 'Does the constructor restore the promised ballot exactly as it was?',
  },
  {
    steps: [prepare(20), 'restart', prepare(30)],
    hint: 'What does the constructor restore when nothing was accepted?',
  },
  { steps: [accept(20, 'x'), 'restart', prepare(30)] },
  {
    steps: [prepare(20), accept(20, 'x'), 'restart', prepare(30)],
    hint: 'Here, the accepted ballot equals the promised one.',
  },
  {
    steps: [accept(30, 'x'), 'restart', accept(20, 'y')],
    hint: 'Accepting raises the promised ballot, and that has to be saved, too.',
  },
  {
    steps: [prepare(10), accept(30, 'x'), 'restart', prepare(20)],
    hint: 'Accepting raises the promised ballot, and that has to be saved, too.',
  },
  { steps: [accept(10, 'x'), accept(20, 'y'), 'restart', prepare(30)] },
  {
    steps: [accept(10, 'x'), accept(20, 'x'), 'restart', prepare(30)],
    hint: 'Here, only the ballot of the proposal changes.',
  },
  {
    steps: [accept(10, 'x'), prepare(30), 'restart', accept(20, 'y')],
    hint: 'Here, the promised ballot is above the accepted one.',
  },
  {
    steps: [accept(10, 'x'), prepare(20), 'restart', prepare(30)],
    hint: 'The accepted proposal and its own ballot have to be saved and restored apart from the promise.',
  },
  {
    steps: [prepare(30), prepare(10), accept(10, 'x'), 'restart', prepare(20)],
    hint: 'A refused request must not change the store.',
  },
  {
    steps: [prepare(30), accept(10, 'x'), 'restart', prepare(40)],
    hint: 'Did the refused accept() write its proposal to the store?',
  },
  { steps: [accept(10, 'x'), 'restart', prepare(20), 'restart', prepare(30)] },
  {
    steps: [accept(10, ''), 'restart', prepare(20)],
    hint: 'Other values survive. Is an empty string taken for no value?',
  },
  {
    steps: [accept(10, 'a:b, c|d;e'), 'restart', prepare(20)],
    hint: 'Other values survive. Is this one split at a separator?',
  },
];
