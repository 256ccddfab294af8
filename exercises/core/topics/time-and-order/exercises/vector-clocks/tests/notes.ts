/** A note that several replicas hold: people edit it anywhere, and replicas tell each other what they have. */
import type { Grading, SimulatedNode } from 'dsim/grading';
import type { Version } from './clocks.ts';
import { NAMES, namesOfLives } from './network.ts';
import { Process } from './process.ts';

export interface Edit {
  readonly text: string;
  /** The texts that this edit's author saw, and all that those had replaced. */
  readonly replaces: ReadonlySet<string>;
}

/** A call of reconcile(). */
interface Keeping {
  readonly node: number;
  readonly at: number;
  readonly given: readonly string[];
  readonly kept: readonly string[];
}

export interface Notes {
  readonly edits: readonly Edit[];
  /** What each replica has in the end. */
  readonly copies: readonly (readonly Version[])[];
  readonly keepings: readonly Keeping[];
}

/** Edits stop early enough for replicas to tell each other everything once the network is fine. */
const LAST_EDIT = 600;
const HEALED = 700;
const UNTIL = 1500;

export function runNotes(t: Grading, replicas: number): Notes {
  const edits: Edit[] = [];
  const keepings: Keeping[] = [];
  // The copies count as being on disk, so they survive a crash.
  const copies = Array.from({ length: replicas }, (): readonly Version[] => []);
  const nameOf = namesOfLives();
  t.simulate<readonly Version[]>({
    nodes: replicas,
    names: NAMES,
    network: { latency: [1, 60], duplication: 0.2 },
    faults: t.faults({ level: 'rough', nodes: replicas, until: HEALED }),
    until: UNTIL,
    process: (node) => createReplica(t, node, nameOf(node.id), edits, copies, keepings),
  });
  return { edits, copies, keepings };
}

function createReplica(
  t: Grading,
  node: SimulatedNode<readonly Version[]>,
  name: string,
  edits: Edit[],
  copies: (readonly Version[])[],
  keepings: Keeping[],
) {
  const { id, size, random, learner } = node;
  const clock = new Process(t, name, node);
  const begin = (): void => {
    for (const version of copies[id]!) clock.receive(version.clock);
    node.setTimer(random.between(30, 150), 'edit');
    node.setTimer(random.between(30, 80), 'gossip');
  };
  const keep = (more: readonly Version[]): void => {
    const given = [...copies[id]!, ...more];
    const left = learner.call<Version[]>('reconcile', given);
    keepings.push({ node: id, at: node.now, given: textsOf(given), kept: textsOf(left) });
    const invented = left.find(({ text }) => edits.every((each) => each.text !== text));
    // A version that is kept twice would double with each message.
    if (invented || left.length > edits.length) {
      noteCall(t, keepings.at(-1)!);
      if (invented) t.expect.fail('reconcile() returned a version that it wasn’t given.', { actual: invented });
      t.expect.fail(
        `reconcile() returned ${left.length} versions, although there were only ${edits.length} edits. It has to return each sibling once.`,
      );
    }
    copies[id] = left;
  };
  const edit = (): void => {
    if (node.now > LAST_EDIT) return;
    const seen = copies[id]!.map(({ text }) => edits.find((each) => each.text === text)!);
    const text = `edit ${edits.length + 1} by ${name}`;
    edits.push({ text, replaces: new Set(seen.flatMap((each) => [each.text, ...each.replaces])) });
    keep([{ text, clock: clock.tick() }]);
    node.setTimer(random.between(50, 200), 'edit');
  };
  const gossip = (): void => {
    node.send((id + 1 + random.integer(size - 1)) % size, copies[id]!);
    node.setTimer(random.between(30, 80), 'gossip');
  };
  return {
    onStart: begin,
    onRestart: begin,
    onTimer: (tag: string) => (tag === 'edit' ? edit() : gossip()),
    onMessage(_from: number, versions: readonly Version[]) {
      for (const version of versions) clock.receive(version.clock);
      keep(versions);
    },
  };
}

/** Notes where a replica dropped the missing version, or kept the stale one. */
export function noteKeeping(
  t: Grading,
  keepings: readonly Keeping[],
  replica: number,
  missing: string | undefined,
  stale: string | undefined,
): void {
  const isWrong = ({ given, kept }: Keeping): boolean =>
    missing === undefined ? kept.includes(stale!) : given.includes(missing) && !kept.includes(missing);
  const wrong = keepings.findLast((each) => each.node === replica && isWrong(each)) ?? keepings.findLast(isWrong);
  if (wrong) noteCall(t, wrong);
}

function noteCall(t: Grading, { node, at, given, kept }: Keeping): void {
  const value = kept.join(', ');
  t.note(`${NAMES[node]} calls reconcile() with ${given.join(', ')}. It keeps ${value}.`, {
    node,
    at,
    value,
    method: 'reconcile',
  });
}

function textsOf(versions: readonly Version[]): string[] {
  return versions.map(({ text }) => text);
}
