/** The causes of failures in which two attempts get in each other's way. */
import { asCode } from '#shared/util/text.ts';
import { sharesSlot, tellAct, tellWritten, writtenBy } from './act-values.ts';
import { isSameTask, wordsOf, type Act } from './acts.ts';
import {
  answerOf,
  blame,
  commitOf,
  mention,
  nameTry,
  nextWrite,
  nounFor,
  owned,
  who,
  type Blame,
  type RootCause,
  type Run,
} from './blame.ts';
import type { FlowActor, FlowEvent, StepEvent, StoreAccess } from './engine/events.ts';
import { within } from './engine/liveness.ts';
import { ROWS } from './engine/program.ts';
import { findPaused, tellFaultClause } from './faults.ts';
import { say, type Phrase } from './phrase.ts';
import type { Runnable } from './runnable.ts';

const conflict = (one: Act, other: Act): boolean => one.object === other.object && (one.isWrite || other.isWrite);

function isDeliveryOf({ access, actor }: Act, act: Act, { program }: Runnable): boolean {
  const { trigger } = program.operations[act.actor.operation]!;
  return trigger.kind === 'message' && trigger.queue === access.key && act.actor.request === actor.request;
}

const isClaim = ({ kind, command, options }: StoreAccess): boolean =>
  kind !== 'select' && (command === 'setnx' || ((command === 'set' || command === 'hset') && options!.includes('nx')));

/** The lock that a step takes: a named one, or a Redis key that it sets only if it's free. */
function lockTakenBy(event: FlowEvent, { events }: Run): string | number | undefined {
  if (event.kind !== 'step') return undefined;
  const locksAfter = (each: FlowEvent | undefined) =>
    each?.after!.attempts.find(({ id }) => id === event.actor.id)?.locks.map(({ name }) => name) ?? [];
  const held = locksAfter(events[events.indexOf(event) - 1]);
  return locksAfter(event).find((name) => !held.includes(name)) ?? event.accesses.find(isClaim)?.key;
}

const unfenced = (late: Act): RootCause => ({
  step: late.event,
  words: `Nothing stops this ${wordsOf(late).noun} once the lock has expired`,
});

/** A lock expires under its holder, and another attempt takes it. */
export function expiredLock(run: Run): Blame | undefined {
  const { events, acts, writes, runnable } = run;
  const expiry = events.find(({ kind, fault }) => fault && (kind === 'lock expires' || kind === 'key expires'));
  const holder =
    expiry?.kind === 'lock expires' ? expiry.actor : expiry?.kind === 'key expires' && findPaused(expiry, events);
  if (!expiry || !holder) return undefined;
  const takes = events.filter((event): event is StepEvent => lockTakenBy(event, run) !== undefined);
  const isLater = (event: FlowEvent, than: FlowEvent): boolean => events.indexOf(event) > events.indexOf(than);
  const first = takes.findLast((event) => event.actor.id === holder.id && isLater(expiry, event));
  const lock = first && lockTakenBy(first, run);
  const second = takes.find((event) => isLater(event, expiry) && lockTakenBy(event, run) === lock);
  if (!first || !second || second.actor.id === holder.id) return undefined;
  const writesOf = ({ id }: FlowActor): Act[] =>
    writes.filter(({ actor, event, access }) => actor.id === id && isLater(event, expiry) && access.key !== lock);
  const [late, theirs] = [writesOf(holder).at(-1), writesOf(second.actor).at(-1)];
  const name = who(first, run);
  const rival = isSameTask(holder, second.actor) ? nameTry(second.actor, run) : who(second, run);
  const taken = say`${tellFaultClause(expiry, events, runnable)}${expiry}, so ${rival} takes the lock too${second}`;
  const stale = acts.find(
    ({ actor, access, object, time }) =>
      actor.id === second.actor.id && access.kind === 'select' && object === late?.object && time < late.time,
  );
  if (late && theirs && stale && theirs.time > late.time) {
    const found = actOnStaleRead(stale, late, theirs, run);
    return { ...found, words: say`${taken}: ${found.words}`, root: unfenced(late) };
  }
  if (!late || (theirs && theirs.time > late.time)) {
    const basis = acts.findLast(
      ({ actor, access, time }) =>
        actor.id === second.actor.id && access.kind === 'select' && access.key !== lock && time < (theirs?.time ?? 0),
    );
    return (
      theirs && {
        ...blame(say`${taken} and ${tellAct(theirs, run)}${theirs}, although ${name} wasn't done`, theirs, basis),
        remark: `${name} lost the lock before finishing`,
        root: { step: first, words: 'The lock can expire before the work is done' },
      }
    );
  }
  const read = acts.findLast(
    ({ actor, access, event }) => actor.id === holder.id && access.kind === 'select' && isLater(expiry, event),
  );
  const then = theirs && say` and ${tellAct(theirs, run)}${theirs}`;
  return {
    ...blame(
      say`${taken}${then}, but ${name} resumes without the lock and still ${tellAct(late, run)}${late}`,
      late,
      read ?? first,
    ),
    remark: 'No longer holds the lock',
    root: unfenced(late),
  };
}

