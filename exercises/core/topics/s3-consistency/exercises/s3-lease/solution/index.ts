/** A lock for one of many workers, kept in an S3 object. */
import { sleep } from 'dsim';

export interface LeaseOptions {
  /** The object that is the lock. */
  readonly key: string;
  /** Names this worker. No other one has the same name, not even this one after a restart. */
  readonly owner: string;
  /** How long a lease lasts, in milliseconds. */
  readonly duration: number;
}

/** The content of the lock object. It is never deleted, since each token follows from the last one. */
interface Lease {
  readonly owner: string;
  readonly token: number;
  /** When the lease ends. A released lock has an expired lease. */
  readonly until: number;
}

const PAUSE = 50;

export class S3Lease {
  readonly #s3: S3;
  readonly #options: LeaseOptions;
  /** The lease that this worker has, or had. */
  #mine: Lease | null = null;

  constructor(send: Send, options: LeaseOptions) {
    this.#s3 = new S3(send);
    this.#options = options;
  }

  /**
   * @returns the token of the new lease, higher than that of every lease before it; null where somebody else has the
   * lock
   */
  async acquire(): Promise<number | null> {
    for (;;) {
      const found = await this.#read();
      const last = found?.lease;
      if (last && last.until > Date.now()) {
        if (last.owner !== this.#options.owner) return null;
        // An earlier attempt has succeeded, and only its response was lost.
        this.#mine = last;
        return last.token;
      }
      const lease = this.#leaseFromNow((last?.token ?? 0) + 1);
      if (await this.#write(lease, found?.etag)) {
        this.#mine = lease;
        return lease.token;
      }
    }
  }

  /** Whether this worker may still act as the holder. It must say no before anybody else can say yes. */
  isHeld(): boolean {
    return this.#mine !== null && Date.now() < this.#mine.until;
  }

  /** Makes the lease last for its full duration again, with the same token. @returns false where the lock is lost */
  async renew(): Promise<boolean> {
    while (this.isHeld()) {
      const found = await this.#read();
      if (!found || found.lease.token !== this.#mine?.token) break;
      const lease = this.#leaseFromNow(found.lease.token);
      if (await this.#write(lease, found.etag)) {
        // The job may have ended meanwhile, and released the lock.
        if (!this.#mine) break;
        this.#mine = lease;
        return true;
      }
    }
    return false;
  }

  /** Releases the lock, so the next worker doesn't have to wait for the lease to expire. */
  async release(): Promise<void> {
    const mine = this.#mine;
    // From now on this worker doesn't act as the holder, whatever becomes of the requests.
    this.#mine = null;
    while (mine) {
      const found = await this.#read();
      if (found?.lease.token !== mine.token) return;
      if (await this.#write({ ...found.lease, until: 0 }, found.etag)) return;
    }
  }

  /** The lease counts from before the request, since the response may outlast it. */
  #leaseFromNow(token: number): Lease {
    const { owner, duration } = this.#options;
    return { owner, token, until: Date.now() + duration };
  }

  async #read(): Promise<{ readonly lease: Lease; readonly etag: string } | undefined> {
    for (;;) {
      try {
        const { Body, ETag } = await this.#s3.getObject({ Key: this.#options.key });
        return { lease: JSON.parse(Body) as Lease, etag: ETag };
      } catch (error) {
        if ((error as Error).name === 'NoSuchKey') return undefined;
        await sleep(PAUSE);
      }
    }
  }

  /** Returns false if the write may have failed. Only reading the object then shows what happened. */
  async #write(lease: Lease, etag: string | undefined): Promise<boolean> {
    const condition = etag === undefined ? { IfNoneMatch: '*' as const } : { IfMatch: etag };
    try {
      await this.#s3.putObject({ Key: this.#options.key, Body: JSON.stringify(lease), ...condition });
      return true;
    } catch {
      await sleep(PAUSE);
      return false;
    }
  }
}

// The part of Amazon's SDK that you need. Everything below is finished.

/** How requests reach S3. The tests play it. */
export type Send = (command: 'GetObject' | 'PutObject' | 'DeleteObject', input: object) => Promise<unknown>;

/**
 * Like the class of this name in `@aws-sdk/client-s3`, with one bucket, text as content, and without retries. Errors
 * have the SDK's names:
 *
 * - `NoSuchKey` (404): there is no such object, also for a request with `IfMatch`.
 * - `PreconditionFailed` (412): the condition of a PUT or DELETE doesn't hold.
 * - `ConditionalRequestConflict` (409): another write of the object was under way. Nothing was written.
 * - `SlowDown` (503): S3 is busy. Nothing was written.
 * - `TimeoutError`: no response came. The request was carried out, or it wasn't.
 */
export class S3 {
  readonly #send: Send;

  constructor(send: Send) {
    this.#send = send;
  }

  getObject(input: { readonly Key: string }): Promise<{ readonly Body: string; readonly ETag: string }> {
    return this.#request('GetObject', input);
  }

  /**
   * @param input with `IfNoneMatch: '*'` it creates an object, with `IfMatch` it replaces the one that has this ETag
   */
  putObject(input: {
    readonly Key: string;
    readonly Body: string;
    readonly IfNoneMatch?: '*';
    readonly IfMatch?: string;
  }): Promise<{ readonly ETag: string }> {
    return this.#request('PutObject', input);
  }

  deleteObject(input: { readonly Key: string; readonly IfMatch?: string }): Promise<void> {
    return this.#request('DeleteObject', input);
  }

  async #request<Output>(command: Parameters<Send>[0], input: object): Promise<Output> {
    try {
      return (await this.#send(command, input)) as Output;
    } catch (thrown) {
      const { message } = thrown as Error;
      const error = new Error(message);
      error.name = message.split(':', 1)[0]!;
      throw error;
    }
  }
}
