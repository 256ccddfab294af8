/** Explains a failure by the steps of its run. Each sentence says what the run has recorded. */
import { asCode, listed } from '#shared/util/text.ts';
import { sharesSlot, slotsOf, tellAct, tellWritten, writtenBy } from './act-values.ts';
import { actsIn, isSameTask, wordsOf, type Act } from './acts.ts';
import {
  answerOf,
  blame,
  commitOf,
  mention,
  nameTry,
  nextWrite,
  nounFor,
  owned,
  tellTry,
  who,
  type Blame,
  type RootCause,
  type Run,
} from './blame.ts';
import { nextStepOf } from './engine/attempts.ts';
import type { Counterexample } from './engine/check.ts';
import type { FlowActor } from './engine/events.ts';
import { within } from './engine/liveness.ts';
import { tellFaultClause } from './faults.ts';
import { harmOf } from './harm.ts';
import type { FlowFlaw } from './judges.ts';
import { OUTSIDE } from './language/assembly.ts';
import { say, type Phrase } from './phrase.ts';
import { crossedWrites, earlyMessage, expiredLock, interleaving, uncheckedWrite } from './race-causes.ts';
import { findRootCause } from './root-cause.ts';
import type { Runnable } from './runnable.ts';
import { findSkips, intentOf, type Skip } from './skips.ts';
import { repeatsOf } from './story.ts';

export interface Cause extends Blame {
  readonly skips: readonly Skip[];
}

/** The patterns that explain a failure, the most specific first. Some always have the same remark. */
const PATTERNS: readonly (readonly [pattern: (run: Run) => Blame | undefined, remark?: string])[] = [
  [deadlockVictim, 'Loses the deadlock'],
  [lostWrite, 'No replica has that write'],
  [staleRead],
  [lateCall, 'The first call is still on its way'],
  [overtakenCall, 'Lands too late'],
  [unknownCommit, 'But the commit took effect'],
  [repeatedWrite],
  [olderMessage, 'Overwrites the newer value'],
  [retrySkips],
  [retryFindsNothing],
  [retryGivesUp],
  [partialWrite, 'Changes only some of the rows'],
  [oldSnapshot, 'The snapshot is out of date'],
  [expiredLock],
  [uncheckedWrite],
  [earlyMessage],
  [crossedWrites],
  [interleaving],
  [skippedWrite],
  [rolledBackWrite, 'Undoes only part of the work'],
  [lateCommit, 'Misses an uncommitted write'],
  [overwrite],
  [uncommittedWrite, 'Nothing was committed'],
  [idleWrite, 'Changes nothing'],
  [failedCall, 'Leaves its work behind'],
  [lastWrite],
];

export function explainSteps(counterexample: Counterexample<FlowFlaw>, runnable: Runnable): Cause {
  const { events, damage } = counterexample;
  const skips = findSkips(events, harmOf(damage, runnable), runnable);
  const acts = actsIn(events, runnable);
  const all = acts.filter(({ isWrite }) => isWrite);
  const tables = damage?.kind === 'invariant' ? damage.invariant.tables : [];
  const relevant = all.filter(({ access }) => access.table && tables.includes(access.table));
  const run = { events, acts, writes: relevant.length > 0 ? relevant : all, skips, runnable };
  let found = explainBlockage(counterexample, run);
  for (const [pattern, remark] of PATTERNS) {
    if (found) break;
    found = pattern(run);
    if (found && remark) found = { remark, ...found };
  }
  if (!found) return { ...blame(say`none of the statements that run changes anything`), skips };
  return { ...withSequel(found, run), root: findRootCause(run, found.culprit) ?? found.root, skips };
}

/** Adds the write of a third party that finishes the harm, because it finds the wrong value. */
function withSequel(found: Blame, run: Run): Blame {
  const { acts, writes } = run;
  const culprit = acts.find(({ event, isWrite }) => isWrite && event === found.culprit);
  const last = writes.at(-1);
  if (!culprit || !last || last.time <= culprit.time) return found;
  const shared = slotsOf(culprit, run).filter((slot) => slotsOf(last, run).includes(slot));
  const isNamed = acts.some(({ actor, event }) => isSameTask(actor, last.actor) && found.words.includes(event));
  if (isNamed || shared.length === 0) return found;
  return {
    ...found,
    words: say`${found.words}; ${who(last, run)} finds that and ${tellAct(last, run, shared)}${last}`,
    wrong: [culprit, last],
  };
}

