/**
 * Runs an attempt's instructions, up to the next step before which others can act.
 *
 * Starting to wait for a row lock is a move, because it changes what others see: the statement keeps its snapshot and
 * the locks that it has so far, and it can now be part of a deadlock. Going on waiting is not. Once the lock is free,
 * the statement runs again from its start.
 */
import type { FlowFault } from '#shared/contract/flow/flow.ts';
import { answer, end, interrupt, nextStepOf, releaseAll, unlock } from './attempts.ts';
import { readClock } from './clock.ts';
import { Evaluator } from './evaluate.ts';
import type { Environment } from './environment.ts';
import type { StepEvent } from './events.ts';
import { runCommand, watch } from './keyspace.ts';
import { nack, publish } from './messages.ts';
import { ERROR, ROWS, type FlowFailure, type Instruction, type SqlStatement, type StatementStart } from './program.ts';
import { recordCommit } from './replication.ts';
import { findDeadlock, isFromLockOrder, isFromUpgrades } from './row-locks.ts';
import { disconnect } from './standby.ts';
import { Execution } from './statements.ts';
import { begin, close, commit, takeSnapshot } from './transactions.ts';
import { InvalidValue, requireKnown, NotModeled, type FlowValue } from './values.ts';
import { addDeliveries, TOUCHED, type Attempt, type Transaction } from './world.ts';

/** After an instruction, the move goes on, is complete, or turns out to be impossible for now. */
type Progress = 'goes on' | 'moved' | 'blocked';

const SERVER_ERROR = 500;

/** The failures after which a retry can help. */
const TRANSIENT: ReadonlySet<FlowFailure> = new Set(['serialization', 'deadlock', 'timeout'] as const);

/** Takes the attempt's next step. @returns false if it has to wait, or if the move's fault can't happen there */
export function advance(env: Environment, attempt: Attempt, fault?: FlowFault): boolean {
  const { isSingleWriter, trigger } = env.program.operations[attempt.operation]!;
  if (isSingleWriter && trigger.kind === 'request' && attempt.next === 0) {
    const isRival = (other: Attempt): boolean => other !== attempt && other.operation === attempt.operation;
    if (env.world.attempts.some((other) => isRival(other) && other.isOwner)) return false;
    attempt.isOwner = true;
  }
  return new Turn(env, attempt, fault).take() && env.fault === undefined;
}

class Turn extends Evaluator {
  private readonly attempt: Attempt;
  private fault: FlowFault | undefined;
  private step: StatementStart | undefined = undefined;
  private event: StepEvent | undefined = undefined;
  private next: number;
  /** The lock that the step was waiting for before this move. */
  private awaited: Transaction['wants'] = undefined;
  /** After a write, the step can't be left halfway and started again. */
  private hasWritten = false;

  constructor(env: Environment, attempt: Attempt, fault: FlowFault | undefined) {
    super(env, attempt.request, attempt);
    this.attempt = attempt;
    this.fault = fault;
    this.next = attempt.next;
  }

  take(): boolean {
    const { instructions } = this.env.program.operations[this.attempt.operation]!;
    try {
      for (;;) {
        const progress = this.execute(instructions[this.next++]!);
        if (progress !== 'goes on') return progress === 'moved';
      }
    } catch (error) {
      if (error instanceof NotModeled) error.line ??= this.step?.line;
      throw error;
    }
  }

  private execute(instruction: Instruction): Progress {
    const { env, attempt } = this;
    switch (instruction.kind) {
      case 'step':
        return this.enter(instruction);
      case 'assign':
        return this.assign(instruction);
      case 'branch':
        env.coverage?.instructions.add(instruction);
        break;
      case 'merge':
        env.coverage?.mergedCalls.add(instruction.call);
        break;
      case 'watch':
        watch(env, attempt, instruction.table, this.valueOf(instruction.key));
        break;
      case 'unwatch':
        attempt.variables[ROWS] = Number(attempt.watched !== TOUCHED);
        attempt.watched = [];
        break;
      case 'jump':
        if (!instruction.unless || !this.holds(instruction.unless)) this.next = instruction.to.at;
        break;
      case 'note':
        if (this.event) this.event.notes = instruction.values.map((value) => this.valueOf(value));
        break;
      case 'select':
      case 'insert':
      case 'update':
      case 'delete':
        return this.run(instruction);
      case 'begin':
        if (attempt.transactions.length > 0 && instruction.isImplied) break;
        if (attempt.transactions.length > 0)
          throw new NotModeled('a transaction begins inside another one', 'Commit or roll back the first one.');
        begin(attempt, instruction.box, instruction.level, false).time = env.program.timed.has(instruction)
          ? readClock(env)
          : 0;
        break;
      case 'commit':
        return this.commit();
      case 'rollback':
        for (const transaction of attempt.transactions) close(attempt, transaction);
        attempt.disconnected = undefined;
        if (this.event) this.event.hasCommitted = false;
        break;
      case 'lock':
      case 'unlock':
        return this.changeLock(instruction);
      case 'publish':
        this.event?.accesses.push({ kind: 'publish', key: instruction.queue, rows: 1 });
        publish(
          env,
          instruction,
          attempt.request,
          attempt.variables,
          instruction.deduplicationId && this.valueOf(instruction.deduplicationId),
        );
        break;
      case 'ack':
        attempt.message = -1;
        break;
      case 'nack':
        nack(env, attempt);
        break;
      case 'answer':
        answer(env, attempt, Number(this.valueOf(instruction.status)));
        break;
      case 'fail':
        return this.fail(instruction.error);
      case 'wait':
        return 'blocked';
      case 'restart':
        releaseAll(env.world, attempt);
        env.events?.push({ kind: 'start over', actor: attempt });
        attempt.next = 0;
        return 'moved';
      case 'stop':
        end(env.world, attempt);
        return 'moved';
    }
    return 'goes on';
  }

