/**
 * Replaces a world by a representative of all worlds that are equal up to swapping interchangeable nodes. It sorts the
 * nodes by a description that names none of them. If two descriptions are equal, both orders may remain, which costs
 * extra worlds but no correctness.
 */
import type { NodeId } from '../../sim/process.ts';
import { canonical } from './canonical.ts';
import type { Locals } from './locals.ts';
import type { Messages } from './messages.ts';
import type { Symmetry } from './model.ts';
import type { Networks } from './networks.ts';
import { IntegerList, ListTable, PairTable, VectorTable } from './tables.ts';

type Rename = (node: NodeId) => NodeId;

/** These placeholders stand for the node being described, and for the other interchangeable ones. */
const ME = -1;
const OTHER = -2;

export class Symmetries<Message> {
  private readonly symmetry: Symmetry<Message>;
  private readonly size: number;
  private readonly locals: Locals<Message>;
  private readonly messages: Messages<Message>;
  private readonly networks: Networks;
  private readonly members: ReadonlySet<NodeId>;
  private readonly texts = new Map<string, number>();
  /** Networks as lists of the numbers of their messages' texts. */
  private readonly networkTexts = new ListTable();
  /** These tables map a state, message or network, and the node being described, to the number of its text. */
  private readonly textOfLocal = new PairTable();
  private readonly textOfMessage = new PairTable();
  private readonly textOfNetwork = new PairTable();
  /** Orders of the interchangeable nodes, as indexes in `symmetry.nodes`. */
  private readonly orders: VectorTable;
  /** Where each node of the world goes, indexed by the number of an order. */
  private readonly targets: Int32Array[] = [];
  /** These tables map a state, message or network, and an order of the nodes, to the number of the renamed result. */
  private readonly localUnder = new PairTable();
  private readonly messageUnder = new PairTable();
  private readonly networkUnder = new PairTable();
  // These buffers are reused, because the nodes are sorted at every step of a search.
  private readonly keys: readonly Int32Array[];
  private readonly sorted: Int32Array;
  private readonly before: Int32Array;
  private readonly list = new IntegerList();

  constructor(
    symmetry: Symmetry<Message>,
    size: number,
    locals: Locals<Message>,
    messages: Messages<Message>,
    networks: Networks,
  ) {
    this.symmetry = symmetry;
    this.size = size;
    this.locals = locals;
    this.messages = messages;
    this.networks = networks;
    this.members = new Set(symmetry.nodes);
    this.orders = new VectorTable(symmetry.nodes.length);
    this.keys = symmetry.nodes.map(() => new Int32Array(size + 1));
    this.sorted = new Int32Array(symmetry.nodes.length);
    this.before = new Int32Array(size);
  }

  /**
   * Replaces a world by its representative.
   * @param world begins with the states of the nodes and the network; it is changed in place
   */
  standFor(world: Int32Array): void {
    const { keys, sorted } = this;
    for (let index = 0; index < sorted.length; index++) {
      this.describe(world, this.symmetry.nodes[index]!, keys[index]!);
      let sortedIndex = index;
      for (; sortedIndex > 0 && isLess(keys[index]!, keys[sorted[sortedIndex - 1]!]!); sortedIndex--)
        sorted[sortedIndex] = sorted[sortedIndex - 1]!;
      sorted[sortedIndex] = index;
    }
    // Runs even if the nodes are in order already, because sets stored as lists may not be sorted.
    this.reorder(world, sorted);
  }

  /** Whether some order of the nodes turns one world into the other. That can still be the case after `standFor`. */
  areAlike(world: Int32Array, other: Int32Array): boolean {
    return listPermutations([...this.sorted.keys()]).some((order) => {
      const renamed = world.slice();
      this.reorder(renamed, Int32Array.from(order));
      return renamed.every((value, index) => value === other[index]);
    });
  }

