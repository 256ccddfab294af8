/** Searches for a run in which two values are chosen, and finds the broken promise behind it. */
import type { Fault, Grading, NotedMoment, SimulatedMessage, SimulationView } from 'dsim/grading';
import type { Proposal } from './transcript.ts';

const ACCEPTORS = [0, 1, 2];
const PATIENCE = 4_000;
const PROPOSERS = [3, 4, 5];
const VALUES = ['x', 'y', 'z'];
const NAMES = [...ACCEPTORS.map((node) => `acceptor ${node}`), ...PROPOSERS.map((node) => `proposer ${node}`)];

type Moment = Required<Pick<NotedMoment, 'node' | 'at' | 'step'>>;

/** A request as it arrives at an acceptor, or an answer as it leaves. */
interface Exchange {
  readonly moment: Moment & Pick<NotedMoment, 'effect' | 'message' | 'method'>;
  readonly kind: 'prepare' | 'promise' | 'accept' | 'accepted';
  readonly ballot: number;
  /** The ballot of the proposal that a promise reports; 0 for none. */
  readonly reported: number;
}

export function searchForTwoValues(t: Grading, crashes: number): void {
  const exchanges: Exchange[] = [];
  const choices = new Map<string, Moment>();
  const watch = ({ now: at, step, events, inspect }: SimulationView): void => {
    for (const { node, message } of events) {
      if (message && ACCEPTORS.includes(node)) exchanges.push(exchangeOf({ node, at, step }, message));
      const value = PROPOSERS.includes(node) ? chosenIn(inspect(node)) : undefined;
      if (value !== undefined && !choices.has(value)) choices.set(value, { node, at, step });
    }
  };
  try {
    t.search({
      nodes: NAMES.length,
      names: NAMES,
      process: 'PaxosNode',
      commands: PROPOSERS.map((node, index) => ({ node, command: VALUES[index]! })),
      bounds: { timers: 0, crashes, crashable: ACCEPTORS, restarts: true },
      invariants: {
        'one value': ({ nodes }) => {
          const chosen = new Set(PROPOSERS.flatMap((node) => chosenIn(nodes[node]?.shown) ?? []));
          t.expect.ok(chosen.size <= 1, 'Two values are chosen.', {
            expected: 'one value',
            actual: [...chosen].join(' and '),
          });
        },
      },
      walk: { choices: 20_000 },
      watch,
    });
  } catch (failure) {
    if (choices.size > 1) explain(t, exchanges, choices);
    throw failure;
  }
}

/** On a healthy network, each proposer that was asked to propose has to learn the chosen value. */
export function expectChoice(t: Grading): void {
  const faults = PROPOSERS.map((node, index): Fault => ({
    at: 1 + index,
    kind: 'command',
    node,
    command: VALUES[index]!,
  }));
  const asked = new Set<number>();
  const known = new Map<number, string | null>();
  /** The latest request of each kind that has reached an acceptor. */
  const requests = new Map<Exchange['kind'], Exchange>();
  t.simulate({
    nodes: NAMES.length,
    names: NAMES,
    process: 'PaxosNode',
    faults,
    until: PATIENCE,
    check: ({ now: at, step, events, inspect }) => {
      for (const { kind, node, message } of events) {
        if (kind === 'command') asked.add(node);
        if (asked.has(node)) known.set(node, chosenIn(inspect(node)) ?? null);
        if (!message || !ACCEPTORS.includes(node) || message.from === node) continue;
        const request = exchangeOf({ node, at, step }, message);
        requests.set(request.kind, request);
      }
    },
  });
  const [node] = [...known].find(([, value]) => value === null) ?? [];
  if (node === undefined) return;
  for (const { moment, kind, ballot } of requests.values())
    t.note(`Acceptor ${moment.node} is asked to ${kind} ballot ${ballot}.`, {
      ...moment,
      remark: `the last ${kind} request`,
    });
  t.note(`Proposer ${node} still knows no chosen value.`, {
    node,
    at: PATIENCE,
    remark: 'nothing learned',
    role: 'failure',
  });
  t.expect.fail('A proposer never learns what is chosen. The network is healthy, and four seconds have passed.', {
    actual: [...known].map(([each, value]) => `${NAMES[each]} knows ${value ?? 'nothing'}`).join(', '),
  });
}

