/** Where the connections end that users hold open. */
import type { ConnectedUsers, Part } from './part.ts';

/**
 * Counts the connected clients of each node. Connections pass through proxies to the first servers, and among those to
 * the connection servers.
 */
export function distributeClients(
  parts: readonly Pick<Part, 'node' | 'box' | 'settings' | 'callees'>[],
): readonly ConnectedUsers[] {
  const held = parts.map((): ConnectedUsers => ({ count: 0, backoff: 0 }));
  for (const crowd of parts.filter(({ settings }) => settings.connections > 0)) {
    const reached = new Set([crowd]);
    for (const { settings, callees } of reached)
      if (settings.connectionLimit === Infinity) for (const to of callees.keys()) reached.add(parts[to]!);
    const servers = [...reached].filter(
      ({ box, settings }) => settings.connectionLimit < Infinity || box.kind === 'connection-server',
    );
    const meant = servers.filter(({ box }) => box.kind === 'connection-server');
    const holders = meant.length > 0 ? meant : servers;
    const { connections, backoff } = crowd.settings;
    for (const { node } of holders) held[node] = { count: held[node]!.count + connections / holders.length, backoff };
  }
  return held;
}