function explainBlockage({ damage, events, end }: Counterexample<FlowFlaw>, run: Run): Blame | undefined {
  if (damage?.kind !== 'stuck') return undefined;
  const steps = events.filter((event) => event.kind === 'step');
  const aborted = steps.filter(({ interruption }) => interruption === 'deadlock');
  const waiting = end.attempts
    .filter(({ transactions }) => damage.why === 'deadlock' || transactions.some(({ wants }) => wants))
    .map((actor) => ({ actor, step: nextStepOf(run.runnable.program, actor) }));
  const parties = [...aborted, ...waiting].map(({ actor, step }) => {
    const event = steps.findLast((each) => each.step === step && each.actor.id === actor.id);
    return say`${owned(intentOf(step, actor, run.runnable)?.words ?? 'request for a lock', actor, run)}${event}`;
  });
  if (parties.length < 2) return undefined;
  const others = parties.slice(1).flatMap((party, at) => (at === 0 ? party : say` and ${party}`));
  const words = say`${parties[0]} and ${others} wait for each other's locks, which is a deadlock`;
  return { ...blame(words, aborted[0]), remark: 'Loses the deadlock' };
}

/** A deadlock has rolled an attempt back, and its client gets an error. */
function deadlockVictim(run: Run): Blame | undefined {
  const { events, runnable } = run;
  const aborted = events.findLast((event) => event.kind === 'step' && event.interruption === 'deadlock');
  if (aborted?.kind !== 'step') return undefined;
  const { actor, step } = aborted;
  const answer = events.findLast((event) => event.kind === 'answer' && event.actor.request === actor.request);
  if (answer?.kind !== 'answer' || answer.status < 400) return undefined;
  const noun = intentOf(step, actor, runnable)?.words ?? 'read';
  return blame(
    say`${owned(noun, actor, run)}${aborted} is rolled back in a deadlock, and the request ends with a ${answer.status}`,
    aborted,
  );
}

function lostWrite(run: Run): Blame | undefined {
  const failover = run.events.find((event) => event.kind === 'failover' && event.writes > 0);
  if (failover?.kind !== 'failover') return undefined;
  const last = run.events
    .slice(0, run.events.indexOf(failover))
    .findLast(
      (event) =>
        event.kind === 'step' &&
        event.step.box === failover.box &&
        (event.accesses.length === 0 || run.acts.some((act) => act.event === event && act.isWrite)),
    );
  if (last?.kind !== 'step') return undefined;
  const act = run.acts.find(({ event }) => event === last);
  const noun = act ? nounFor(act) : last.hasCommitted ? 'commit' : 'lock';
  const next = run.acts.find(
    ({ event, object }) => object === act?.object && run.events.indexOf(event) > run.events.indexOf(failover),
  );
  const then = next && say`, so ${mention(next, run, next.object)} doesn't see it`;
  return {
    ...blame(
      say`a failover of ${run.runnable.boxes.label(failover.box)}${failover} loses ${owned(noun, last.actor, run)}${last}, which no replica has yet${then}`,
      failover,
    ),
    root: { step: last, words: `Relies on this ${noun} before a replica has it` },
  };
}

function staleRead(run: Run): Blame | undefined {
  const { events, acts } = run;
  const lag = events.findIndex(({ kind }) => kind === 'lag');
  const read = lag < 0 ? undefined : acts.find(({ event }) => events.indexOf(event) > lag);
  if (!read) return undefined;
  const missed = acts.slice(0, acts.indexOf(read)).findLast(({ isWrite, object }) => isWrite && object === read.object);
  const lack = missed ? say`doesn't have ${mention(missed, run, read.object)} yet` : say`is behind`;
  const next = nextWrite(read, run);
  const then = next && say`, and therefore ${tellAct(next, run)}${next}`;
  return {
    ...blame(
      say`${who(read, run)} ${tellAct(read, run)}${read} on a replica that ${lack}${then}`,
      next ?? read,
      next && read,
    ),
    remark: next ? "Acts on the replica's stale data" : 'The replica is behind',
    root: { step: read.event, words: 'Trusts a replica that can lag' },
  };
}

