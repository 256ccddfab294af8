import type { Fault, Grading, SimulationOptions } from 'dsim/grading';
import { History } from './history.ts';
import { adoptsLaterTerms } from './terms.ts';

/** What a server shows of itself. */
export interface Server {
  readonly node: number;
  readonly role: string;
  readonly term: number;
  /** The term of each log entry. */
  readonly log: readonly number[];
}

/** Looks at the servers that are up, after every event, and at what has happened so far. */
export type Check = (up: readonly Server[], now: number, history: History) => void;

export interface Run {
  readonly servers: number;
  readonly until: number;
  readonly faults?: readonly Fault[];
  readonly network?: SimulationOptions<unknown>['network'];
  /** How long a disk takes. */
  readonly sync?: readonly [number, number];
  readonly check: Check;
}

/** Runs the learner's servers. */
export function run(t: Grading, options: Run): void {
  const { servers, until, faults = [], network = { latency: [1, 10] }, sync = [1, 1], check } = options;
  const seen = new Map<number, Server>();
  const history = new History();
  const isPrompt = sync[1] <= 1 && !faults.some(({ kind }) => ['pause', 'slow', 'slow-disk'].includes(kind));
  const checkTerms = isPrompt ? adoptsLaterTerms(t) : undefined;
  t.simulate({
    nodes: servers,
    noun: 'server',
    process: 'RaftServer',
    network,
    sync,
    faults,
    until,
    check: ({ now, events, inspect }) => {
      // Nothing changes at a server while nothing happens there.
      for (const node of new Set(events.map((event) => event.node))) {
        const server = node < 0 ? undefined : serverOf(t, node, inspect(node));
        if (server) seen.set(node, server);
        else seen.delete(node);
      }
      history.add(now, events, seen);
      checkTerms?.(now, events, seen);
      check([...seen.values()], now, history);
    },
  });
}

function serverOf(t: Grading, node: number, shown: unknown): Server | undefined {
  if (shown === undefined) return undefined;
  const fields = { role: 'string', term: 'number', log: 'object' } as const;
  return { node, ...t.expect.shape<Omit<Server, 'node'>>(shown, fields, 'inspect() has to show role, term and log.') };
}

export function isLeader({ role }: Server): boolean {
  return role === 'leader';
}

export function majorityOf(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

/** Names for a message: "servers 0, 1 and 3". */
export function named(servers: readonly { readonly node: number }[]): string {
  const names = servers.map(({ node }) => String(node));
  return names.length === 1 ? `server ${names[0]}` : `servers ${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}
