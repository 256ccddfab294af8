/** Runs an attempt's instructions, up to the next step before which others can act. */
import type { FlowFault } from '../../../shared/contract/flow.ts';
import { answer, end, nextStepOf, releaseAll, start, unlock } from './attempts.ts';
import { Evaluator } from './evaluate.ts';
import type { Scene, StepEvent } from './events.ts';
import { NotModeled } from './functions.ts';
import { publish } from './messages.ts';
import { ERROR, ROWS, type Failure, type Instruction, type Statement, type Step } from './program.ts';
import { recordCommit } from './replication.ts';
import { deadlockOf, isFromLockOrder } from './row-locks.ts';
import { Execution } from './statements.ts';
import { begin, close, commit } from './transactions.ts';
import { addDeliveries, type Attempt, type Transaction } from './world.ts';

/** After an instruction, the move goes on, is complete, or turns out to be impossible for now. */
type Progress = 'goes on' | 'moved' | 'blocked';

const SERVER_ERROR = 500;

/** After these, trying again can help. */
const TRANSIENT: ReadonlySet<Failure> = new Set(['serialization', 'deadlock', 'timeout'] as const);

/** Takes the attempt's next step. @returns false if it has to wait, or if the scene's mishap can't happen there */
export function advance(scene: Scene, attempt: Attempt, fault?: FlowFault): boolean {
  const { isSingleWriter, trigger } = scene.program.operations[attempt.operation]!;
  if (isSingleWriter && trigger.kind === 'request' && attempt.next === 0) {
    const isRival = (other: Attempt): boolean => other !== attempt && other.operation === attempt.operation;
    if (scene.world.attempts.some((other) => isRival(other) && other.isOwner)) return false;
    attempt.isOwner = true;
  }
  return new Turn(scene, attempt, fault).take() && scene.mishap === undefined;
}

class Turn extends Evaluator {
  private readonly attempt: Attempt;
  private fault: FlowFault | undefined;
  private step: Step | undefined = undefined;
  private event: StepEvent | undefined = undefined;
  private next: number;
  /** The lock that the step was waiting for before this move. */
  private awaited: Transaction['wants'] = undefined;
  /** After a write, the step can't be left halfway and started again. */
  private hasWritten = false;

  constructor(scene: Scene, attempt: Attempt, fault: FlowFault | undefined) {
    super(scene, attempt.request, attempt);
    this.attempt = attempt;
    this.fault = fault;
    this.next = attempt.next;
  }

  take(): boolean {
    const { instructions } = this.scene.program.operations[this.attempt.operation]!;
    for (;;) {
      const progress = this.execute(instructions[this.next++]!);
      if (progress !== 'goes on') return progress === 'moved';
    }
  }

  private execute(instruction: Instruction): Progress {
    const { scene, attempt } = this;
    switch (instruction.kind) {
      case 'step':
        return this.enter(instruction);
      case 'assign':
        attempt.variables[instruction.index] = this.valueOf(instruction.value);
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
        if (attempt.transactions.length > 0) throw new NotModeled('a transaction begins inside another one');
        begin(attempt, instruction.box, instruction.level, false);
        break;
      case 'commit':
        return attempt.transactions.every((each) => commit(scene, attempt, each))
          ? 'goes on'
          : this.fail('serialization');
      case 'rollback':
        for (const transaction of attempt.transactions) close(attempt, transaction);
        break;
      case 'lock':
      case 'unlock':
        return this.changeLock(instruction);
      case 'publish':
        publish(scene, instruction, attempt.request, attempt.variables);
        break;
      case 'ack':
        attempt.message = -1;
        break;
      case 'spawn':
        start(scene, instruction.operation, attempt.request).variables = attempt.variables.slice();
        break;
      case 'answer':
        answer(scene, attempt, Number(this.valueOf(instruction.status)));
        break;
      case 'fail':
        return this.fail(instruction.error);
      case 'wait':
        return 'blocked';
      case 'restart':
        releaseAll(scene.world, attempt);
        scene.events?.push({ kind: 'start over', actor: attempt });
        attempt.next = 0;
        return 'moved';
      case 'stop':
        end(scene.world, attempt);
        return 'moved';
    }
    return 'goes on';
  }