/** A query misses a commit, because an earlier statement of its transaction has fixed the snapshot. */
function oldSnapshot(run: Run): Blame | undefined {
  const { events, acts, writes, runnable } = run;
  for (const [index, read] of acts.entries()) {
    if (read.access.kind !== 'select' || !read.event.readsOldSnapshot) continue;
    const first = events
      .slice(0, events.indexOf(read.event))
      .findLast((event) => event.kind === 'step' && event.actor.id === read.actor.id && event.takesSnapshot);
    const missed = acts
      .slice(0, index)
      .findLast((act) => writes.includes(act) && act.object === read.object && act.actor.id !== read.actor.id);
    if (first?.kind !== 'step' || first.step === read.event.step || !missed) continue;
    const isInnoDb = runnable.program.stores.get(read.access.table!.box)!.isInnoDb;
    const next = nextWrite(read, run);
    return blame(
      say`${mention(read, run)} misses ${mention(missed, run, read.object)}, because the transaction's first ${isInnoDb ? 'plain read' : 'statement'}, ${asCode(first.step.text)}${first}, fixed its snapshot before that commit`,
      next ?? read,
      next ? read : first,
    );
  }
  return undefined;
}

function lateCall(run: Run): Blame | undefined {
  const { acts } = run;
  for (const [index, lookup] of acts.entries()) {
    if (!lookup.event.step.isLookup || lookup.event.notes[0] !== 'none') continue;
    const [next, ...later] = acts
      .slice(index + 1)
      .filter(({ actor, isWrite }) => isWrite && actor.id === lookup.actor.id);
    const call = acts
      .slice(index)
      .find((act) => act.isWrite && act.object === lookup.object && act !== next && !later.includes(act));
    if (next && call)
      return blame(
        say`${mention(call, run)} lands after ${who(lookup, run)} has looked it up and found none${lookup}`,
        next,
        lookup,
      );
  }
  return undefined;
}

/** A call lands after its sender has given up on it, and has done something else. */
function overtakenCall(run: Run): Blame | undefined {
  const { events, acts } = run;
  const late = acts.find(({ actor, isWrite }) => actor.isLate && isWrite);
  if (!late) return undefined;
  const sent = events.findIndex((event) => event.kind === 'step' && event.variant === 'late call');
  const later = acts
    .slice(0, acts.indexOf(late))
    .filter(
      ({ isWrite, event }) => isWrite && event.step !== late.event.step && sent >= 0 && events.indexOf(event) > sent,
    );
  const overtaking = later.findLast(({ object }) => object === late.object) ?? later.at(-1);
  return (
    overtaking &&
    blame(
      say`${mention(late, run)} lands only after the ${overtaking.object === late.object ? 'later ' : ''}${nounFor(overtaking, late.object)}${overtaking}`,
      late,
    )
  );
}

/** A write finds fewer rows than it did for another request, and its attempt keeps the rest. */
function partialWrite(run: Run): Blame | undefined {
  const { acts, runnable } = run;
  const writes = acts.filter(({ isWrite, actor }) => isWrite && !runnable.program.workers.includes(actor.request));
  for (const [index, act] of writes.entries()) {
    const whole = writes
      .slice(0, index)
      .find(({ event, access }) => event.step === act.event.step && access.rows > act.access.rows);
    if (whole)
      return blame(
        say`${mention(act, run)} changes only ${act.access.rows} of ${whole.access.rows} rows, and that is kept`,
        act,
      );
  }
  return undefined;
}

/** An attempt goes on after an error, although its write is committed. */
function unknownCommit(run: Run): Blame | undefined {
  const { events, acts } = run;
  const lost = events.findIndex((event) => event.kind === 'step' && event.variant === 'lost reply');
  const commit = events[lost];
  if (commit?.kind !== 'step') return undefined;
  const next = acts.find(
    ({ event, actor, isWrite }) => isWrite && actor.id === commit.actor.id && events.indexOf(event) > lost,
  );
  const answer = answerOf(commit.actor, run);
  const known = say`${owned('commit', commit.actor, run)}${commit} has taken effect although a failover loses its reply`;
  if (next) return blame(say`${known}, but the ${nounFor(next)}${next} still follows`, next, commit);
  if (!answer || answer.status < 400) return undefined;
  return blame(say`${known}, but the request ends with a ${answer.status}${answer}`, answer, commit);
}

