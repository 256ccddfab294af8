/** Examples of what a transaction sees. */
import { commitElsewhere, type Example } from './examples.ts';

export const OWN_WRITES: readonly Example[] = [
  (store) => {
    for (const balance of [100, 70, 40, 0]) {
      store.update({ balance });
      store.commit(store.prepare(['balance', 'missing']));
    }
    store.update({ checking: 10, savings: 20 });
    store.prepare(['checking', 'savings']);
  },
  (store) => {
    store.update({ balance: 100 });
    const [one, other] = [store.begin(), store.begin()];
    for (const balance of [70, 40, 0]) {
      store.write(one, { balance });
      store.read(one, 'balance');
      store.read(other, 'balance');
    }
    store.commit(one);
    store.prepare(['balance']);
  },
];

export const SNAPSHOTS: readonly Example[] = [
  (store) => {
    store.update({ checking: 100, savings: 100 });
    const report = store.prepare(['checking']);
    commitElsewhere(store);
    store.update({ checking: 50, savings: 150 });
    store.read(
      report,
      'savings',
      'read() seems to return the latest value. Does commit() keep the old version, and does read() choose by the snapshot from begin()?',
    );
    store.read(report, 'checking');
    store.commit(report);
  },
  (store) => {
    store.update({ balance: 100 });
    const report = store.prepare(['note']);
    store.update({ balance: 50 });
    store.read(
      report,
      'balance',
      'That was the very next commit. Does its version get a higher number than this snapshot, or is the counter or the comparison off by one?',
    );
  },
  (store) => {
    store.update({ balance: 100 });
    const payment = store.prepare([], { balance: 50 });
    const report = store.prepare(['note']);
    store.commit(payment);
    store.read(
      report,
      'balance',
      'The writer began before the reader, but committed later. Are versions stamped with the writer’s number or start, instead of the moment of its commit?',
    );
  },
  (store) => {
    store.update({ balance: 100 });
    const audit = store.begin();
    store.update({ balance: 50 });
    store.read(
      audit,
      'balance',
      'This was its first call after begin(). Is the snapshot taken only at the first read or write?',
    );
  },
  (store) => {
    const report = store.prepare(['note']);
    store.update({ balance: 50 });
    store.read(report, 'balance');
  },
  (store) => {
    store.update({ balance: 100 });
    const report = store.prepare(['note']);
    store.update({ balance: 50 });
    store.write(report, { note: 1 });
    store.read(report, 'balance', 'It has just written another key. Does write() move its snapshot?');
  },
  (store) => {
    const reports = [100, 90, 80, 70].flatMap((balance) => {
      store.update({ balance });
      commitElsewhere(store);
      return [store.prepare(['note']), store.prepare(['note'])];
    });
    for (const [balance, report] of reports.entries()) {
      store.read(report, 'balance');
      store.commit(report);
      store.update({ balance });
    }
  },
];
