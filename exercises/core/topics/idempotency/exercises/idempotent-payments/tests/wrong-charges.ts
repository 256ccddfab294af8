/** Once a card has been charged wrongly, or a payment neglected, the service's calls tell which decision led there. */
import { HOUR, isFinal, MINUTE, SYNC, type Attempt, type Finding, type Ledger, type Request } from './ledger.ts';

/** Explains why a payment has a charge that its client hasn't been told of. */
export function explainExtraCharge(ledger: Ledger, request: Request): Finding {
  const attempts = ledger.attemptsFor(request);
  const charges = attempts.filter(({ isCharge }) => isCharge);
  const [first, second] = charges;
  const told = [...ledger.before(request), request].find(({ answer }) => isFinal(answer));
  if (!first || !second) {
    const isOwner = told?.card === request.card && told.amount === request.amount;
    return {
      message: `${request.card} was charged, although its client got a ${(isOwner ? told : request).answer?.status}.`,
      hint: isOwner
        ? explainReopening(ledger, told)
        : (explainUnsaved(ledger, request) ??
          'A key belongs to one payment. Check it, claim it and sync that before you charge.'),
    };
  }
  const twice = `${request.card} was charged ${charges.length > 2 ? `${charges.length} times` : 'twice'} for one payment`;
  if (told && told.endsAt <= second.at)
    return {
      message: `${twice}, the second time after its client had got a ${told.answer?.status}.`,
      hint: explainReopening(ledger, told),
    };
  if (first.key !== second.key)
    return {
      message: `${twice}, because the card network got another key ${second.life > first.life ? 'after a crash' : 'in a retry'}.`,
      hint: `The card network got "${first.key}", and then "${second.key}". ${explainChangedKey(ledger, request, first, second)}`,
    };
  const inTime = attempts.filter(({ at }) => at >= first.at && at < first.at + HOUR);
  if (inTime.some((each) => each.answer && !ledger.isCutOff(each)))
    return {
      message: `${twice}. The service had got the card network’s response, but asked again after the network had forgotten it.`,
      hint: 'Does a background retry save and sync its response, and close the payment, just as pay() does?',
    };
  const last = inTime.at(-1)!;
  const next = attempts[attempts.indexOf(last) + 1] ?? second;
  const { message, hint } = explainSilence(ledger, request, last, next.at);
  return {
    message: `${twice}, because the card network had forgotten the first charge. ${message}`,
    hint,
    attempts: [last, next],
  };
}

export function explainSharedKey(key: string, first: Request, second: Request): Finding {
  const message = `The card network got the key "${key}" for two payments, ${first.card}’s and ${second.card}’s. It replays its first response, so the second isn’t charged.`;
  if (first.key === second.key)
    return {
      message,
      hint: 'The client’s key had expired and was used again. Give each use its own key at the card network, for example by adding the time of its first request.',
    };
  return {
    message,
    hint:
      first.life < second.life
        ? 'The process restarted in between. Does the key come from a counter that starts over?'
        : 'Does the key for the card network include the client’s exact key?',
  };
}

function explainChangedKey(ledger: Ledger, request: Request, first: Attempt, second: Attempt): string {
  if (second.life > first.life)
    return (
      explainUnsaved(ledger, request) ??
      'Sync that key, or all that it is made of, with the payment before the first charge, and reuse it after a restart.'
    );
  if (second.at < first.endsAt)
    return 'Both calls were in flight at once. Check and claim the client’s key before the first wait.';
  if (ledger.isBackground(second)) return 'A background retry has to use the key of the first attempt.';
  return 'Choose the key once for each payment. Does a retry compute it anew, or does a timeout remove or renew the record that it comes from?';
}

/** A hint, if the card network was called before the payment could be on the disk. */
export function explainUnsaved(ledger: Ledger, request: Request): string | undefined {
  const [first] = ledger.attemptsFor(request);
  if (!first || first.at - request.since >= SYNC) return undefined;
  const what = ledger.expiredUse(request) ? 'Replace the key’s expired record' : 'Save the key with its payment';
  return `charge() was called before any sync could finish. ${what}, and wait for the sync before you charge.`;
}

