/** Transactions that stay open during many commits, which gives the store a reason to clean up. */
import type { Example } from './examples.ts';

const MANY = 1_000;
const A_DAY = 86_400_000;
const FORGOTTEN =
  'About a thousand commits came after that one. Does the store keep only a limited number of commits or keys for its checks?';

const countVisits: Example = (store, t) => {
  t.untold(() => {
    for (let visits = 1; visits <= MANY + 100; visits++) store.update({ visits });
  });
  t.note(`${MANY + 100} transactions write “visits” and commit.`);
};

export const reportForADay: Example = (store, t) => {
  store.update({ balance: 100 });
  const [report, audit, payday] = [store.begin(), store.prepare(['balance']), store.begin()];
  for (let item = 1; item <= MANY; item++) {
    store.read(audit, `item ${item}`);
    store.write(payday, { [`salary ${item}`]: item });
    store.begin();
  }
  store.commit(payday);
  for (let change = 1; change <= MANY; change++) {
    store.commit(store.prepare(['note'], { balance: 100 + change }));
    // Younger transactions are open, too. They don't need the versions that the report needs.
    if (change % 100 === 0) store.begin();
  }
  const after = store.begin();
  t.advance(A_DAY);
  store.read(report, 'balance');
  for (const key of ['balance', 'salary 1', `salary ${MANY}`]) store.read(after, key);
  store.write(audit, { note: 1 });
  store.commit(audit, FORGOTTEN);
};

/** The one commit that matters comes first, and then many that have nothing to do with it. */
export const outlastManyCommits: Example = (store, t) => {
  store.update({ ann: 1, bea: 1 });
  const writer = store.prepare([], { ann: 2 });
  const doctor = store.prepare(['ann', 'bea'], { bea: 0 });
  const bystander = store.prepare([], { note: 1 });
  store.commit(store.prepare(['ann', 'bea'], { ann: 0 }));
  countVisits(store, t);
  store.read(writer, 'visits');
  for (const transaction of [writer, doctor, bystander]) store.commit(transaction, FORGOTTEN);
};

/** The only open transaction hasn't read or written anything while its key changes again and again. */
export const beginLongBefore: Example = (store, t) => {
  store.update({ visits: 0 });
  const idle = store.begin();
  countVisits(store, t);
  store.read(idle, 'visits');
};