  private reorder(world: Int32Array, sorted: Int32Array): void {
    const order = this.orders.add(sorted);
    const targets = (this.targets[order] ??= this.computeTargets(sorted));
    const rename: Rename = (node) => targets[node] ?? node;
    const { before } = this;
    for (let node = 0; node < this.size; node++) before[node] = world[node]!;
    for (let node = 0; node < this.size; node++) {
      world[targets[node]!] = lookUp(this.localUnder, before[node]!, order, () =>
        this.locals.renamed(before[node]!, targets[node]!, this.stateRenamer(rename)),
      );
    }
    const network = world[this.size]!;
    world[this.size] = lookUp(this.networkUnder, network, order, () =>
      this.networks.number(this.renamedMembers(network, rename, order)),
    );
  }

  private computeTargets(sorted: Int32Array): Int32Array {
    const { nodes } = this.symmetry;
    const targets = Int32Array.from({ length: this.size }, (_, node) => node);
    sorted.forEach((index, sortedIndex) => (targets[nodes[index]!] = nodes[sortedIndex]!));
    return targets;
  }

  /**
   * Describes a node: its own state, those of the other kinds of nodes, the network, and the states of its equals in
   * ascending order.
   */
  private describe(world: Int32Array, node: NodeId, key: Int32Array): void {
    let length = 0;
    let likes = key.length;
    key[length++] = this.localText(world[node]!, node);
    for (let other = 0; other < this.size; other++) {
      if (other === node) continue;
      const text = this.localText(world[other]!, node);
      if (!this.members.has(other)) {
        key[length++] = text;
        continue;
      }
      let sortedIndex = --likes;
      for (; sortedIndex + 1 < key.length && key[sortedIndex + 1]! < text; sortedIndex++)
        key[sortedIndex] = key[sortedIndex + 1]!;
      key[sortedIndex] = text;
    }
    key[length] = this.networkText(world[this.size]!, node);
  }

  private localText(local: number, node: NodeId): number {
    return lookUp(this.textOfLocal, local, node, () =>
      this.numberOf(this.locals.textOf(local, this.stateRenamer(this.anonymous(node)))),
    );
  }

  private networkText(network: number, node: NodeId): number {
    return lookUp(this.textOfNetwork, network, node, () => {
      const texts = this.networks.members(network).map((message) => this.messageText(message, node));
      this.list.clear();
      for (const text of texts.sort()) this.list.push(text);
      return this.networkTexts.add(this.list);
    });
  }

  private messageText(number: number, node: NodeId): number {
    return lookUp(this.textOfMessage, number, node, () => {
      const { symmetry, messages } = this;
      const rename = this.anonymous(node);
      const { from, to, message } = messages.at(number);
      return this.numberOf(canonical([rename(from), rename(to), symmetry.renameMessage?.(message, rename) ?? message]));
    });
  }

  private anonymous(me: NodeId): Rename {
    return (node) => (node === me ? ME : this.members.has(node) ? OTHER : node);
  }

  private stateRenamer(rename: Rename): (value: unknown, cell?: string) => unknown {
    const { renameState } = this.symmetry;
    return (value, cell) => (renameState && value !== undefined ? renameState(value, rename, cell) : value);
  }

  private renamedMembers(network: number, rename: Rename, order: number): Int32Array {
    const { symmetry, messages, networks } = this;
    return networks
      .members(network)
      .map((number) =>
        lookUp(this.messageUnder, number, order, () =>
          messages.renamed(number, rename, (message) => symmetry.renameMessage?.(message, rename) ?? message),
        ),
      )
      .sort();
  }

  private numberOf(text: string): number {
    const number = this.texts.get(text) ?? this.texts.size;
    this.texts.set(text, number);
    return number;
  }
}

function lookUp(table: PairTable, a: number, b: number, make: () => number): number {
  const known = table.get(a, b);
  if (known >= 0) return known;
  const made = make();
  table.set(a, b, made);
  return made;
}

function isLess(one: Int32Array, other: Int32Array): boolean {
  let index = 0;
  while (index < one.length && one[index] === other[index]) index++;
  return index < one.length && one[index]! < other[index]!;
}

function listPermutations(items: readonly number[]): readonly (readonly number[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) =>
    listPermutations(items.filter((item) => item !== first)).map((rest) => [first, ...rest]),
  );
}