function repeatedWrite(run: Run): Blame | undefined {
  const { events, acts, writes, runnable } = run;
  const isWorker = ({ operation }: FlowActor): boolean =>
    runnable.program.operations[operation]!.trigger.kind === 'poll';
  // Polls take the same steps for different rows, so one repeats another only if that crashed or left no trace in a table.
  const repeats = (later: FlowActor, earlier: FlowActor): boolean =>
    isWorker(later)
      ? events.some((event) => event.kind === 'crash' && event.actor.id === earlier.id) ||
        !acts.some(({ actor, isWrite, access }) => actor.id === earlier.id && isWrite && access.table?.isPolled)
      : isSameTask(later, earlier) && repeatsOf(later, events) > 0;
  const originOf = (act: Act): Act | undefined =>
    writes
      .slice(0, writes.indexOf(act))
      .findLast(
        ({ event, actor }) => event.step === act.event.step && actor.id !== act.actor.id && repeats(act.actor, actor),
      );
  const again = writes.findLast(originOf);
  if (!again) return undefined;
  const first = originOf(again)!;
  const [change] = writtenBy(again, run).filter(({ from, to }) => from !== undefined && from !== to);
  const result = change ? ` and takes ${asCode(change.name)} from ${change.from} to ${change.to}` : '';
  const isRetry = !isWorker(again.actor) && isSameTask(first.actor, again.actor);
  const done = isRetry ? `the ${tellTry(first.actor, run)}` : who(first, run);
  const repeated = say`${isWorker(again.actor) ? 'a later poll' : nameTry(again.actor, run)} repeats the ${nounFor(again)}${again}${result}, although ${done} has already made it${first}`;
  const marked = { remark: 'Repeats the work', origin: first.event };
  // A retry may recognize itself by a column that the first attempt has set, unless somebody else sets it too.
  const marks = overwrittenColumns(again).filter((column) => readsColumn(again, column, runnable));
  const erases = (act: Act): boolean => overwrittenColumns(act).some((column) => marks.includes(column));
  const eraser = writes
    .slice(writes.indexOf(first), writes.indexOf(again))
    .find((act) => act.actor.request !== again.actor.request && act.access.table === again.access.table && erases(act));
  const root = { step: again.event, words: `The ${wordsOf(again).noun} isn't idempotent` };
  if (!eraser) return { ...blame(repeated, again), ...marked, root, ...missedMarker(repeated, again, first, run) };
  const erased = overwrittenColumns(eraser).filter((column) => marks.includes(column));
  const names = listed(erased.map((column) => asCode(again.access.table!.columns[column]!)));
  return {
    ...blame(
      say`${repeated}, because ${who(eraser, run)} has overwritten ${names}${eraser}, which the repeat checks`,
      again,
    ),
    ...marked,
  };
}

/** A repeat looks for the first attempt's marker before that attempt has written it. */
function missedMarker(repeated: Phrase, again: Act, first: Act, run: Run): Partial<Blame> {
  for (const check of run.acts) {
    if (check.actor.id !== again.actor.id || check.access.kind !== 'select' || check.time > again.time) continue;
    const marker = run.acts.find(
      ({ isWrite, actor, object, time }) =>
        isWrite && actor.id === first.actor.id && object === check.object && time > check.time,
    );
    if (marker)
      return {
        words: say`${repeated}, because it checks ${check.object}${check} before the ${tellTry(first.actor, run)} has written it${marker}`,
        root: { step: check.event, words: `The check and the ${wordsOf(again).noun} aren't atomic` },
      };
  }
  return {};
}

