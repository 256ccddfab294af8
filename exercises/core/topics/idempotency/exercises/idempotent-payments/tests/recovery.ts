/** A charge's answer is lost, and only the recovery can settle it: whatever came before, and however often it crashes. */
import type { Grading } from 'dsim/grading';
import { HOUR, MINUTE } from './ledger.ts';
import { CardNetwork, payment } from './network.ts';

const PAYMENT = payment('alice');

interface Past {
  /** How long the card network was down before the charge. */
  readonly outage: number;
  readonly crashes: number;
}

const PASTS: readonly Past[] = [0, 2 * HOUR].flatMap((outage) => [1, 6].map((crashes) => ({ outage, crashes })));

export function expectRecovery(t: Grading): void {
  t.seeds(1, recoverAfterTimeout);
  t.seeds(PASTS.length, (t) => recover(t, PASTS[t.seed - 1]!));
  t.seeds(1, askDuringCrashLoop);
  t.seeds(1, recoverHundreds);
}

export function expectRecoveryOfReusedKey(t: Grading): void {
  t.seeds(PASTS.length, (t) => recover(t, PASTS[t.seed - 1]!, true));
}

/** @param isReused whether the key paid for something else the day before */
function recover(t: Grading, { outage, crashes }: Past, isReused = false): void {
  const network = new CardNetwork(t);
  if (isReused) {
    network.ask('k1', payment('bob'));
    t.advance(25 * HOUR);
  }
  if (outage > 0) {
    network.fateOf = () => 'lost';
    network.click('k1', PAYMENT);
    network.outage(outage);
  }
  network.fateOf = () => 'no-answer';
  network.click('k1', PAYMENT);
  t.advance(20);
  network.fateOf = () => 'charged';
  for (let crash = 0; crash < crashes; crash++) {
    network.crash();
    t.advance(11 * MINUTE);
  }
  t.advance(2 * HOUR);
  network.insist('k1', PAYMENT, 200);
  network.expectCharges('alice', 1);
}

/** The client has got its 503, so the service has had time to save everything. */
function recoverAfterTimeout(t: Grading): void {
  const network = new CardNetwork(t);
  network.fateOf = () => 'no-answer';
  network.ask('k1', PAYMENT);
  t.advance(10);
  network.fateOf = () => 'charged';
  network.crash();
  t.advance(2 * HOUR);
  network.insist('k1', PAYMENT, 200);
  network.expectCharges('alice', 1);
}

/** The service crashes so often that a timer of one minute never fires. */
function askDuringCrashLoop(t: Grading): void {
  const network = new CardNetwork(t);
  network.fateOf = () => 'lost';
  network.ask('k1', PAYMENT);
  let hasAsked = false;
  network.fateOf = () => {
    hasAsked = true;
    return 'charged';
  };
  for (let crash = 0; crash < 30; crash++) {
    network.crash();
    t.advance(0.75 * MINUTE);
    if (hasAsked) return;
  }
  network.failForSilence('alice');
}

function recoverHundreds(t: Grading): void {
  const network = new CardNetwork(t);
  const cards = Array.from({ length: 520 }, (_, index) => `card-${index}`);
  network.fateOf = () => 'no-answer';
  for (const card of cards) network.click(card, payment(card));
  t.advance(20);
  network.crash();
  network.fateOf = () => 'charged';
  t.advance(2 * HOUR);
  for (const card of ['card-0', 'card-1', 'card-260', 'card-519']) network.insist(card, payment(card), 200);
  for (const card of cards) network.expectCharges(card, 1);
}
