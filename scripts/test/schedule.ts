/** Runs jobs side by side, in an order that leaves no core idle at the end. */

export interface Scheduled {
  readonly name: string;
  /** The jobs that have to end first, if they are part of the run. */
  readonly after?: readonly string[];
  /** What only one job may use at a time. */
  readonly lock?: 'editor' | 'apt' | 'conda';
  /** Whether the job takes no lane, because it mostly waits for a download. */
  readonly isBackground?: boolean;
  /** Whether the job belongs to the first phase, as static checks and unit tests do. */
  readonly isEarly?: boolean;
  /** Whether the job starts before the others of its phase, however short it is. */
  readonly isUrgent?: boolean;
}

export interface ScheduleOptions<Job> {
  readonly lanes: number;
  /** How long a job is expected to take. */
  readonly secondsOf: (job: Job) => number;
  /** Watches the machine for a moment. While jobs wait for timers and pages, one more job may use their idle core. */
  readonly isCoreIdle?: () => Promise<boolean>;
}

/**
 * Runs the whole first phase, and the other jobs only if it has passed. Downloads start at once.
 * @param run resolves to whether the job has passed
 */
export async function schedule<Job extends Scheduled>(
  jobs: readonly Job[],
  { lanes, secondsOf, isCoreIdle }: ScheduleOptions<Job>,
  run: (job: Job) => Promise<boolean>,
): Promise<void> {
  const awaited = new Set(jobs.flatMap(({ after = [] }) => after));
  // Jobs that share a lock add up to one long job.
  const urgency = ({ name, lock, isUrgent }: Job): number =>
    isUrgent || awaited.has(name) ? 2 : Number(lock !== undefined);
  let waiting = jobs.toSorted((one, other) => urgency(other) - urgency(one) || secondsOf(other) - secondsOf(one));
  const unfinished = new Set(jobs.map(({ name }) => name));
  const running = new Map<Job, Promise<void>>();
  const lanesOf = ({ isBackground }: Job): number => (isBackground ? 0 : 1);
  const firstPhase = new Set(jobs.filter(({ isEarly }) => isEarly));
  const isLate = ({ isEarly, isBackground }: Job): boolean => !isEarly && !isBackground;
  const isDue = (job: Job): boolean => firstPhase.size === 0 || !isLate(job);
  const isReady = ({ after = [], lock }: Job): boolean =>
    !after.some((name) => unfinished.has(name)) && !(lock && [...running.keys()].some((job) => job.lock === lock));

  let hasSpareLane = false;
  while (waiting.length + running.size > 0) {
    const freeLanes = [...running.keys()].reduce((free, each) => free - lanesOf(each), lanes + Number(hasSpareLane));
    const job = waiting.find((each) => lanesOf(each) <= freeLanes && isDue(each) && isReady(each));
    if (!job) {
      hasSpareLane = (await Promise.race([...running.values(), ...(isCoreIdle ? [isCoreIdle()] : [])])) === true;
      continue;
    }
    waiting.splice(waiting.indexOf(job), 1);
    const ended = run(job).then((hasPassed) => {
      if (job.isEarly && !hasPassed) waiting = waiting.filter((each) => !isLate(each));
      firstPhase.delete(job);
      running.delete(job);
      unfinished.delete(job.name);
    });
    running.set(job, ended);
  }
}
