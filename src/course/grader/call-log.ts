/**
 * Tells the grader which method its child has called last. A child that waits for an endless loop can't send a message,
 * and it can't know beforehand which call will hang. So it overwrites one record in a file that both processes have
 * open, which costs much less than a message for each call.
 */
import { closeSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The file's descriptor in the child, after the standard streams and the IPC channel. */
const CHILD_FD = 4;
/** A record is a serial number, and then the method's name, padded with zeros. */
const [RECORD_BYTES, SERIAL_BYTES] = [256, 4];
/** Calls of the same method renew the record only this often, in milliseconds. */
const RENEWAL_MS = 200;

export interface LoggedCall {
  /** The number stays the same until another call begins. */
  readonly serial: number;
  readonly method: string;
}

/** The grader's end of the log. */
export class CallLog {
  readonly fd: number;
  private isClosed = false;

  private constructor(fd: number) {
    this.fd = fd;
  }

  /** @returns undefined if there is no temporary folder to write to. Grading works without a log */
  static open(): CallLog | undefined {
    const file = join(tmpdir(), `dsim-calls-${crypto.randomUUID()}`);
    try {
      const fd = openSync(file, 'wx+', 0o600);
      // The descriptor outlives the name, so nothing is left behind after a crash.
      unlinkSync(file);
      return new CallLog(fd);
    } catch {
      return undefined;
    }
  }

  /** @returns undefined if the child isn't running a method */
  read(): LoggedCall | undefined {
    const record = Buffer.alloc(RECORD_BYTES);
    if (!this.isClosed) readSync(this.fd, record, 0, RECORD_BYTES, 0);
    const method = record.toString('utf8', SERIAL_BYTES).replaceAll('\0', '');
    return method === '' ? undefined : { serial: record.readUInt32LE(), method };
  }

  close(): void {
    this.isClosed = true;
    closeSync(this.fd);
  }
}

/**
 * Creates the child's end of the log. The returned function takes the method, or undefined for none, and the real time.
 * @param spell writes a method's name as the learner's language does
 */
export function createCallWriter(
  spell: (method: string) => string,
  fd = CHILD_FD,
): (method: string | undefined, now: number) => void {
  const records = new Map<string | undefined, Buffer>();
  let [serial, writtenAt] = [0, -Infinity];
  let written: string | undefined;
  return (method, now) => {
    if (method === written && now - writtenAt < RENEWAL_MS) return;
    [written, writtenAt] = [method, now];
    let record = records.get(method);
    if (!record) {
      records.set(method, (record = Buffer.alloc(RECORD_BYTES)));
      if (method !== undefined) record.write(spell(method), SERIAL_BYTES);
    }
    record.writeUInt32LE(++serial >>> 0);
    try {
      writeSync(fd, record, 0, RECORD_BYTES, 0);
    } catch {
      // A full disk mustn't fail the learner's code.
    }
  };
}
