/** Explains a request that went to the wrong server. */
import type { RecordedEvent } from 'dsim/grading';

export const ERRORS_IN_A_ROW = 3;
export const TIME_OUT = 10_000;

/** What the balancer should know about a server. */
export interface Server {
  readonly name: string;
  open: number;
  errors: number;
  /** The end of the server's latest ejection; 0 if there was none. */
  backAt: number;
  readonly requests: Forwarded[];
  /** The request whose error began the latest ejection. */
  ejection?: Forwarded;
  /** The earlier server of the same name, which has left the list. */
  readonly predecessor: Server | undefined;
}

export interface Forwarded {
  readonly event: RecordedEvent | undefined;
  /** What the response has meant for the server; undefined while the request is open. */
  effect?: string;
}

/** The balancer uses a server that is out, avoids one that isn't, or picks a busier one among the right ones. */
export type Symptom = 'used' | 'avoided' | 'miscounted';

interface Choice {
  readonly now: number;
  readonly servers: readonly Server[];
  /** The servers that may get requests. */
  readonly usable: readonly Server[];
  readonly chosen: Server;
  /** The names of the servers that got at least one of many further requests. */
  readonly reached: ReadonlySet<string>;
  readonly hasSeenErrors: boolean;
}

interface Diagnosis {
  readonly symptom: Symptom;
  /** The servers that the message is about. */
  readonly subjects: readonly Server[];
  readonly message: string;
  readonly hint: string;
}

export const USE_ALL = 'When more than half of the listed servers are ejected, fail open and choose among all of them.';

export function diagnose({ now, servers, usable, chosen, reached, hasSeenErrors }: Choice): Diagnosis {
  const out = servers.filter(({ backAt }) => backAt > now);
  const share = `Ejected servers: ${out.length} of ${servers.length}`;
  if (!usable.includes(chosen)) {
    const cause =
      chosen.errors > ERRORS_IN_A_ROW
        ? 'its first response after an ejection was an error'
        : 'it had its third consecutive error';
    return {
      symptom: 'used',
      subjects: [chosen],
      message: `A request went to "${chosen.name}", which should be ejected: ${cause} ${now - chosen.backAt + TIME_OUT} ms ago. ${share}.`,
      hint:
        2 * (out.length + 1) > servers.length
          ? 'Did that error eject it? If so, check when you fail open: that applies only if more than half of the listed servers are ejected right now.'
          : 'Does that error eject the server for ten seconds, whatever happens in the meantime?',
    };
  }
  const avoided = usable.find(({ name }) => !reached.has(name));
  if (avoided) {
    const message = `"${avoided.name}" gets no requests, however busy the others are.`;
    if (out.includes(avoided))
      return {
        symptom: 'avoided',
        subjects: [avoided],
        message: `${message} ${share}, so all of them should get requests.`,
        hint: USE_ALL,
      };
    return {
      symptom: 'avoided',
      subjects: [avoided],
      message: `${message} ${sayHealth(avoided, now)}`,
      hint: hasSeenErrors
        ? 'The balancer treats it like an ejected server. Which responses did you count against it, and when does its ejection end?'
        : 'Do you compare all listed servers, and count a request as open before you wait for its response?',
    };
  }
  const idlest = usable.reduce((best, other) => (other.open < best.open ? other : best));
  return {
    symptom: 'miscounted',
    subjects: [chosen, idlest],
    message: `A request went to "${chosen.name}", although "${idlest.name}" has fewer open requests: ${idlest.open} against ${chosen.open}.`,
    hint:
      2 * out.length > servers.length
        ? 'More than half of the servers are ejected. When you fail open, do you still count open requests, and choose the server with the fewest?'
        : 'Choose by the number of open requests alone. It goes up when a request is sent, and down exactly once when its response arrives.',
  };
}

function sayHealth({ errors, backAt }: Server, now: number): string {
  if (errors >= ERRORS_IN_A_ROW) return `Its ejection ended ${now - backAt} ms ago, so it should get requests again.`;
  return `It shouldn’t be ejected, because its count of consecutive errors is ${errors}.`;
}
