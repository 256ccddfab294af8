/** Banks that break one rule, to show what the rule is for. */
import type { FactoryFlaw } from '../../../kit/model/flaw.ts';
import { upcast, type Account, type AccountEvent, type AccountName, type Recorded, type Upcaster } from './account.ts';
import { CommandHandler } from './command-handler.ts';
import { EventStore } from './event-store.ts';
import { ReadModel, type Table } from './read-model.ts';
import type { BankFactory } from './system.ts';

export interface BankFlaw extends FactoryFlaw<BankFactory> {
  readonly section: string;
}

class AppendsAnything extends EventStore {
  protected override admits(): boolean {
    return true;
  }
}

class CountsTheSnapshotTwice extends EventStore {
  protected override eventsAfter(snapshot: Account, account: AccountName): readonly Recorded[] {
    return this.streamOf(account).filter(({ version }) => version >= snapshot.version);
  }
}

class HandlesAgain extends CommandHandler {
  protected override earlier(): undefined {
    return undefined;
  }
}

/** Simulates code that doesn't know the old event type. */
const skipOld: Upcaster = (event) => (event.type === 'paid' ? { type: 'declined', amount: 0 } : event);

class SkipsOldEvents extends CommandHandler {
  protected override readonly upcast = skipOld;
}

class HasABugInItsFirstVersion extends ReadModel {
  protected override upcast(event: Recorded['event'], { number }: Table): AccountEvent {
    return (number === 1 ? skipOld : upcast)(event);
  }
}

class TakesOverEarly extends ReadModel {
  protected override hasCaughtUp({ position }: Table): boolean {
    return position > 0;
  }
}

export const NO_EXPECTED_VERSION: BankFlaw = {
  title: 'the store ignores the expected version',
  rule: 'The store appends an event only if the stream is still at the version from which the writer decided.',
  source: 'Young 2010',
  section: 'Building an Event Storage',
  factory: { store: (...args) => new AppendsAnything(...args) },
};

export const NO_COMMAND_ID: BankFlaw = {
  title: 'a retried command is handled again',
  rule: 'A command has an id, and its event carries it. A handler that finds the id in the stream only repeats the answer.',
  source: 'Microsoft, CQRS pattern',
  section: 'Problems and considerations',
  factory: { handler: (...args) => new HandlesAgain(...args) },
};

export const NO_UPCASTER: BankFlaw = {
  title: 'command handlers skip old events',
  rule: 'Events stay in the store forever, so code has to understand every kind that was ever written. An upcaster turns old ones into new ones.',
  source: 'Axon Framework reference',
  section: 'Event Upcasting',
  factory: { handler: (...args) => new SkipsOldEvents(...args) },
};

export const SNAPSHOT_OFF_BY_ONE: BankFlaw = {
  title: 'the last event of a snapshot counts twice',
  rule: 'A snapshot of version 5 is followed by event 6.',
  source: 'Young 2010',
  section: 'Rolling Snapshots',
  factory: { store: (...args) => new CountsTheSnapshotTwice(...args) },
};

export const BUG_IN_FIRST_VERSION: BankFlaw = {
  title: 'the read model skips old events until it is rebuilt',
  rule: 'A projection has to understand old events as well. Once its code is fixed, the table is rebuilt from the log.',
  source: 'Microsoft, CQRS pattern',
  section: 'Combine the Event Sourcing and CQRS patterns',
  factory: { readModel: (...args) => new HasABugInItsFirstVersion(...args) },
};

export const EARLY_TAKEOVER: BankFlaw = {
  title: 'a rebuilt table takes over too early',
  rule: 'The new table answers queries only when it has caught up with the old one.',
  source: 'Ecotone documentation',
  section: 'Blue-Green Deployments',
  factory: { readModel: (...args) => new TakesOverEarly(...args) },
};

export const BANK_FLAWS: readonly BankFlaw[] = [
  NO_EXPECTED_VERSION,
  NO_COMMAND_ID,
  NO_UPCASTER,
  SNAPSHOT_OFF_BY_ONE,
  BUG_IN_FIRST_VERSION,
  EARLY_TAKEOVER,
];
