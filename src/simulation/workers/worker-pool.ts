/** Distributes the runs of scenarios over several threads, and judges histories and designs there. */
import type { FlowReport } from '#shared/contract/flow/report.ts';
import type { IntendedEffect } from '#shared/contract/flow/flow.ts';
import type { Ruling } from '#shared/contract/simulation/playground.ts';
import type { Breaks, DesignComparison, DesignReplay, ReportRow } from '#design/report/answers.ts';
import type { Step, StepResult } from '#design/report/breaks-steps.ts';
import type { FaultInjection, PlaybackStory } from '#design/report/live/playback.ts';
import { IN_PARTS } from '#engine/check/import/events.ts';
import type { Design } from '#design/run/design.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { startThread, type WorkerThread } from '#shared/os/thread.ts';
import { UserError, deserializeError } from '#shared/util/user-error.ts';
import type { Assessment } from '#design/checks/assess.ts';
import type { Check, Submission } from '#design/checks/check.ts';
import type { Batch, BatchResult } from '../scenario/batch.ts';
import type { Counterexample, FailureRef } from '../scenario/failing/counterexample.ts';
import type { JudgeOptions } from '../histories/judge.ts';
import type { ScenarioAccount } from '../scenario/account.ts';
import type { SavedSession } from '../catalog/saved.ts';
import type { WhatIfRun } from '../what-if/recount.ts';
import type {
  JudgedHistory,
  OnProgress,
  RunToOpen,
  PlayedDesign,
  WorkerReply,
  WorkerTask,
  ThreadData,
  WorkerThreadMessage,
} from './tasks.ts';

/** Answers questions about designs. Each gives undefined if the pool was stopped, and throws if a design can't run. */
export interface DesignPool {
  assess<const Checks extends readonly Check[]>(
    submission: Submission,
    checks: Checks,
    onProgress?: OnProgress,
  ): Promise<Assessment<Checks> | undefined>;
  /** @param onFound gets rows as they come, before they are checked and ranked */
  whatBreaks(design: Design, onProgress?: OnProgress, onFound?: (row: ReportRow) => void): Promise<Breaks | undefined>;
  compare(one: Design, other: Design, onProgress?: OnProgress): Promise<DesignComparison | undefined>;
  playback(design: Design, of: PlaybackStory | FaultInjection): Promise<PlayedDesign | undefined>;
  /** The run behind an answer, to open in a panel. @param text of the design */
  replay(text: string, replay: DesignReplay): Promise<SavedSession | undefined>;
}

/** Runs scenarios. */
export interface WorkerPool extends DesignPool {
  /**
   * Settles when all batches are done, or the pool was stopped.
   * @param onResult called for each batch, in no particular order
   * @throws UserError if a batch fails
   */
  carryOut(batches: readonly Batch[], onResult: (result: BatchResult) => void): Promise<void>;
  /**
   * Repeats a failing run as a counterexample. Returns undefined if the pool was stopped.
   * @throws UserError if there is no such failure
   */
  counterexample(of: FailureRef, isShrunk: boolean): Promise<Counterexample | undefined>;
  /** Describes the events of a run. Returns undefined if the pool was stopped. */
  account(scene: number, seed: number): Promise<ScenarioAccount | undefined>;
  /** Runs a what-if until its steps end. Returns undefined if the pool was stopped. */
  whatIf(scene: number, seed: number): Promise<WhatIfRun | undefined>;
  /** Plays a run to open in a panel. Returns undefined if the pool was stopped. */
  play(scene: number, seed: number): Promise<RunToOpen | undefined>;
  /** Rules on whether a level can still be won after these choices. Returns undefined if the pool was stopped. */
  rule(scene: number, choices: readonly number[]): Promise<Ruling | undefined>;
  /**
   * Checks a history against a consistency model. Returns undefined if the pool was stopped.
   * @throws UserError that says what is wrong with the history
   */
  judge(history: string, options: JudgeOptions): Promise<JudgedHistory | undefined>;
  /**
   * Searches the first flow of a drawing. Undefined if the pool was stopped.
   * @param broken an earlier version of the drawing, whose bad order a pass replays
   */
  examineFlow(text: string, effect?: IntendedEffect, broken?: string): Promise<FlowReport | undefined>;
  /** Stops all work at once. */
  stop(): void;
}

export interface PoolOptions extends ThreadOptions {
  /** The maximum number of threads. */
  readonly size: number;
}