/** A consumer gets a message after a newer one, and overwrites what that has written. */
function olderMessage(run: Run): Blame | undefined {
  const { events, acts, writes } = run;
  const positionOf = ({ actor }: Act): number =>
    events
      .find((event) => event.kind === 'start' && event.actor.id === actor.id)!
      .after!.attempts.find(({ id }) => id === actor.id)?.message ?? -1;
  const last = writes.at(-1);
  if (!last || positionOf(last) < 0 || overwrittenColumns(last).length === 0) return undefined;
  // A consumer that reads the row first may check its version, and then its race is the cause.
  if (acts.some(({ actor, object, isWrite }) => actor.id === last.actor.id && object === last.object && !isWrite))
    return undefined;
  const newer = writes.findLast((act) => act.event.step === last.event.step && positionOf(act) > positionOf(last));
  if (!newer || !sharesSlot(newer, last, run)) return undefined;
  return {
    ...blame(
      say`${who(newer, run)} ${tellAct(newer, run)} for the newer message${newer}, and then ${tellAct(last, run)} for the older one${last}`,
      last,
    ),
    root: { step: last.event, words: 'Nothing rejects an older message' },
  };
}

const markedEarly = ({ event }: Act, { intent }: Skip): RootCause => ({
  step: event,
  words: `Marks the work as done before the ${intent.words}`,
});

/** A repeated attempt finds what the first one has left behind, and takes the work for done. */
function retrySkips(run: Run): Blame | undefined {
  for (const skip of run.skips) {
    const read = run.acts.find(({ event }) => event === skip.follows);
    const left =
      read &&
      run.acts.find(
        ({ isWrite, actor, object }) =>
          isWrite && object === read.object && isSameTask(actor, skip.actor) && actor.id !== skip.actor.id,
      );
    if (left && !read.isWrite)
      return {
        ...blame(
          say`the ${tellTry(left.actor, run)}'s ${nounFor(left)}${left} is still there, so the ${tellTry(skip.actor, run)} finds it${read}, takes the work for done and skips the ${skip.intent.words}${skip}`,
          skip,
          read,
        ),
        remark: `The ${tellTry(left.actor, run)} never got this far`,
        root: markedEarly(left, skip),
      };
  }
  return undefined;
}

/** The columns that an update sets without regard to what the row had. */
function overwrittenColumns({ access: { statement } }: Act): number[] {
  if (statement?.kind !== 'update') return [];
  return statement.set.flatMap(([column, value]) =>
    within(value).some(({ kind }) => kind === 'column') ? [] : column,
  );
}

/** Whether an act's operation selects or tests a column of its table. */
function readsColumn({ actor, access: { table } }: Act, column: number, { program }: Runnable): boolean {
  return program.operations[actor.operation]!.instructions.flatMap((each) =>
    'query' in each && each.query.table === table ? [each.query.where, ...each.query.outputs] : [],
  )
    .flatMap(within)
    .some((each) => each.kind === 'column' && each.index === column);
}

function retryFindsNothing(run: Run): Blame | undefined {
  const { acts, runnable } = run;
  const idle = acts.find(
    (act, index) =>
      act.access.kind !== 'select' &&
      act.access.rows === 0 &&
      !runnable.program.workers.includes(act.actor.request) &&
      acts
        .slice(0, index)
        .some(({ event, actor, isWrite }) => isWrite && event.step === act.event.step && isSameTask(actor, act.actor)),
  );
  const first = acts.find(
    ({ event, actor, isWrite }) => isWrite && event.step === idle?.event.step && isSameTask(actor, idle.actor),
  );
  if (!idle || !first) return undefined;
  const answer = answerOf(idle.actor, run);
  const skip = run.skips.find(({ actor }) => actor.id === idle.actor.id);
  const earlier = tellTry(first.actor, run);
  const words = say`${nameTry(idle.actor, run)} changes no row${idle}, because the ${earlier}'s ${nounFor(first)} has already taken effect${commitOf(first, run) ?? first}`;
  if (skip && (!answer || answer.status < 400))
    return {
      ...blame(say`${words}, so it takes the work for done and skips the ${skip.intent.words}${skip}`, skip),
      remark: `The ${earlier} never got this far`,
      root: markedEarly(first, skip),
      origin: first.event,
    };
  if (!answer || answer.status < 400)
    return { ...blame(words, idle), remark: `Runs into its own ${earlier}`, origin: first.event };
  return {
    ...blame(say`${words}, so ${who(idle, run)} is told that the request has failed${answer}`, answer),
    remark: `But the ${earlier} took effect`,
    origin: commitOf(first, run) ?? first.event,
    reply: answer,
  };
}

