import type { MaelstromOperation } from '../operation.ts';

/**
 * The process of each operation. A process does one thing at a time. When a client gives up on a request, that request
 * may still take effect, so the client continues as a new process.
 */
export function assignProcesses(operations: readonly MaelstromOperation[]): readonly number[] {
  const current = new Map<number, number>();
  let count = 0;
  return operations.map(({ client, outcome }) => {
    const process = current.get(client) ?? count++;
    if (outcome === 'unknown') current.delete(client);
    else current.set(client, process);
    return process;
  });
}