interface ThreadOptions {
  /** The worker: `worker.ts`, or its bundle. */
  readonly script: string | URL;
  readonly scenes: readonly Scene[];
  /** The real time that a task may take without reporting progress. Slower threads are terminated. */
  readonly secondsPerTask?: number;
}

/** Does one task after the other: a thread, or a process that runs a user's program. */
export interface PoolWorker {
  /**
   * Performs a task. Returns undefined if the worker was stopped in the meantime.
   * @throws UserError if it ends by itself
   */
  do(task: WorkerTask, onProgress?: OnProgress): Promise<WorkerReply | undefined>;
  end(): void;
}

const SECONDS_PER_TASK = 300;

/** Each thread repeats the baseline and the warm-ups that a report's steps share, so more would only take memory. */
const MAX_THREADS_FOR_BREAKS = 6;

/** Counts the reports of all pools, because a thread may serve one pool after another. */
let reports = 0;

export function createPool({ size, ...thread }: PoolOptions): WorkerPool {
  return createPoolOfWorkers(() => new PoolThread(thread), size);
}

/**
 * Creates a pool of the workers that `begin` starts.
 * @param size the most workers
 */
export function createPoolOfWorkers(begin: () => PoolWorker, size: number): WorkerPool {
  return new Pool(begin, size);
}

class Pool implements WorkerPool {
  private readonly create: () => PoolWorker;
  private readonly size: number;
  private readonly idle: PoolWorker[] = [];
  private readonly all = new Set<PoolWorker>();
  private isStopped = false;

  constructor(create: () => PoolWorker, size: number) {
    this.create = create;
    this.size = size;
  }

