/** Explains a request that went to the wrong server. */

export const ERRORS_IN_A_ROW = 3;
export const TIME_OUT = 10_000;

/** What the balancer should know about a server. */
export interface Server {
  readonly name: string;
  open: number;
  errors: number;
  /** The end of the server's latest ejection; 0 if there was none. */
  backAt: number;
}

/** The balancer uses a server that is out, avoids one that isn't, or picks a busier one among the right ones. */
export type Symptom = 'used' | 'avoided' | 'miscounted';

export interface Evidence {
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
  readonly message: string;
  readonly hint: string;
}

export const USE_ALL =
  'When more than half of the listed servers are out, choose among all of them. Check when your fallback applies.';

export function diagnose({ now, servers, usable, chosen, reached, hasSeenErrors }: Evidence): Diagnosis {
  const out = servers.filter(({ backAt }) => backAt > now);
  const share = `Servers out: ${out.length} of ${servers.length}`;
  if (!usable.includes(chosen)) {
    const cause = chosen.errors > ERRORS_IN_A_ROW ? 'it failed its second chance' : 'it had its third error in a row';
    return {
      symptom: 'used',
      message: `A request went to "${chosen.name}", which should be out: ${cause} ${now - chosen.backAt + TIME_OUT} ms ago. ${share}.`,
      hint:
        2 * (out.length + 1) > servers.length
          ? 'Did that error eject it? If so, check your fallback: it applies only if more than half of the listed servers are out right now.'
          : 'Does that error eject the server for ten seconds, whatever happens in the meantime?',
    };
  }
  const avoided = usable.find(({ name }) => !reached.has(name));
  if (avoided) {
    const message = `"${avoided.name}" gets no requests, however busy the others are.`;
    if (out.includes(avoided))
      return { symptom: 'avoided', message: `${message} ${share}, so all of them should get requests.`, hint: USE_ALL };
    return {
      symptom: 'avoided',
      message: `${message} ${sayHealth(avoided, now)}`,
      hint: hasSeenErrors
        ? 'The balancer probably takes it for ejected. Which results did you count against it, and when does its ejection end?'
        : 'Do you compare all listed servers, and count a request as open before you wait for its answer?',
    };
  }
  const idlest = usable.reduce((best, other) => (other.open < best.open ? other : best));
  return {
    symptom: 'miscounted',
    message: `A request went to "${chosen.name}", although "${idlest.name}" has fewer open requests: ${idlest.open} against ${chosen.open}.`,
    hint:
      2 * out.length > servers.length
        ? 'More than half of the servers are out. Does your fallback still count open requests, and choose the server with the fewest?'
        : 'Choose by the number of open requests alone. It goes up when a request is sent, and down exactly once when it comes back.',
  };
}

function sayHealth({ errors, backAt }: Server, now: number): string {
  if (errors >= ERRORS_IN_A_ROW)
    return `Its ten seconds ended ${now - backAt} ms ago, so it should get its second chance.`;
  return `It shouldn’t be out: its count of errors in a row is ${errors}.`;
}