/** A conditional write loses a race, but its request never looks at the number of rows. */
export function uncheckedWrite(run: Run): Blame | undefined {
  const { acts, writes, runnable } = run;
  for (const [index, idle] of acts.entries()) {
    const { kind, rows, statement } = idle.access;
    if ((kind !== 'update' && kind !== 'delete') || rows > 0 || !statement || statement.into.length > 0) continue;
    const { instructions, live } = runnable.program.operations[idle.actor.operation]!;
    const answer = answerOf(idle.actor, run);
    const winner = acts
      .slice(0, index)
      .findLast((act) => act.isWrite && act.event.step === idle.event.step && !isSameTask(act.actor, idle.actor));
    const isChecked = live[instructions.indexOf(statement) + 1]?.includes(ROWS);
    if (!winner || isChecked || !answer || answer.status >= 400) continue;
    const kept = writes.findLast(({ actor }) => actor.id === idle.actor.id);
    const rest = kept && say`the ${nounFor(kept)}${kept} stands and `;
    return {
      ...blame(
        say`${who(winner, run)} ${tellAct(winner, run)} first${winner}, so ${mention(idle, run)} matches no row, but nothing checks that: ${rest}the request succeeds`,
        idle,
      ),
      remark: 'Nothing checks the row count',
      wrong: kept ? [kept] : [],
      reply: answer,
    };
  }
  return undefined;
}

/** Two attempts write to the same two places, which get the writes in opposite orders. */
export function crossedWrites(run: Run): Blame | undefined {
  const { acts, writes, runnable } = run;
  const previous = (act: Act): Act | undefined =>
    acts.slice(0, acts.indexOf(act)).findLast((each) => each.isWrite && sharesSlot(each, act, run));
  for (const last of writes.toReversed()) {
    const erased = previous(last);
    if (erased?.event.step !== last.event.step || isSameTask(erased.actor, last.actor)) continue;
    const newer = writes.find(
      (act) => act.actor.id === erased.actor.id && act.time < erased.time && previous(act)?.actor.id === last.actor.id,
    );
    const values = writtenBy(last, run).filter(({ from, to }) => from !== undefined && from !== to);
    if (!newer || sharesSlot(newer, last, run) || values.length === 0) continue;
    const isApart = newer.event.step.box !== last.event.step.box;
    const [one, other] = [newer, last].map((act) => (isApart ? runnable.boxes.label(act.event.step.box) : act.object));
    const [slow, fast] = [who(last, run), who(erased, run)];
    return {
      ...blame(
        say`${one} gets ${owned('write', last.actor, run)}${previous(newer)} before ${fast}'s${newer}, but ${other} gets them in the opposite order, so ${slow}'s older ${tellWritten(values)}${last} overwrites ${fast}'s ${asCode(values[0]!.from!)}${erased}`,
        last,
      ),
      remark: `Overwrites the newer ${values[0]!.from}`,
      root: { step: last.event, words: 'Nothing rejects an older write' },
    };
  }
  return undefined;
}