/** A hint for a payment that went on after this request had got a final answer. */
export function explainReopening(ledger: Ledger, told: Request): string {
  const attempts = ledger.attemptsFor(told);
  const status = told.answer?.status;
  const overlaps = (one: Attempt, next: Attempt | undefined): boolean =>
    next?.life === one.life && (next.at < one.endsAt || (one.answer !== undefined && next.at < told.endsAt));
  if (attempts.some((each, index) => overlaps(each, attempts[index + 1])))
    return 'Two attempts at this payment overlapped, so they could get different responses. Background retries and pay() both have to check and set the same in-progress marker, and hold it until the response is saved.';
  const source = attempts.findLast(({ answer, endsAt }) => answer && endsAt <= told.endsAt);
  const again = attempts.find(({ at }) => at >= told.endsAt);
  if (!source) return 'The card network hadn’t answered at that point. Only its response makes a payment final.';
  if ((again?.life ?? ledger.life) > told.life && told.endsAt - source.endsAt < SYNC)
    return told.at > source.at
      ? `A retry got that ${status} while it was still being synced, and the crash undid it. Keep returning 409 until the sync has finished: check the in-progress marker before the stored response.`
      : `The ${status} was returned before any sync could finish. Save it in the store, and wait for the sync before you respond.`;
  if (!again && ledger.life > told.life)
    return 'After a restart, a stored response has to be replayed. Is it synced, and does an in-progress marker survive in the store? Keep that marker in memory.';
  if (!again)
    return 'The card network wasn’t asked again. Is the whole response stored under this key, and can a later write replace it?';
  const erased = ledger.findErasedWrite(told, source);
  if (erased)
    return `The crash erased the write to "${erased.name}", which came before that ${status}. Look at the order of that write and your syncs: one has to follow it, and finish before you respond.`;
  if (ledger.isBackground(again))
    return 'A background retry asked about the payment after it was decided. Read its record again right before each attempt, and skip it if it has a response.';
  if (again.at - told.since > HOUR)
    return ledger.expiredUse(told)
      ? 'The key had been used on an earlier day, too. Does the new payment get 24 hours of its own, which no cleanup of the old one cuts short?'
      : `The key was only ${Math.floor((again.at - told.since) / HOUR)} hours old. Is its response stored, and kept for the full 24 hours?`;
  if (again.life > told.life)
    return `The card network was asked again. Is a ${status} synced to the store, and read from there after a restart?`;
  return `The card network was asked again. Store a ${status} as the final response for its key, and replay it from there.`;
}

/** Explains why the service hasn't asked about an open payment between its `last` attempt and `until`. */
export function explainSilence(ledger: Ledger, request: Request, last: Attempt, until: number): Finding {
  const count = ledger.attemptsFor(request).indexOf(last) + 1;
  const restarts = ledger.crashes.filter((at) => at >= last.at && at < until).length;
  const message = `After attempt ${count}${restarts > 0 ? ' and a crash' : ''}, the service didn’t ask about the unresolved payment for ${Math.floor((until - last.at) / MINUTE)} minutes. It has to ask at least every 20.`;
  const others = ledger.attempts.filter(({ card, at }) => card !== last.card && at > last.at + MINUTE && at < until);
  if (restarts > 1 && ledger.crashes.at(-1)! - last.at > 20 * MINUTE)
    return {
      message,
      hint: `The process restarted ${restarts} times, and a timer starts over each time. Ask about unresolved payments right at the start, before the first sleep.`,
    };
  if (others.some(({ answer }) => !answer))
    return {
      message,
      hint: 'Meanwhile, it asked about other payments and got no response. Does a timeout end or hold up the round, or does a round cover only some of the unresolved payments?',
    };
  if (restarts > 0)
    return { message, hint: explainUnsaved(ledger, request) ?? explainNotResumed(ledger, request, last) };
  if (count > 2)
    return {
      message,
      hint: 'It had been retrying until then. Do the retries stop after some number or age, or does the pause grow beyond 20 minutes?',
    };
  if (count > 1)
    return {
      message,
      hint: 'That retry got no response either. Does the payment stay unresolved after a failed retry, and is the next one scheduled in time?',
    };
  if (ledger.attempts.some((each) => each.card !== last.card && ledger.isBackground(each)))
    return {
      message,
      hint: 'It did retry other payments. Does the background loop end when it runs out of work, or can this key drop out of the list of unresolved payments?',
    };
  return {
    message,
    hint: 'A timeout has to lead to background retries, without a client or a restart. Does it, and how long is their interval?',
  };
}

function explainNotResumed(ledger: Ledger, request: Request, last: Attempt): string {
  if (ledger.expiredUse(request))
    return 'Its key had been used on an earlier day. Is a reused key saved and listed as unresolved again?';
  if (last.at - request.since > HOUR)
    return 'The payment was more than an hour old. Does the recovery skip old payments?';
  if (ledger.requests.some(({ key, at }) => key !== request.key && Math.abs(at - request.since) < MINUTE))
    return 'Other payments were under way, too. Can an outdated copy overwrite the stored list of unresolved payments, or does the recovery cover only part of it?';
  if (ledger.isCutOff(last))
    return 'The restart didn’t resume this payment, whose outcome was still open at the crash. Was it in a stored list of unresolved payments before the charge began, and does the constructor read that list under the same name?';
  return 'The restart didn’t resume this payment. Is it in a stored list of unresolved payments, and does the constructor read that list under the same name?';
}
