/** The crashes, partitions and elections of a run. A failure's story tells them between the requests and replies. */
import type { Grading, SimulationEvent, SimulationView } from 'dsim/grading';

/** How many events a story tells at most. It keeps the latest, which are the likeliest causes. */
const MOST_TOLD = 10;
/** Changes of the network within this many milliseconds of each other are told as one. */
const AT_ONCE = 0.1;
const HEALED = 'The network heals.';

interface Entry {
  readonly kind: 'crash' | 'restart' | 'network' | 'election';
  readonly nodes: readonly number[];
  readonly at: number;
  readonly text: string;
}

export class Timeline {
  private readonly names: readonly string[];
  private readonly entries: Entry[] = [];
  private network = HEALED;

  constructor(names: readonly string[]) {
    this.names = names;
  }

  watch(view: SimulationView): void {
    for (const { kind, node, lost } of view.events) {
      if (kind === 'crash' || kind === 'restart') this.addOutage(kind, node, view.now, lost);
      else if (kind === 'fault' && node < 0) this.addCuts(view);
    }
  }

  elect(server: number, term: number, at: number): void {
    const text = `Server ${server} is elected leader of term ${term}.`;
    this.entries.push({ kind: 'election', nodes: [server], at, text });
  }

  tell(t: Grading): void {
    for (const { text, nodes, at } of this.entries.slice(-MOST_TOLD)) t.note(text, { node: nodes[0] ?? 0, at });
  }

  private addOutage(kind: 'crash' | 'restart', node: number, at: number, lost: SimulationEvent['lost'] = []): void {
    const last = this.entries.at(-1);
    const others = last?.kind === kind && last.at === at ? this.entries.pop()!.nodes : [];
    const nodes = [...others, node].sort((one, other) => one - other);
    const alone = kind === 'crash' ? `crashes${describeLoss(lost)}` : 'restarts';
    const text = others.length > 0 ? `Servers ${formatList(nodes)} ${kind}.` : `Server ${node} ${alone}.`;
    this.entries.push({ kind, nodes, at, text });
  }

  private addCuts({ now, isCut }: SimulationView): void {
    const all = [...this.names.keys()];
    const cuts = all.flatMap((from) => {
      // A link that is cut in both directions is named once.
      const both = all.filter((to) => to > from && isCut(from, to) && isCut(to, from));
      const oneWay = all.filter((to) => to !== from && isCut(from, to) && !isCut(to, from));
      const name = this.names[from]!;
      return [
        ...both.map((to) => ({ from, text: `${name} ↔ ${this.names[to]}` })),
        ...oneWay.map((to) => ({ from, text: `${name} → ${this.names[to]}` })),
      ];
    });
    const text = cuts.length > 0 ? `The network drops messages: ${cuts.map((cut) => cut.text).join(', ')}.` : HEALED;
    if (text === this.network) return;
    this.network = text;
    const last = this.entries.at(-1);
    if (last?.kind === 'network' && now - last.at < AT_ONCE) this.entries.pop();
    this.entries.push({ kind: 'network', nodes: cuts.map(({ from }) => from), at: now, text });
  }
}

function describeLoss(lost: NonNullable<SimulationEvent['lost']>): string {
  if (lost.length === 0) return '';
  const keys = [...new Set(lost.map(({ key }) => `"${key}"`))];
  const named = formatList(keys.length > 4 ? [...keys.slice(0, 3), `${keys.length - 3} more keys`] : keys);
  return lost.some(({ isSyncing }) => isSyncing)
    ? ` before its sync of ${named} has finished`
    : ` without having synced ${named}`;
}

function formatList(items: readonly (string | number)[]): string {
  return items.length > 1 ? `${items.slice(0, -1).join(', ')} and ${items.at(-1)}` : items.join('');
}
