/**
 * Registers with several leaders. Both kinds detect concurrent writes. One keeps both values as siblings until the next
 * write, like Dynamo and Riak. The other keeps the value with the later timestamp, like DynamoDB's global tables, and
 * the other write is lost.
 */
import { severalValues, type Value, type WriteCommand } from './commands.ts';
import { mergeDotted, nextDot, NO_ENTRIES, withEntries, type Dot, type Dotted } from './dots.ts';
import { isNewer } from './leaderless.ts';
import type { OperationId, Version } from './messages.ts';
import { MultiLeaderReplica } from './multi-leader.ts';

export interface Written extends Dot, OperationId {
  readonly value: number;
  /** Microseconds on the clock of the replica that accepted it. */
  readonly version: Version;
  /** The writes that its replica had already seen. It overwrites those knowingly. */
  readonly knew: Dotted<Dot>['seen'];
}

type Register = Dotted<Written>;

export class SiblingsReplica extends MultiLeaderReplica<Register> {
  protected readonly empty: Register = NO_ENTRIES;

  /** Each key's values with their timestamps, and its version vector. */
  get registers(): Readonly<Record<string, Register>> {
    return this.states;
  }

  /** The length of a version vector. */
  get replicas(): number {
    return this.options.replicas;
  }

  /** A write replaces everything here, assuming that the writer knows what its replica knows. */
  protected updated(state: Register, { value }: WriteCommand, { client, serial }: OperationId): Register {
    const version = { counter: this.context.now(), client };
    return withEntries(state, [
      { ...nextDot(state, this.context.node), client, serial, value, version, knew: state.seen },
    ]);
  }

  protected merged(key: string, own: Register, other: Register): Register {
    const merged = mergeDotted(own, other);
    if (merged.entries.length > Math.max(1, own.entries.length))
      this.context.note({ note: 'conflict', key, values: this.contentOf(merged) as string });
    return merged;
  }

  protected contentOf({ entries }: Register): Value {
    return entries.length > 1 ? severalValues(entries.map(({ value }) => value)) : (entries[0]?.value ?? null);
  }
}

export class LastWriterWinsReplica extends SiblingsReplica {
  /** A slow clock gives a new write an old timestamp. */
  protected override updated(state: Register, command: WriteCommand, id: OperationId): Register {
    const written = super.updated(state, command, id);
    const isLate = state.entries.some(({ version }) => isNewer(version, written.entries[0]!.version));
    if (isLate)
      this.context.note({
        note: 'overruled',
        client: id.client,
        serial: id.serial,
        key: command.key,
        value: command.value,
      });
    return isLate ? state : written;
  }

  protected override merged(key: string, own: Register, other: Register): Register {
    const { entries, seen } = mergeDotted(own, other);
    const latest = entries.reduce<Written | undefined>(
      (best, entry) => (best && isNewer(best.version, entry.version) ? best : entry),
      undefined,
    );
    for (const { replica, count, client, serial, value } of own.entries) {
      // Only the replica that accepted a write reports its loss, so it is reported once. Another replica may have
      // resolved the conflict before.
      if (latest && replica === this.context.node && value !== latest.value && (latest.knew[replica] ?? 0) < count)
        this.context.note({ note: 'discarded', client, serial, key, value, winner: latest.value });
    }
    return { entries: latest ? [latest] : [], seen };
  }
}