/** A retry reads what the first attempt has written, and answers without writing anything. */
function retryGivesUp(run: Run): Blame | undefined {
  const { events, acts } = run;
  const writes = acts.filter(({ isWrite }) => isWrite);
  for (const answer of events.filter((event) => event.kind === 'answer')) {
    const own = acts.filter(({ actor }) => actor.id === answer.actor.id);
    const first = writes.find(
      (write) =>
        isSameTask(write.actor, answer.actor) &&
        own.some((act) => act.object === write.object && acts.indexOf(act) > acts.indexOf(write)),
    );
    const read = own.find(({ object }) => object === first?.object);
    if (first && !own.some(({ isWrite }) => isWrite))
      return {
        ...blame(
          say`${nameTry(answer.actor, run)} ${tellAct(read!, run)}${read} after the ${tellTry(first.actor, run)}'s ${wordsOf(first).noun} has taken effect${first}, and ends with a ${answer.status}${answer}`,
          answer,
          read,
        ),
        ...(answer.status >= 400 && { remark: `But the ${tellTry(first.actor, run)} took effect`, reply: answer }),
      };
  }
  return undefined;
}

/** An attempt was cut short, and nothing has made up for the next of its writes. */
function skippedWrite(run: Run): Blame | undefined {
  const cut = run.events.find(
    (event) => event.kind === 'crash' || (event.kind === 'step' && event.fault === 'failover'),
  );
  const skip = cut && 'actor' in cut ? run.skips.find(({ actor }) => isSameTask(actor, cut.actor)) : undefined;
  return (
    skip && {
      ...blame(say`the ${skip.intent.words} never happens${skip}, and nothing makes up for it`, skip),
      remark: 'Nothing makes up for it',
    }
  );
}

/** A crash undoes a transaction, but not what the attempt has done outside it. */
function rolledBackWrite(run: Run): Blame | undefined {
  const { events, acts } = run;
  for (const crash of events) {
    if (crash.kind !== 'crash') continue;
    const own = acts.filter(({ actor }) => actor.id === crash.actor.id);
    const undone = own.find(({ access, isWrite }) => access.kind !== 'select' && access.rows > 0 && !isWrite);
    const kept = own.findLast(({ isWrite }) => isWrite);
    if (undone && kept)
      return blame(
        say`${tellFaultClause(crash, events, run.runnable)}${crash} before the commit, so the ${nounFor(undone)}${undone} is rolled back, whereas the ${nounFor(kept)}${kept} stays`,
        crash,
      );
  }
  return undefined;
}

/** A query runs between another attempt's write and its commit. */
function lateCommit(run: Run): Blame | undefined {
  const { events, acts } = run;
  for (const [index, read] of acts.entries()) {
    if (read.access.kind !== 'select') continue;
    const missed = acts
      .slice(index)
      .find(
        ({ event, actor, object, isWrite }) =>
          isWrite &&
          object === read.object &&
          actor.id !== read.actor.id &&
          events.indexOf(event) < events.indexOf(read.event),
      );
    if (missed)
      return blame(
        say`${who(read, run)} ${tellAct(read, run)}${read}, because ${mention(missed, run, read.object)} is committed only later${commitOf(missed, run)}`,
        nextWrite(read, run) ?? read,
        nextWrite(read, run) && read,
      );
  }
  return undefined;
}

