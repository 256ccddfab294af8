import type { History } from './history.ts';

/** The state that a server exposes to the tests. */
export interface Server {
  readonly node: number;
  readonly role: string;
  readonly term: number;
  /** The term of each log entry. */
  readonly log: readonly number[];
  /** The server's vote. Servers don't have to expose it, so it only serves to explain a failure. */
  readonly votedFor: unknown;
}

/** Looks at the servers that are up, after every event, and at what has happened so far. */
export type Check = (up: readonly Server[], now: number, history: History) => void;

export function isLeader({ role }: Server): boolean {
  return role === 'leader';
}

export function majorityOf(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

/** Names servers in a message, as in "servers 0, 1 and 3". */
export function nameServers(servers: readonly { readonly node: number }[]): string {
  const names = servers.map(({ node }) => String(node));
  return names.length === 1 ? `server ${names[0]}` : `servers ${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}