/** A message is consumed before its sender has committed what the consumer reads. */
export function earlyMessage(run: Run): Blame | undefined {
  const { events, acts, skips, runnable } = run;
  for (const read of acts.filter(({ access }) => access.kind === 'select' || access.rows === 0)) {
    const sent = acts.find((act) => act.time < read.time && isDeliveryOf(act, read, runnable));
    const missed = acts.find(
      ({ actor, isWrite, object, time }) =>
        isWrite && actor.id === sent?.actor.id && object === read.object && time > read.time,
    );
    if (!sent || !missed) continue;
    const isPending = events.indexOf(missed.event) < missed.time;
    const write = isPending
      ? say`committing the ${nounFor(missed)}${commitOf(missed, run)}`
      : say`the ${nounFor(missed)}${missed}`;
    const skip = skips.find(({ actor }) => actor.id === read.actor.id);
    const next = nextWrite(read, run);
    const then = next
      ? say` and ${tellAct(next, run)}${next}`
      : skip && say` and skips the ${skip.intent.words}${skip}`;
    return {
      ...blame(
        say`${who(sent, run)} publishes the message${sent} before ${write}, so ${who(read, run)} ${read.access.kind === 'select' ? tellAct(read, run) : 'matches no row'}${read}${then}`,
        read,
      ),
      remark: `${owned(wordsOf(missed).noun, missed.actor, run)} ${isPending ? "isn't committed" : "hasn't run"} yet`,
      root: { step: sent.event, words: `Publishes before the ${wordsOf(missed).noun} is committed` },
      wrong: next ? [next] : [],
    };
  }
  return undefined;
}

/** An attempt acts on what it has read, although another has changed that since. */
function actOnStaleRead(read: Act, other: Act, culprit: Act, run: Run): Blame {
  const { events } = run;
  const isRetry = isSameTask(read.actor, other.actor);
  const [reader, rival] = [read, other].map((act) => (isRetry ? nameTry(act.actor, run) : who(act, run)));
  const theirs = writtenBy(other, run).filter(({ from, to }) => from !== to);
  const own = culprit.time > other.time ? writtenBy(culprit, run) : [];
  const { statement } = culprit.access;
  // An increment builds on the other write, so it erases nothing.
  const isRelative =
    culprit.access.command !== undefined
      ? culprit.access.command !== 'set'
      : statement?.kind === 'update' &&
        statement.set.some(([, value]) => within(value).some(({ kind }) => kind === 'column'));
  const pairs = theirs.flatMap((lost) =>
    own
      .filter(({ slot, name, from }) => !isRelative && slot === lost.slot && name === lost.name && from === lost.to)
      .map((written) => ({ lost, written })),
  );
  const pair = pairs.find(({ lost, written }) => lost.to !== written.to);
  const seen = say`${reader} ${tellAct(read, run)}${read}`;
  const old = pair && tellWritten([pair.written]);
  const { noun } = wordsOf(culprit);
  const isOneTransaction = read.access.isPending && culprit.access.isPending;
  const root = {
    step: culprit.event,
    words: isOneTransaction
      ? `The isolation level lets the read go stale before this ${noun}`
      : `Nothing checks that the read still holds at this ${noun}`,
  };
  if (pair && pair.written.to === pair.lost.from)
    return {
      ...blame(
        say`${seen} and later writes ${tellAct(read, run) === `reads ${old}` ? 'that stale value' : `the stale ${old}`} back${culprit}, which erases the ${tellWritten([pair.lost])} that ${rival} has written in between${other}`,
        culprit,
        read,
      ),
      remark: `Erases ${pair.lost.name}: ${pair.lost.to}`,
      root,
    };
  const change =
    events.indexOf(other.event) < events.indexOf(read.event)
      ? say`commits ${theirs.length > 0 && other.access.kind === 'update' ? tellWritten(theirs) : `the ${nounFor(other)}`}${commitOf(other, run)}`
      : say`${tellAct(other, run)}${other}`;
  const isRepeat = !pair && pairs.length > 0;
  const deed = pair ? `overwrites that change with ${old}` : `${isRepeat ? 'also ' : ''}${tellAct(culprit, run)}`;
  return {
    ...blame(
      say`${seen}, then ${rival} ${change}, but ${reader} still relies on that read and ${deed}${culprit}`,
      culprit,
      read,
    ),
    root,
    remark: pair
      ? `Overwrites ${pair.lost.name}: ${pair.lost.to}`
      : `Doesn't know of ${isRetry ? `${rival}'s ${wordsOf(other).noun}` : owned(wordsOf(other).noun, other.actor, run)}`,
  };
}

