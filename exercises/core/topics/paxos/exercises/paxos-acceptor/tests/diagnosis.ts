/** Explains a broken promise by the overlaps and crashes around it. Requests that come one at a time are tested first. */
import type { Asked, Request } from './transcript.ts';

export interface Diagnosis {
  /** What was observed, which follows the violation in the message. */
  readonly finding: string;
  readonly hint: string;

  /** Two requests that overlapped, in the order in which they began. */
  readonly race?: readonly [Asked, Asked];
  /** The request whose writes a crash may have erased. */
  readonly writer?: Asked;
}

/** A call that takes fewer milliseconds than this can't have waited for a whole sync. */
const SYNC = 0.999;

export function nameOf({ method, proposal }: Request): string {
  return `${method}() for ballot ${proposal.ballot}`;
}

export function overlap(one: Asked, other: Asked): boolean {
  return one.during.includes(other) || other.during.includes(one);
}

/** An acceptance and a higher promise overlapped, and neither took the other into account. */
export function explainRace(acceptance: Asked, promise: Asked): Diagnosis {
  if (acceptance.during.includes(promise))
    return {
      finding: `${nameOf(acceptance)} began while ${nameOf(promise)} was waiting, and both said yes.`,
      hint: 'Does prepare() raise the promised ballot only after its wait? If requests queue up instead, accept() has to check the ballot when its turn comes, not before.',
      race: [promise, acceptance],
    };
  return {
    finding: `${nameOf(promise)} began while ${nameOf(acceptance)} was waiting, and both said yes.`,
    hint: 'Does accept() record the proposal only after a wait, so that prepare() reads the old one? Check the ballot and update the state with no wait in between.',
    race: [acceptance, promise],
  };
}

/** @param granted a request that was granted, which the answer to `witness` disregards */
export function explainForgetting(all: readonly Asked[], granted: Asked, witness: Asked): Diagnosis {
  const hasCrashed = granted.crashes < witness.crashes;
  const earlier = granted.during.at(-1);
  if (hasCrashed && earlier && granted.duration < SYNC)
    return {
      finding: `${nameOf(granted)} began while an earlier ${nameOf(earlier)} was waiting, and said yes after ${granted.duration} ms, though a sync takes 1 ms. Then the acceptor crashed.`,
      hint:
        granted.duration === 0
          ? 'Which shortcut skips the sync? Even if the request changes nothing, or a sync is already running, the state may not be on the disk yet. Every yes has to wait until it is.'
          : 'Does it share a sync that was already running? That sync saves only what was set before it began, so a later write needs another one.',
      race: [earlier, granted],
      writer: earlier,
    };
  const crash = hasCrashed ? ' Then the acceptor crashed.' : '';
  const other = all.find((each) => each !== witness && overlap(each, granted));
  if (other) {
    const [first, second] = granted.during.includes(other) ? [other, granted] : [granted, other];
    return {
      finding: `${nameOf(second)} began while ${nameOf(first)} was waiting.${crash}`,
      race: [first, second],
      writer: first,
      hint: hintForOverwrite(granted, other, hasCrashed),
    };
  }
  return (
    explainInterruption(all) ?? {
      finding: `${nameOf(granted)} had said yes.${crash}`,
      hint: hasCrashed
        ? 'Is its effect written and synced before it returns, and loaded after a restart?'
        : 'What has changed the state since? Neither a later request nor the passing of time may undo a yes.',
      writer: granted,
    }
  );
}

function hintForOverwrite(granted: Asked, other: Asked, hasCrashed: boolean): string {
  const isWronglyGranted =
    other.isGranted && other.during.includes(granted) && other.proposal.ballot < granted.proposal.ballot;
  if (isWronglyGranted)
    return `The lower ballot got a yes, too, so it was checked against stale state. Does ${granted.method}() raise the promised ballot only after a wait, or does ${other.method}() wait between its check and its update?`;
  return `Does ${other.method}() overwrite the ${hasCrashed ? 'store' : 'state'} with values that don’t include the other request yet? Read, update and write the state with no wait in between, and then sync.`;
}

export function explainInterruption(all: readonly Asked[]): Diagnosis | undefined {
  const interrupted = all.findLast(({ isInterrupted }) => isInterrupted);
  return (
    interrupted && {
      finding: `A crash interrupted ${nameOf(interrupted)}.`,
      hint: 'Does it save its state with several syncs? A crash between them leaves half an update. Set all that belongs together, and then sync once.',
      writer: interrupted,
    }
  );
}