/** A write changes what somebody else has changed before. */
function overwrite(run: Run): Blame | undefined {
  const { writes, runnable } = run;
  const isOwn = ({ event }: Act): boolean => event.step.line !== undefined;
  const earlierThan = (act: Act): Act | undefined =>
    writes
      .slice(0, writes.indexOf(act))
      .findLast(({ actor, object }) => actor.request !== act.actor.request && object === act.object);
  const overwrites = writes.filter((act) => isOwn(act) && earlierThan(act));
  // A second call to a provider overwrites nothing, so a write to a table explains more.
  const last =
    overwrites.find((act) => unreadColumns(earlierThan(act)!, act, runnable).length > 0) ??
    overwrites.findLast(({ access }) => access.table?.box !== OUTSIDE) ??
    overwrites.at(-1);
  const earlier = last && earlierThan(last);
  if (!last || !earlier) return undefined;
  const unread = unreadColumns(earlier, last, runnable).map(asCode);
  const act = say`${who(last, run)} ${tellAct(last, run)}${last}`;
  const lost = writtenBy(last, run).flatMap(({ name, from, to }) =>
    from !== undefined && from !== to && writtenBy(earlier, run).some((each) => each.name === name && each.to === from)
      ? { name, to: from }
      : [],
  );
  const remark = lost[0]
    ? `Overwrites ${lost[0].name}: ${lost[0].to}`
    : `Ignores ${owned(wordsOf(earlier).noun, earlier.actor, run)}`;
  if (unread.length > 0)
    return {
      ...blame(
        say`${who(earlier, run)} ${tellAct(earlier, run)}${earlier}, and then ${act} without checking ${listed(unread, 'or')}`,
        last,
      ),
      remark,
    };
  const replaces = last.access.found?.some(({ slot }) => earlier.access.found?.some((each) => each.slot === slot));
  if (replaces && overwrittenColumns(last).length + Number(last.access.kind === 'insert') > 0)
    return {
      ...blame(
        say`${act}, which overwrites ${lost[0] ? `the ${tellWritten(lost)} that` : 'what'} ${who(earlier, run)} has written${earlier}`,
        last,
      ),
      remark,
    };
  return {
    ...blame(
      say`${act} in spite of ${owned(`earlier ${nounFor(earlier, last.object)}`, earlier.actor, run)}${earlier}`,
      last,
    ),
    remark,
  };
}

/** The columns that one write sets, if the other write's operation neither selects nor tests any of them. */
function unreadColumns({ access }: Act, other: Act, runnable: Runnable): string[] {
  const { statement, table } = access;
  if (statement?.kind !== 'update' || !table) return [];
  const columns = statement.set.map(([column]) => column);
  const isRead = columns.some((column) => readsColumn({ ...other, access }, column, runnable));
  return isRead || table.checks.length > 0 ? [] : columns.map((column) => table.columns[column]!);
}

/** A request succeeds, although it has rolled its write back by returning before a commit. */
function uncommittedWrite(run: Run): Blame | undefined {
  const { events, acts } = run;
  for (const act of acts.filter(({ access, isWrite }) => access.isPending && access.kind !== 'select' && !isWrite)) {
    const later = events
      .slice(events.indexOf(act.event))
      .filter((event) => 'actor' in event && event.actor.id === act.actor.id);
    const answer = later.find((event) => event.kind === 'answer');
    const isEnded = later.some(
      (event) => event.kind === 'step' && (event.hasCommitted === false || event.interruption),
    );
    if (act.access.rows > 0 && !isEnded && answer && answer.status < 400)
      return blame(
        say`${who(act, run)} gets a ${answer.status}${answer} before any ${asCode('commit')}, so the ${nounFor(act)}${act} is rolled back`,
        answer,
      );
  }
  return undefined;
}

function idleWrite(run: Run): Blame | undefined {
  for (const act of run.acts.filter(({ access }) => access.kind !== 'select' && access.rows === 0)) {
    const answer = answerOf(act.actor, run);
    if (answer && act.event.step.line !== undefined)
      return blame(say`${mention(act, run)} changes no row, and the request ends with a ${answer.status}`, act);
  }
  return undefined;
}

/** A request fails with its call, and leaves behind what it has done. */
function failedCall(run: Run): Blame | undefined {
  const { acts } = run;
  const call = acts.findLast(({ event }) => event.fault === 'decline' || event.variant === 'no response');
  const answer = call && answerOf(call.actor, run);
  const own = acts.filter(({ isWrite, actor }) => isWrite && actor.id === call?.actor.id);
  if (!answer || answer.status < 400 || own.at(-1) !== call) return undefined;
  const left = call.event.fault === 'decline' ? own.at(-2) : call;
  const words =
    left && say`the request ends with a ${answer.status}${answer}, but nothing undoes ${mention(left, run)}`;
  return words && blame(words, answer);
}

function lastWrite(run: Run): Blame | undefined {
  const { events, writes } = run;
  const last = writes.at(-1);
  if (!last) return undefined;
  const answer = events.find((event) => event.kind === 'answer' && event.actor.request === last.actor.request);
  const end = answer?.kind === 'answer' ? `, and the request ends with a ${answer.status}` : '';
  // Nothing says that this write is the wrong one.
  return {
    ...blame(say`the last step that affects ${last.object} is ${mention(last, run, last.object)}${end}`, last),
    wrong: [],
  };
}