/** Says so if only one of two attempts takes a lock, which therefore keeps nobody out. */
function findOneSidedLock(one: Act, other: Act, run: Run): { readonly words: Phrase; readonly root?: RootCause } {
  const [first, second] = [one, other].map(({ actor: { id } }) =>
    run.events.find(
      (event) =>
        event.kind === 'step' &&
        event.actor.id === id &&
        (lockTakenBy(event, run) !== undefined ||
          event.accesses.some(({ kind, statement }) => kind === 'select' && statement?.query.lock)),
    ),
  );
  if (one.actor.operation === other.actor.operation || !first === !second) return { words: [] };
  const [holder, intruder] = first ? [one, other] : [other, one];
  return {
    words: say`${who(intruder, run)} doesn't take the lock that ${who(holder, run)} takes${first ?? second}: `,
    root: { step: intruder.event, words: `Runs without the lock that ${who(holder, run)} takes` },
  };
}

/** Another attempt's step falls between two steps of one attempt. It counts most if it conflicts with both. */
export function interleaving(run: Run): Blame | undefined {
  const { events, acts, writes, runnable } = run;
  const triples = acts.flatMap((first, start) =>
    acts.slice(start + 1).flatMap((last, offset) => {
      if (last.actor.id !== first.actor.id) return [];
      const between = acts
        .slice(start + 1, start + 1 + offset)
        .filter(({ actor, isWrite, access }) => actor.id !== first.actor.id && (isWrite || access.kind === 'select'));
      return between.map((other) => {
        // The attempts fit no serial order if one acts both before and after the other on what they share.
        const theirs = acts.filter(({ actor }) => actor.id === other.actor.id);
        const follows = (act: Act): boolean => conflict(first, act) || isDeliveryOf(first, act, runnable);
        const isCycle =
          theirs.some((act) => acts.indexOf(act) > start && follows(act)) &&
          theirs.some((act) => acts.indexOf(act) < acts.indexOf(last) && conflict(act, last));
        return {
          first,
          other,
          last,
          score: isCycle ? Number(follows(other)) + Number(conflict(other, last)) : 0,
        };
      });
    }),
  );
  // Attempts also meet at a lock's key, but the data that the promise is about explains more.
  const isOnData = ({ other, last }: (typeof triples)[number]): boolean =>
    [other, last].every((act) => writes.some(({ object }) => object === act.object));
  const isStale = ({ first, other, last }: (typeof triples)[number]): boolean =>
    first.access.kind === 'select' &&
    other.isWrite &&
    other.object === first.object &&
    last.isWrite &&
    events.indexOf(last.event) > events.indexOf(first.event);
  const [best] = [2, 1].flatMap((wanted) => {
    const scored = triples.filter(({ score }) => score === wanted);
    const stale = scored.filter(isStale);
    return stale.find(isOnData) ?? scored.find(isOnData) ?? stale[0] ?? scored[0] ?? [];
  });
  if (!best) return undefined;
  const { first, other, last } = best;
  const rival = isSameTask(first.actor, other.actor) ? nameTry(other.actor, run) : who(other, run);
  const { words: lock, ...unlocked } = findOneSidedLock(first, other, run);
  if (isStale(best)) {
    // The harm may come from an earlier write than the one with which the two attempts collide.
    const found = actOnStaleRead(first, other, writes.includes(last) ? last : nextWrite(first, run)!, run);
    return { ...found, ...unlocked, words: say`${lock}${found.words}` };
  }
  const known = first.object === last.object ? other.object : undefined;
  // A write that ran before the first step stands at its commit.
  const isCommit = events.indexOf(last.event) < events.indexOf(first.event);
  const end = isCommit
    ? say`commit${commitOf(last, run)}`
    : say`${nounFor(first, known) === nounFor(last, known) ? 'next ' : ''}${nounFor(last, known)}${last}`;
  const words = say`${lock}${rival} ${tellAct(other, run)}${other} between ${mention(first, run, known)} and ${end}`;
  if (!other.isWrite) {
    const next = nextWrite(other, run);
    return {
      ...blame(say`${words}, and so sees that work half done`, next ?? other, next && other),
      ...unlocked,
      remark: next ? 'Acts on a half-done change' : 'Sees a half-done change',
    };
  }
  const result = isCommit ? '' : last.isWrite || last.access.kind === 'select' ? tellAct(last, run) : 'matches no row';
  return {
    ...blame(say`${words}${result && `, which then ${result}`}`, last, first.isWrite ? undefined : first),
    ...unlocked,
    remark: `Comes after ${owned(wordsOf(other).noun, other.actor, run)}`,
  };
}