  private enter(step: Step): Progress {
    const { scene, attempt } = this;
    if (step.pauses) attempt.next = this.next - 1;
    if (step.pauses && this.step && !this.step.leads) return 'moved';
    this.step = step;
    if (!scene.events) return 'goes on';
    this.event = { kind: 'step', actor: attempt, step, variables: attempt.variables.slice(), notes: [] };
    if (!step.leads) [this.event.fault, this.event.mishap, this.fault] = [this.fault, scene.mishap, undefined];
    scene.events.push(this.event);
    return 'goes on';
  }

  private run(statement: Statement): Progress {
    const { scene, attempt } = this;
    const { generated } = scene.world;
    const execution = new Execution(scene, attempt, statement);
    const { transaction } = execution;
    const wants = (this.awaited ??= transaction.wants);
    const interruption = execution.run(scene.program.operations[attempt.operation]!.live[this.next]!);
    if (!interruption) {
      this.hasWritten ||= statement.kind !== 'select';
      return 'goes on';
    }
    if (interruption !== 'waits' && interruption !== 'under way') return this.abort(transaction, interruption);
    scene.world.generated = generated;
    if (this.hasWritten || this.step !== nextStepOf(scene.program, attempt)) return 'blocked';
    const isStillWaiting = wants && wants.range === transaction.wants?.range && wants.mode === transaction.wants.mode;
    if (isStillWaiting) return this.breakDeadlock(transaction);
    if (this.step.isCompound && transaction.level.reads === 'latest') transaction.snapshot = undefined;
    const leavesTrace = transaction.locks.length > 0 || transaction.snapshot !== undefined;
    if (this.step.isCompound && (transaction.isImplicit || !leavesTrace)) return 'blocked';
    if (this.event) this.event.interruption = interruption;
    return 'moved';
  }

  /** The store may pick any transaction of the circle, so each one's next move is to be the victim. */
  private breakDeadlock(transaction: Transaction): Progress {
    const { program, world } = this.scene;
    const circle = deadlockOf(this.scene, transaction);
    if (circle.length === 0) return 'blocked';
    world.hadDeadlock = program.facts.has('deadlocks');
    const isHandled = this.step!.onError && !this.step!.isCompound;
    if (isFromLockOrder(circle) && !isHandled) world.victim = this.attempt.request;
    return this.abort(transaction, 'deadlock');
  }

  /** In PostgreSQL, any error dooms the transaction. InnoDB undoes only the statement, except after a deadlock. */
  private abort(transaction: Transaction, error: Failure): Progress {
    const { box, level, isImplicit } = transaction;
    const { scansLatest } = this.scene.program.stores.get(box)!;
    if (isImplicit || !scansLatest || error === 'deadlock') close(this.attempt, transaction);
    if (!isImplicit && !scansLatest) begin(this.attempt, box, level, false).isAborted = true;
    return this.fail(error);
  }

  private fail(error: Failure): Progress {
    const { scene, attempt } = this;
    if (this.event) this.event.interruption = error;
    [attempt.variables[ROWS], attempt.variables[ERROR]] = [0, error];
    const { onError } = this.step!;
    if (onError) {
      this.next = onError.at;
      return 'goes on';
    }
    if (attempt.message >= 0 && TRANSIENT.has(error)) addDeliveries(scene.world, attempt.message, 1);
    answer(scene, attempt, SERVER_ERROR);
    end(scene.world, attempt);
    return 'moved';
  }

  /** Sets the count of rows to whether it worked. */
  private changeLock(instruction: Instruction & { kind: 'lock' | 'unlock' }): Progress {
    const { scene, attempt } = this;
    const { box } = instruction;
    const name = scene.program.slots.numberOfValue(`${box} ${this.valueOf(instruction.name)}`);
    const holder = scene.world.attempts.find(({ locks }) => locks.some((each) => each.name === name));
    if (instruction.kind === 'unlock') {
      attempt.variables[ROWS] = Number(holder === attempt);
      if (holder === attempt) unlock(scene.world, attempt, name);
      return 'goes on';
    }
    const { lasts } = instruction;
    const transaction = attempt.transactions.find((each) => each.box === box);
    // Asking for the lock is a statement, so the snapshot is older than the wait.
    if (transaction?.level.refusesChangedRows && !transaction.snapshot) {
      transaction.snapshot = [];
      if (holder && this.event) this.event.interruption = 'waits';
      if (holder) return 'moved';
    }
    attempt.variables[ROWS] = Number(!holder || (holder === attempt && lasts !== 'lease'));
    if (holder || (lasts === 'transaction' && !transaction)) return 'goes on';
    attempt.locks = [...attempt.locks, { box, name, lasts }];
    recordCommit(scene, box, [], name);
    return 'goes on';
  }
}
