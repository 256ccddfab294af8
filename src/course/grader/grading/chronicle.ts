/**
 * Explains failures for tests that only say what is wrong: finds the last events that changed the nodes in question.
 */
import { capitalized } from '../../../shared/util/text.ts';
import type { Evidence } from '../../../engine/check/monitor.ts';
import { labelOfMessage } from '../../../engine/sim/plain-message.ts';
import type { SimulationEvent } from './api.ts';
import { losing } from './words.ts';

/** The most events to tell, and the most before the last one of each node. */
export const MAX_TOLD = 5;
const MAX_BEFORE = 2;

type Fields = ReadonlyMap<string, string>;

interface Change {
  readonly step: number;
  readonly event: SimulationEvent;
  /** The fields whose values have changed. */
  readonly changed: Fields;
}

export class Chronicle {
  private readonly names: readonly string[];
  private readonly changes: Change[] = [];
  private readonly latest = new Map<number, { readonly shown: unknown; readonly fields: Fields }>();

  constructor(names: readonly string[]) {
    this.names = names;
  }

  /** @param shown the state of the event's node after the step */
  add(step: number, event: SimulationEvent, shown: unknown): void {
    const before = this.latest.get(event.node);
    // A restart shows what the crash has erased.
    const isSame = event.kind === 'crash' || before?.shown === shown;
    const fields = before && isSame ? before.fields : fieldsOf(shown);
    this.latest.set(event.node, { shown, fields });
    const changed = new Map([...fields].filter(([label, value]) => before?.fields.get(label) !== value));
    this.changes.push({ step, event, changed });
  }

  /**
   * The events that show a failure, in order.
   * @param about texts that may name the nodes, the most specific one first
   * @param end the step that led to the failure
   */
  evidence(about: readonly string[], end: number): readonly Evidence[] {
    const past = this.changes.filter(({ step }) => step <= end);
    const last = past.at(-1);
    if (!last) return [];
    const named = about.map((text) => this.namedIn(text)).find(({ size }) => size > 0);
    const disagreeing = named ? [] : disagreeingIn(past, about.at(-1) ?? '');
    if (disagreeing.length > 1) return this.disagreement(past, disagreeing);
    const nodes = named ?? new Set([last.event.node]);
    const telling = past
      .filter((change) => nodes.has(change.event.node) && (isTelling(change) || (!named && change === last)))
      .reverse();
    const decisive = [...nodes].flatMap((node) => telling.find(({ event }) => event.node === node) ?? []);
    const fields = new Set(decisive.flatMap(({ changed }) => [...changed.keys()]));
    const matters = ({ event, changed }: Change, place: number): boolean => {
      if (event.kind === 'start') return false;
      if (event.kind !== 'crash') return [...changed.keys()].some((label) => fields.has(label));
      // A crash matters if it erased something from the disk, or if the restart after it is decisive.
      const next = telling.slice(0, place).findLast((other) => other.event.node === event.node);
      return (event.lost ?? []).length > 0 || (next !== undefined && decisive.includes(next));
    };
    const before = telling.filter((change, place) => matters(change, place) && !decisive.includes(change));
    return [...decisive, ...before.slice(0, MAX_BEFORE)]
      .slice(0, MAX_TOLD)
      .sort((one, other) => one.step - other.step)
      .map((change) => this.tell(change, decisive.includes(change)));
  }

  /** Finds out how nodes came to different values: the request that each of them was answering, and the last crash. */
  private disagreement(past: readonly Change[], decisive: readonly Change[]): readonly Evidence[] {
    const requests = decisive.flatMap(({ step, event: { node, message } }) => {
      const isRequest = ({ event }: Change): boolean =>
        event.kind === 'deliver' && event.node === message?.from && event.message?.from === node;
      return past.findLast((change) => change.step < step && isRequest(change)) ?? [];
    });
    const crash = past.findLast(({ event }) => event.kind === 'crash');
    return [...new Set([...decisive, ...(crash ? [crash] : []), ...requests])]
      .slice(0, MAX_TOLD)
      .sort((one, other) => one.step - other.step)
      .map((change) => this.tell(change, decisive.includes(change)));
  }

  /** The nodes that a text mentions, as in `server 2` or `servers 0, 1 and 3`. */
  private namedIn(text: string): ReadonlySet<number> {
    return new Set(
      this.names.flatMap((name, node) => {
        const [, noun, number] = /^(.*) (\d+)$/.exec(name) ?? [];
        const named = noun === undefined ? name : `${noun}s? (?:\\d+(?:, | and ))*${number}`;
        return new RegExp(`\\b${named}\\b`, 'i').test(text) ? [node] : [];
      }),
    );
  }

  private tell({ step, event, changed }: Change, isDecisive: boolean): Evidence {
    const state = [...changed].map(([label, value]) => (label === 'role' ? value : `${label} ${value}`)).join(', ');
    return {
      step,
      node: event.node,
      text: `${this.effectOf(event)}${state === '' ? '' : `: now ${state}`}.${losing(event.lost ?? [])}`,
      ...(isDecisive && state !== '' && { value: state }),
    };
  }

  private effectOf({ kind, node, message }: SimulationEvent): string {
    const name = this.names[node]!;
    switch (kind) {
      case 'deliver':
        return `${capitalized(name)} gets “${labelOfMessage(message?.content)}” from ${this.names[message?.from ?? node]}`;
      case 'command':
        return `${capitalized(name)} is given a command`;
      case 'timer':
        return `A timer of ${name} fires`;
      case 'sync':
        return `The disk of ${name} is synced`;
      case 'start':
      case 'restart':
      case 'crash':
        return capitalized(`${name} ${kind}${kind === 'crash' ? 'es' : 's'}`);
      default:
        return capitalized(`${name} goes on`);
    }
  }
}

/** The last event of each node that brought it to one of the values in a text, as in `Actual: x and y`. */
function disagreeingIn(past: readonly Change[], text: string): readonly Change[] {
  const words = new Set(text.match(/[\w-]+/g));
  const latest = new Map<number, Change>();
  for (const change of past) {
    if ([...change.changed.values()].some((value) => words.has(value))) latest.set(change.event.node, change);
  }
  return [...latest.values()].sort((one, other) => one.step - other.step);
}

/** Whether an event changed the node's state or was a crash. */
function isTelling({ event, changed }: Change): boolean {
  return changed.size > 0 || event.kind === 'crash';
}

const LONGEST = 32;

function fieldsOf(shown: unknown): Fields {
  if (shown === undefined) return new Map();
  const entries = typeof shown === 'object' && shown !== null && !Array.isArray(shown) ? shown : { value: shown };
  return new Map(Object.entries(entries).map(([label, value]) => [label, wordsOf(value)]));
}

function wordsOf(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  if (text.length <= LONGEST) return text;
  if (Array.isArray(value)) return value.length === 1 ? 'of 1 entry' : `of ${value.length} entries`;
  return `${text.slice(0, LONGEST - 1)}…`;
}
