/** Examples of hinted handoff. Each adds one difficulty to those before it. */
import type { Grading } from 'dsim/grading';
import type { Client } from './client.ts';
import { expectDelivered, expectHandedOff, expectNothingRepeated } from './delivery.ts';
import { Replicas } from './replicas.ts';
import { version } from './versions.ts';

/** At first, replica 2 can't be reached. */
type Example = (t: Grading, ada: Client, replicas: Replicas) => void;

const EGGS = [version('eggs', { bob: 1 })];
const A_DAY = 86_400_000;

export function expectHandoffExamples(t: Grading): void {
  const examples = Object.values(EXAMPLES);
  t.seeds(examples.length, (t) => {
    const replicas = new Replicas(t, { n: 3, r: 2, w: 2 }, [10, 10, null]);
    examples[(t.seed - 1) % examples.length]!(t, replicas.open('ada'), replicas);
  });
  for (const back of [1, 2]) t.seeds(1, (t) => deliversToWhoeverIsBack(t, back));
  t.seeds(1, keepsReplicaAndKeyApart);
}

/** Lets all calls time out, and brings the replicas back. */
function recover(t: Grading, replicas: Replicas): void {
  t.advance(1_000);
  replicas.delays.fill(10);
}

/** Makes a write that has timed out at replica 2 by the time this returns. */
function miss(t: Grading, client: Client, ...write: Parameters<Client['put']>): void {
  client.put(...write);
  t.advance(200);
}

