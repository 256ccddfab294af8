/** Examples of which transactions commit. */
import { commitElsewhere, type Example } from './examples.ts';
import type { Values } from './transactions.ts';

/** A transaction is open while others commit these updates. Afterward, nothing of it may be left. */
const overtaken =
  (reads: readonly string[], values: Values, updates: readonly Values[], hint: string): Example =>
  (store) => {
    store.update({ balance: 100 });
    const slow = store.prepare(reads, values);
    for (const update of updates) store.update(update);
    const bystander = store.begin();
    store.commit(slow, hint);
    store.commit(store.prepare(Object.keys(values)));
    store.write(bystander, values);
    store.commit(bystander);
  };

const withdrawal = (updates: readonly Values[], hint: string): Example =>
  overtaken(['balance'], { balance: 20 }, updates, hint);

export const WRITE_CONFLICTS: readonly Example[] = [
  withdrawal(
    [{ visits: 1 }, { visits: 2 }, { balance: 70 }],
    'Does commit() check, for each key that the transaction writes, whether its latest commit is newer than the snapshot?',
  ),
  withdrawal(
    [{ balance: 70 }],
    'That was the very next commit after its begin(). Is the comparison with the snapshot off by one?',
  ),
  withdrawal(
    [{ balance: 70 }, { visits: 1 }],
    'An unrelated commit came after that one. Does the check cover all commits since begin(), or only the last?',
  ),
  overtaken(
    [],
    { balance: 20 },
    [{ balance: 70 }],
    'It wrote the key without reading it. Does commit() check the written keys at this level, or only those that were read?',
  ),
  overtaken(
    ['note'],
    { note: 1 },
    [{ note: 2 }],
    'The key didn’t exist when it began. Does the check skip keys that are missing from the snapshot?',
  ),
  overtaken(
    ['balance'],
    { account: 1, balance: 20, receipt: 2 },
    [{ balance: 70 }],
    'Only the second of its three keys has a conflict. Does commit() check all of them, and refuse if any one has changed?',
  ),
  withdrawal(
    [{ balance: 70 }, { balance: 100 }],
    'The balance went from 100 to 70 and back. Does the check compare values instead of commit numbers?',
  ),
  withdrawal([{ balance: 20 }], 'Both wrote the same value, which is still a conflict. Does the check compare values?'),
  withdrawal(
    [{ balance: 100 }],
    'The first to commit wrote the value that was already there. Does write() or commit() skip such a write? It counts like any other.',
  ),
  overtaken(
    [],
    { balance: 100 },
    [{ balance: 70 }],
    'It wrote the value that its snapshot already had. Does write() or commit() skip such a write? It counts like any other.',
  ),
  (store) => {
    store.update({ balance: 100 });
    const [older, younger] = [store.prepare([], { balance: 70 }), store.prepare([], { balance: 20 })];
    store.commit(older);
    store.commit(
      younger,
      'The winner began first. Does the check go by the winner’s number or start, instead of the moment of its commit?',
    );
  },
  (store) => {
    store.update({ balance: 100 });
    const slow = store.begin();
    store.update({ balance: 70 });
    store.write(slow, { balance: 20 });
    store.commit(
      slow,
      'Its write() came after that commit. Does the check look back to begin(), or only to the write()?',
    );
  },
];

export const HARMLESS: readonly Example[] = [
  (store) => {
    store.update({ balance: 100 });
    store.commit(store.prepare(['balance'], { balance: 70 }));
    store.commit(store.prepare(['missing'], { note: 1 }));
  },
  (store) => {
    const notes = [store.prepare([], { 'note 1': 1 }), store.prepare([], { 'note 2': 2 })];
    for (const note of notes) store.commit(note);
    store.prepare(['note 1', 'note 2']);
  },
  (store) => {
    store.update({ balance: 100 });
    const payment = store.prepare([], { balance: 70 });
    const report = store.prepare(['balance']);
    store.commit(store.prepare(['balance'], { note: 1 }));
    store.commit(payment);
    store.commit(report);
  },
];

/** Ann and Bea each see that the other one is on duty, and leave. Bea commits second. */
export const bothLeave =
  (beaReads: readonly string[], hint?: string): Example =>
  (store) => {
    store.update({ ann: 1, bea: 1, cy: 2, dan: 2 });
    const bea = store.prepare(beaReads, { bea: 0 });
    store.commit(store.prepare(['ann', 'bea'], { ann: 0 }));
    store.commit(bea, hint);
    store.prepare(['ann', 'bea']);
  };

export const WRITE_SKEW: readonly Example[] = [
  (store) => {
    store.update({ ann: 1, bea: 1 });
    const bea = store.prepare(['ann'], { bea: 0 });
    commitElsewhere(store);
    store.commit(store.prepare(['bea'], { ann: 0 }));
    store.commit(
      bea,
      'This is write skew: they write different keys. Does read() record its key, and does commit() check those keys for changes, too?',
    );
  },
  bothLeave(['ann'], 'That was the very next commit after its begin(). Is the comparison for read keys off by one?'),
  bothLeave(
    ['cy', 'ann', 'bea', 'dan'],
    'Only the second of the four keys that it read has changed. Are all reads recorded, and is any one change enough to refuse?',
  ),
  (store) => {
    store.update({ ann: 1, bea: 1 });
    const bea = store.begin();
    store.commit(store.prepare(['bea'], { ann: 0 }));
    store.read(bea, 'ann');
    store.write(bea, { bea: 0 });
    store.commit(
      bea,
      'Its read() came after that commit, and returned the older version. Is such a read recorded, and checked against the snapshot rather than the time of the read?',
    );
  },
  (store) => {
    store.update({ ann: 1, bea: 1 });
    const bea = store.prepare([], { bea: 0 });
    store.read(bea, 'ann');
    store.commit(store.prepare(['bea'], { ann: 0 }));
    store.commit(bea, 'It read that key after its first write. Are such reads recorded, too?');
  },
  (store) => {
    store.update({ ann: 1, bea: 1 });
    const [ann, bea] = [store.prepare(['ann', 'bea'], { ann: 0 }), store.prepare(['ann', 'bea'], { bea: 0 })];
    store.commit(ann);
    store.commit(
      bea,
      'The other transaction began first. Are reads checked against its number or start, instead of the moment of its commit?',
    );
  },
];

export const oneVoucher: Example = (store) => {
  const keys = ['order 1', 'order 2'];
  for (const order of keys.map((key) => store.prepare(keys, { [key]: 1 })))
    store.commit(
      order,
      'The key had no value when it was read. Is a read that finds nothing recorded and checked, too?',
    );
};