  private enter(step: StatementStart): Progress {
    const { env, attempt } = this;
    if (attempt.isLate && this.step && !this.step.leads) {
      end(env.world, attempt);
      return 'moved';
    }
    if (step.pauses) attempt.next = this.next - 1;
    if (step.pauses && this.step && !this.step.leads) return 'moved';
    this.step = step;
    if (!env.events) return 'goes on';
    this.event = { kind: 'step', actor: attempt, step, variables: attempt.variables.slice(), notes: [], accesses: [] };
    if (!step.leads) {
      // The move's fault is told once, with the first step that others can see.
      Object.assign(this.event, { fault: this.fault, variant: env.fault });
      this.fault = undefined;
    }
    env.events.push(this.event);
    return 'goes on';
  }

  private assign({ index, value }: Instruction & { kind: 'assign' }): Progress {
    try {
      this.attempt.variables[index] = this.valueOf(value);
      return 'goes on';
    } catch (error) {
      if (!(error instanceof InvalidValue) || value.kind !== 'redis') throw error;
      if (value.command.isQueued) throw new NotModeled(`inside MULTI, ${error.message}`, 'Use another key.');
      return this.fail('invalid value');
    }
  }

  protected override ticksFor(): number {
    return readClock(this.env);
  }

  protected override runRedis(...[call, operands]: Parameters<Evaluator['runRedis']>): FlowValue {
    const { world } = this.env;
    const before = world.rows;
    const reply = runCommand(this.env, call, operands, this.attempt);
    const kind = world.rows === before ? 'select' : 'update';
    this.event?.accesses.push({
      kind,
      table: call.table,
      key: String(operands[0]),
      rows: 1,
      command: call.command.name,
      options: call.command.options,
      outputs: [reply],
    });
    return reply;
  }

  private commit(): Progress {
    const { env, attempt } = this;
    if (attempt.disconnected !== undefined) return this.loseConnection('commit unknown');
    const written = attempt.transactions.find(({ writes }) => writes.length > 0);
    const wasOpen = attempt.transactions.some(({ isAborted }) => !isAborted);
    if (!attempt.transactions.every((each) => commit(env, attempt, each))) return this.fail('serialization');
    if (this.event) this.event.hasCommitted = wasOpen;
    return written ? this.confirm(written.box) : 'goes on';
  }

  /** Hears that a write is committed, unless the box fails over before its reply. */
  private confirm(box: string): Progress {
    const { env, attempt } = this;
    if (!env.program.stores.get(box)!.hasStandby || !env.strikes('lost reply')) return 'goes on';
    disconnect(env.world, box, attempt);
    return this.loseConnection('commit unknown');
  }

  /** The attempt notices a failover. If it goes on, it has a new connection, without the old one's transaction. */
  private loseConnection(error: FlowFailure): Progress {
    this.attempt.disconnected = undefined;
    return this.fail(error);
  }

