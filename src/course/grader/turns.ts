/** Lets work run side by side, except for work that needs the machine to itself. */
export class Turns {
  private readonly running = new Set<Promise<unknown>>();
  /** Settles when no work is running or waiting to run alone. */
  private last: Promise<unknown> | undefined;

  /** Starts right away, unless other work is running or waiting to run alone. */
  async together<Result>(work: () => Promise<Result>): Promise<Result> {
    while (this.last) await this.last;
    const result = work();
    this.running.add(result);
    try {
      return await result;
    } finally {
      this.running.delete(result);
    }
  }

  /** Starts when all earlier work has ended. */
  async alone<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = Promise.allSettled([this.last, ...this.running]).then(work);
    const ended: Promise<unknown> = Promise.allSettled([result]).then(() => {
      if (this.last === ended) this.last = undefined;
    });
    this.last = ended;
    return result;
  }
}
