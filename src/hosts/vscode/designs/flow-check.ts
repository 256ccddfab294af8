/** Keeps the report on a drawing's flow up to date with each edit. */
import type { FlowReport } from '../../../shared/contract/flow-report.ts';
import { FLOW_LIMITS } from '../../../design/flow/engine/check.ts';
import type { Reading } from '../../../design/drawing/reading/reading.ts';
import { examineTask } from '../../../design/flow/examine.ts';
import type { Disposable } from '../disposables.ts';
import type { Job } from './job.ts';

/** Most flows are decided within these states, in less time than a thread takes to start. */
const WITHOUT_A_THREAD = { ...FLOW_LIMITS, states: 5_000 };

export class FlowCheck implements Disposable {
  private readonly job: Job;
  private text: string | undefined;
  private report: FlowReport | null = null;

  constructor(job: Job) {
    this.job = job;
  }

  get complaint(): string | null {
    return this.job.complaint;
  }

  /** Null until a long search has ended. */
  reportOn(text: string, reading: Reading): FlowReport | null {
    if (text === this.text) return this.report;
    this.job.stop();
    const quick = examineTask(text, undefined, reading, WITHOUT_A_THREAD);
    this.text = text;
    this.report = quick.verdict === 'undecided' ? null : quick;
    if (!this.report)
      this.job.start(
        (pool) => pool.examineFlow(text),
        (report) => (this.report = report),
      );
    return this.report;
  }

  dispose(): void {
    this.job.dispose();
  }
}