  private run(statement: SqlStatement): Progress {
    const { env, attempt } = this;
    const { kind, query } = statement;
    if (attempt.disconnected === query.table.box) return this.loseConnection('disconnected');
    const execution = new Execution(env, attempt, statement);
    const { transaction } = execution;
    const wants = (this.awaited ??= transaction.wants);
    const interruption = execution.run(env.program.operations[attempt.operation]!.live[this.next]!);
    if (!interruption) {
      this.hasWritten ||= kind !== 'select';
      const rows = Number(attempt.variables[ROWS]);
      if (rows > 0) env.coverage?.instructions.add(statement);
      this.event?.accesses.push({
        kind,
        table: query.table,
        statement,
        rows,
        found: execution.found,
        outputs: statement.into.map((index) => attempt.variables[index]!),
        isPending: !transaction.isImplicit,
      });
      return kind !== 'select' && rows > 0 && transaction.isImplicit ? this.confirm(transaction.box) : 'goes on';
    }
    if (interruption === 'duplicate') this.event?.accesses.push({ kind, table: query.table, statement, rows: 0 });
    if (interruption !== 'waits' && interruption !== 'under way') return this.abort(transaction, interruption);
    if (this.hasWritten || this.step !== nextStepOf(env.program, attempt)) return 'blocked';
    const isStillWaiting = wants && wants.target === transaction.wants?.target && wants.mode === transaction.wants.mode;
    if (isStillWaiting) return this.breakDeadlock(transaction);
    if (!statement.isPlanned) {
      // A single action of a store starts afresh after a wait, so it may as well start later.
      if (transaction.level.reads === 'latest') transaction.snapshot = undefined;
      if (transaction.isImplicit || (transaction.locks.length === 0 && !transaction.snapshot)) return 'blocked';
    }
    if (this.event) this.event.interruption = interruption;
    return 'moved';
  }

  /** The store may pick any transaction of the circle, so each one's next move is to be the victim. */
  private breakDeadlock(transaction: Transaction): Progress {
    const { program, world, coverage } = this.env;
    const circle = findDeadlock(this.env, transaction);
    if (circle.length === 0) return 'blocked';
    world.hadDeadlock = program.facts.has('deadlocks');
    if (isFromLockOrder(circle) && !this.step!.handlesDeadlock) {
      if (coverage) coverage.hasDeadlock = true;
      const { request } = this.attempt;
      const isWithAnother = world.attempts.some(
        (other) => other.request !== request && other.transactions.some((each) => circle.includes(each)),
      );
      if (!program.survivesDeadlocks || !isWithAnother)
        [world.victim, world.wasUpgrade] = [request, isFromUpgrades(circle)];
    }
    return this.abort(transaction, 'deadlock');
  }

  /** In PostgreSQL, any error dooms the transaction. InnoDB undoes only the statement, except after a deadlock. */
  private abort(transaction: Transaction, error: FlowFailure): Progress {
    const { box, level, isImplicit } = transaction;
    const { isInnoDb } = this.env.program.stores.get(box)!;
    if (isImplicit || !isInnoDb || error === 'deadlock') close(this.attempt, transaction);
    if (!isImplicit && !isInnoDb) begin(this.attempt, box, level, false).isAborted = true;
    return this.fail(error);
  }

  private fail(error: FlowFailure): Progress {
    const { env, attempt } = this;
    if (this.event) this.event.interruption = error;
    [attempt.variables[ROWS], attempt.variables[ERROR]] = [0, error];
    const { onError } = this.step!;
    if (onError) {
      this.next = onError.at;
      return 'goes on';
    }
    // Clients and queues try again when a request fails in a failover.
    if (error === 'disconnected' || error === 'commit unknown') {
      interrupt(env, attempt, true);
      return 'moved';
    }
    if (attempt.message >= 0 && TRANSIENT.has(error)) addDeliveries(env.world, attempt.message, 1);
    else if (attempt.message >= 0) nack(env, attempt);
    answer(env, attempt, SERVER_ERROR);
    end(env.world, attempt);
    return 'moved';
  }

  /** Takes or releases a named lock, and sets the count of rows to whether it worked. */
  private changeLock(instruction: Instruction & { kind: 'lock' | 'unlock' }): Progress {
    const { env, attempt } = this;
    const { box } = instruction;
    if (attempt.disconnected === box) return this.loseConnection('disconnected');
    const name = env.program.slots.numberOfValue(`${box} ${requireKnown(this.valueOf(instruction.name))}`);
    const holder = env.world.attempts.find(({ locks }) => locks.some((each) => each.name === name));
    if (instruction.kind === 'unlock') {
      attempt.variables[ROWS] = Number(holder === attempt);
      if (holder === attempt) unlock(env.world, attempt, name);
      return 'goes on';
    }
    const { lasts } = instruction;
    const transaction = attempt.transactions.find((each) => each.box === box);
    if (transaction?.isAborted) return this.fail('aborted');
    if (holder === attempt && instruction.isCounted)
      throw new NotModeled('a session takes a lock that it already has', 'Release it before you take it again.');
    // Asking for the lock is a statement, so the snapshot is older than the wait.
    if (transaction?.level.refusesChangedRows && !transaction.snapshot) {
      takeSnapshot(this.env, transaction);
      if (holder && this.event) this.event.interruption = 'waits';
      if (holder) return 'moved';
    }
    attempt.variables[ROWS] = Number(!holder || (holder === attempt && lasts !== 'lease'));
    if (holder || (lasts === 'transaction' && !transaction)) return 'goes on';
    attempt.locks = [...attempt.locks, { box, name, lasts }];
    recordCommit(env, box, [], name);
    return 'goes on';
  }
}