function explain(t: Grading, exchanges: readonly Exchange[], choices: ReadonlyMap<string, Moment>): void {
  const breach = findBreach(exchanges);
  for (const [index, [value, moment]] of [...choices].entries()) {
    if (breach && index === 0) continue;
    const predicate = `learns that ${value} is chosen`;
    const finding =
      index === 0 ? ({ remark: 'one value' } as const) : ({ remark: 'a second value', role: 'failure' } as const);
    t.note(`Proposer ${moment.node} ${predicate}.`, { ...moment, effect: 'state', value: predicate, ...finding });
  }
  if (!breach) return;
  const [promise, acceptance] = breach;
  const { node } = promise.moment;
  const note = ({ moment }: Exchange, predicate: string, remark: string): void =>
    t.note(`Acceptor ${node} ${predicate}.`, { ...moment, remark, role: 'cause' });
  const [first, second] = exchanges.filter(
    ({ moment, kind, ballot }) =>
      moment.node === node &&
      ((kind === 'prepare' && ballot === promise.ballot) || (kind === 'accept' && ballot === acceptance.ballot)),
  );
  if (first && second && breach.every(({ moment }) => moment.step >= second.moment.step))
    note(second, `is asked to ${second.kind} ballot ${second.ballot}`, `while ${first.kind}() waits`);
  const isLate = promise.moment.step < acceptance.moment.step;
  note(
    promise,
    `promises ballot ${promise.ballot}`,
    isLate ? `rules out ballot ${acceptance.ballot}` : `omits ballot ${acceptance.ballot}`,
  );
  note(acceptance, `accepts ballot ${acceptance.ballot}`, isLate ? 'breaks the promise' : 'has to be reported');
  const message = isLate
    ? `Acceptor ${node} breaks its promise to ballot ${promise.ballot}. It accepts ballot ${acceptance.ballot}, which that promise didn't report.`
    : `Acceptor ${node} doesn't report what it has accepted. Its promise to ballot ${promise.ballot} omits ballot ${acceptance.ballot}.`;
  t.expect.fail(`${message} Two values are chosen.`);
}

/** A promise has to report each lower proposal that its acceptor ever accepts, or a later one. */
function findBreach(exchanges: readonly Exchange[]): readonly [promise: Exchange, acceptance: Exchange] | undefined {
  for (const promise of exchanges.filter(({ kind }) => kind === 'promise')) {
    const acceptance = exchanges.find(
      ({ moment, kind, ballot }) =>
        kind === 'accepted' &&
        moment.node === promise.moment.node &&
        ballot < promise.ballot &&
        ballot > promise.reported,
    );
    if (acceptance) return [promise, acceptance];
  }
  return undefined;
}

function exchangeOf(moment: Moment, { id, from, content }: SimulatedMessage): Exchange {
  const {
    kind: name,
    ballot,
    proposal,
    accepted,
  } = content as Pick<Exchange, 'kind' | 'ballot'> & {
    readonly proposal?: Proposal | null;
    readonly accepted?: Proposal | null;
  };
  // In Python and Java, a message is named after its class.
  const kind = name.toLowerCase() as Exchange['kind'];
  const method = kind === 'prepare' || kind === 'promise' ? 'Acceptor.prepare' : 'Acceptor.accept';
  return {
    moment: { ...moment, effect: from === moment.node ? 'send' : 'input', message: id, method },
    kind,
    ballot: proposal?.ballot ?? ballot,
    reported: accepted?.ballot ?? 0,
  };
}

function chosenIn(shown: unknown): string | undefined {
  return (shown as { readonly chosen?: string | null } | undefined)?.chosen ?? undefined;
}