  async carryOut(batches: readonly Batch[], onResult: (result: BatchResult) => void): Promise<void> {
    let next = 0;
    // A worker that is free takes the next batch.
    const work = async (): Promise<void> => {
      for (let batch = batches[next++]; batch; batch = batches[next++]) {
        const reply = await this.do({ kind: 'batch', batch });
        if (!reply) return;
        if (reply.kind === 'batch') onResult(reply.result);
      }
    };
    const count = Math.min(this.size, batches.length);
    try {
      await Promise.all(Array.from({ length: count }, work));
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  async counterexample(of: FailureRef, isShrunk: boolean): Promise<Counterexample | undefined> {
    const reply = await this.do({ kind: 'counterexample', of, isShrunk });
    return reply?.kind === 'counterexample' ? reply.found : undefined;
  }

  async account(scene: number, seed: number): Promise<ScenarioAccount | undefined> {
    const reply = await this.do({ kind: 'account', scene, seed });
    return reply?.kind === 'account' ? reply.account : undefined;
  }

  async whatIf(scene: number, seed: number): Promise<WhatIfRun | undefined> {
    const reply = await this.do({ kind: 'whatIf', scene, seed });
    return reply?.kind === 'whatIf' ? reply.run : undefined;
  }

  async play(scene: number, seed: number): Promise<RunToOpen | undefined> {
    const reply = await this.do({ kind: 'play', scene, seed });
    return reply?.kind === 'play' ? reply.played : undefined;
  }

  async rule(scene: number, choices: readonly number[]): Promise<Ruling | undefined> {
    const reply = await this.do({ kind: 'ruling', scene, choices });
    return reply?.kind === 'ruling' ? reply.ruling : undefined;
  }

  async judge(text: string, options: JudgeOptions): Promise<JudgedHistory | undefined> {
    const reply = await this.do({ kind: 'history', text, options });
    return reply?.kind === 'history' ? reply.judged : undefined;
  }

  async examineFlow(text: string, effect?: IntendedEffect, broken?: string): Promise<FlowReport | undefined> {
    const reply = await this.do({ kind: 'flow', text, effect, broken });
    return reply?.kind === 'flow' ? reply.report : undefined;
  }

  async assess<const Checks extends readonly Check[]>(
    submission: Submission,
    checks: Checks,
    onProgress?: OnProgress,
  ): Promise<Assessment<Checks> | undefined> {
    const reply = await this.do({ kind: 'assessment', submission, checks }, onProgress);
    return reply?.kind === 'assessment' ? (reply.assessment as Assessment<Checks>) : undefined;
  }

  async whatBreaks(
    design: Design,
    onProgress?: OnProgress,
    onFound?: (row: ReportRow) => void,
  ): Promise<Breaks | undefined> {
    const report = ++reports;
    const take = async (step: Step): Promise<StepResult | undefined> => {
      const reply = await this.do({ kind: 'breaks', design, report, step });
      return reply?.kind === 'breaks' ? reply.result : undefined;
    };
    const { spreadBreaks } = await import('./spread-breaks.ts');
    return spreadBreaks(take, Math.min(this.size, MAX_THREADS_FOR_BREAKS), { onProgress, onFound });
  }

  async compare(one: Design, other: Design, onProgress?: OnProgress): Promise<DesignComparison | undefined> {
    const reply = await this.do({ kind: 'comparison', designs: [one, other] }, onProgress);
    return reply?.kind === 'comparison' ? reply.comparison : undefined;
  }

  async playback(design: Design, of: PlaybackStory | FaultInjection): Promise<PlayedDesign | undefined> {
    const reply = await this.do({ kind: 'playback', design, of });
    return reply?.kind === 'playback' ? reply : undefined;
  }

  async replay(text: string, replay: DesignReplay): Promise<SavedSession | undefined> {
    const reply = await this.do({ kind: 'replay', text, replay });
    return reply?.kind === 'replay' ? reply.session : undefined;
  }

  stop(): void {
    this.isStopped = true;
    for (const worker of this.all) worker.end();
  }

  private async do(task: WorkerTask, onProgress?: OnProgress): Promise<WorkerReply | undefined> {
    if (this.isStopped) return undefined;
    const worker = this.idle.pop() ?? this.begin();
    const reply = await worker.do(task, onProgress);
    if (this.isStopped) return undefined;
    this.idle.push(worker);
    if (reply?.kind === 'failed') throw deserializeError(reply.error);
    return reply;
  }

  private begin(): PoolWorker {
    const worker = this.create();
    this.all.add(worker);
    return worker;
  }
}

export class PoolThread implements PoolWorker {
  private readonly thread: WorkerThread;
  private readonly seconds: number;

  constructor({ script, scenes, secondsPerTask = SECONDS_PER_TASK }: ThreadOptions) {
    this.seconds = secondsPerTask;
    this.thread = startThread({ script, input: { scenes } satisfies ThreadData });
  }

  async do(task: WorkerTask, onProgress?: OnProgress): Promise<WorkerReply | undefined> {
    const { thread, seconds } = this;
    let limit: ReturnType<typeof setTimeout> | undefined;
    try {
      return await new Promise<WorkerReply | undefined>((resolve, reject) => {
        const fail = (why: string): void => reject(new UserError(`${describeTask(task)} ${why}`));
        const restartLimit = (): void => {
          clearTimeout(limit);
          limit = setTimeout(() => {
            fail(`takes longer than ${seconds} s: ${remedyFor(task)}`);
            this.end();
          }, seconds * 1000);
        };
        thread.listen({
          message(value) {
            const message = value as WorkerThreadMessage;
            if (message.kind !== 'progress') return resolve(message);
            restartLimit();
            onProgress?.(message.progress);
          },
          error: (error, isOutOfMemory) =>
            isOutOfMemory ? fail(`runs out of memory: ${remedyFor(task)}`) : reject(error),
          exit: () => resolve(undefined),
        });
        restartLimit();
        thread.post(task);
      });
    } finally {
      clearTimeout(limit);
      thread.listen(undefined);
    }
  }

  end(): void {
    this.thread.end();
  }
}

function describeTask(task: WorkerTask): string {
  switch (task.kind) {
    case 'counterexample':
      return `The failing run with seed ${task.of.seed}`;
    case 'account':
    case 'whatIf':
    case 'play':
      return `The run with seed ${task.seed}`;
    case 'history':
      return 'The history';
    case 'ruling':
      return 'The referee’s search';
    case 'flow':
      return 'The flow';
    case 'assessment':
    case 'breaks':
    case 'comparison':
    case 'playback':
    case 'replay':
      return 'The design';
    case 'batch': {
      const { first, last } = task.batch.seeds;
      return first === last ? `The run with seed ${first}` : `One of the runs with seeds ${first} to ${last}`;
    }
  }
}

function remedyFor(task: WorkerTask): string {
  if (task.kind === 'history') return `shorten it. ${IN_PARTS}`;
  const isSearch = task.kind === 'assessment' && task.checks.every(({ kind }) => kind === 'race');
  if (task.kind === 'flow' || isSearch) return "leave out steps that don't decide the result.";
  const isDesign = 'design' in task || 'designs' in task || 'submission' in task || 'replay' in task;
  return isDesign ? 'give it fewer boxes or fewer retries.' : 'let less happen in the scenario, or end it sooner.';
}