const EXAMPLES: Readonly<Record<string, Example>> = {
  earlyFailure(t, ada, replicas) {
    replicas.timeouts = [5, 5, 5];
    ada.put('cart', 'milk');
    recover(t, replicas);
    expectNothingRepeated(
      t,
      ada,
      'A hint belongs to the one replica that didn’t acknowledge. Which replicas does put() record, and which does handOff() send to?',
    );
    expectDelivered(
      t,
      ada,
      'When a write fails, does put() store a hint with the replica, key and version, and does handOff() send it?',
    );
    expectNothingRepeated(
      t,
      ada,
      'The previous handOff() delivered it. Is the hint removed when the replica acknowledges?',
    );
  },

  lateFailure(t, ada, replicas) {
    ada.put('cart', 'milk');
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'This write failed after put() had returned. Are the remaining calls canceled or ignored once W have acknowledged? A late failure needs a hint, too.',
    );
  },

  severalReplicas(t) {
    const replicas = new Replicas(t, { n: 3, r: 3, w: 1 }, [10, null, null]);
    const bob = replicas.open('bob');
    bob.put('cart', 'milk');
    recover(t, replicas);
    expectHandedOff(
      t,
      bob,
      'Two replicas missed this write. Does one hint overwrite the other, or does handOff() skip one while it removes the other?',
    );
  },

  failedPut(t, ada, replicas) {
    replicas.delays[1] = null;
    replicas.timeouts = [0, 20, 100];
    ada.startPut('cart', 'milk');
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'Are hints kept only if put() reaches its quorum? Another replica has this version, so each one that didn’t acknowledge needs a hint.',
    );
  },

  failedDelivery(t, ada, replicas) {
    miss(t, ada, 'cart', 'milk');
    ada.handOff();
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'The previous handOff() failed to reach the replica. Does the hint survive a failed delivery, and can handOff() run again after one? Drop a hint only on acknowledgment.',
    );
    expectNothingRepeated(
      t,
      ada,
      'One delivery failed, and the next succeeded. Did the failure leave a second copy of the hint?',
    );
  },

  severalKeys(t, ada, replicas) {
    for (const key of ['cart', 'list', 'gifts']) miss(t, ada, key, 'milk');
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'The replica missed three keys. Does one hint overwrite another, or does handOff() skip some while it removes others?',
    );
    expectNothingRepeated(
      t,
      ada,
      'The previous handOff() delivered three hints. Does each acknowledgment remove its own hint?',
    );
  },

  sameKey(t, ada, replicas) {
    for (const value of ['milk', 'tea']) miss(t, ada, 'cart', value);
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'The replica missed two writes of this key. Is the second hint skipped because there already is one?',
    );
  },

  siblings(t, ada, replicas) {
    miss(t, ada, 'cart', 'milk', EGGS);
    miss(t, ada, 'cart', 'tea');
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'Is there only one hint for each replica and key? The later write of this key knew less of bob’s writes, so it doesn’t replace the earlier one.',
    );
  },

  laterSuccess(t, ada, replicas) {
    miss(t, ada, 'cart', 'milk', EGGS);
    recover(t, replicas);
    ada.put('cart', 'tea');
    t.advance(200);
    expectHandedOff(
      t,
      ada,
      'The replica has since acknowledged another put(), which doesn’t replace this one. Does an acknowledgment clear the hints of other writes?',
    );
  },

  severalFailedDeliveries(t, ada, replicas) {
    for (const key of ['cart', 'list']) miss(t, ada, key, 'milk');
    ada.handOff();
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'The previous handOff() had two hints, and couldn’t reach the replica. After the first failure, are all undelivered hints kept?',
    );
  },

  partialDelivery(t, ada, replicas) {
    for (const key of ['cart', 'list', 'gifts']) miss(t, ada, key, 'milk');
    recover(t, replicas);
    let calls = 0;
    replicas.mishap = () => (++calls === 2 ? 'lost' : undefined);
    ada.handOff();
    expectHandedOff(
      t,
      ada,
      'In the previous handOff(), one delivery failed and another succeeded. Does an acknowledgment remove exactly its own hint?',
    );
  },

  newHintDuringFailedDelivery(t, ada, replicas) {
    miss(t, ada, 'cart', 'milk');
    ada.startPut('list', 'tea');
    t.advance(50);
    ada.startHandOff();
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'A write failed while an earlier handOff() was waiting. Does handOff() overwrite or clear the hints when it ends, including those that were added meanwhile?',
    );
  },

  newHintDuringDelivery(t, ada, replicas) {
    miss(t, ada, 'cart', 'milk');
    replicas.delays[2] = 80;
    ada.startHandOff();
    replicas.delays[2] = null;
    replicas.timeouts = [10, 10, 10];
    ada.put('cart', 'milk and eggs');
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'This write failed while handOff() was delivering an earlier write of the same key. Does that acknowledgment remove all hints for the key or replica? Remove only what was sent.',
    );
  },

  overlappingHandoffs(t, ada, replicas) {
    miss(t, ada, 'cart', 'milk');
    ada.startPut('list', 'tea');
    t.advance(50);
    replicas.delays[2] = 80;
    ada.startHandOff();
    ada.startHandOff();
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'Two handOff() calls overlapped. If both deliver the same hint, does the second acknowledgment remove another one, by its position?',
    );
  },

  manyAttempts(t, ada, replicas) {
    miss(t, ada, 'cart', 'milk');
    for (let time = 0; time < 20; time++) ada.handOff();
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'The replica was down for 20 calls of handOff(). Is there a limit on retries, or on the age of a hint? Every call has to try again.',
    );
  },

  longOutage(t, ada, replicas) {
    miss(t, ada, 'cart', 'milk');
    t.advance(A_DAY);
    recover(t, replicas);
    expectHandedOff(
      t,
      ada,
      'The replica was down for a day. Do hints expire? They stay until the replica acknowledges.',
    );
  },

  manyHints(t, ada, replicas) {
    for (let number = 1; number <= 600; number++) ada.put(`cart ${number}`, 'milk');
    t.advance(200);
    replicas.delays[2] = 1;
    expectHandedOff(
      t,
      ada,
      'The replica missed 600 writes. Is there a limit on the hints that are kept, or on those that one handOff() sends?',
    );
  },
};

function deliversToWhoeverIsBack(t: Grading, back: number): void {
  const replicas = new Replicas(t, { n: 3, r: 3, w: 1 }, [10, null, null]);
  const ada = replicas.open('ada');
  miss(t, ada, 'cart', 'milk');
  replicas.delays[back] = 10;
  expectHandedOff(
    t,
    ada,
    'Another replica is still down. Does its failure end handOff() before the remaining hints are tried?',
  );
  recover(t, replicas);
  expectHandedOff(
    t,
    ada,
    'Another replica has acknowledged this write. Does that remove the hints of all replicas? Each needs its own.',
  );
}

function keepsReplicaAndKeyApart(t: Grading): void {
  const replicas = new Replicas(t, { n: 12, r: 12, w: 1 });
  const ada = replicas.open('ada');
  replicas.delays.fill(null, 1);
  for (const key of ['cart', '1cart']) miss(t, ada, key, `milk for ${key}`);
  for (const replica of [11, 1]) {
    replicas.delays[replica] = 10;
    expectHandedOff(
      t,
      ada,
      'Are hints stored under a string of replica and key? Replica 1 with "1cart" has to differ from replica 11 with "cart".',
    );
  }
}
