/** The faults that are a single time. The engine's catalog includes them, and the panel builds its forms from them. */

/** Whole microseconds, as in the engine. */
type Micros = number;

export type SlowdownText = readonly [title: string, explanation: string];

/** A fault that makes some part of a node take a given time, until it is set to 0. */
export interface Slowdown {
  /** The action's field with the time, and what takes that long. */
  readonly field: string;
  readonly per: string;
  readonly label: string;
  readonly meaning: string;
  readonly fieldMeaning: string;
  /** For scenarios: a typical time, and the effect of the action. */
  readonly example: string;
  readonly effect: string;
  readonly name: (node: string) => string;
  readonly tell: (node: string, time: string) => SlowdownText;
  readonly nameRepair: (node: string) => string;
  readonly tellRepair: (node: string) => SlowdownText;
  /** What the panel says about a node that has it. */
  readonly condition: (time: string) => string;
  /** The panel's form. `suggestion` is in milliseconds. */
  readonly form: Readonly<Record<'title' | 'help' | 'field' | 'cause' | 'repair', string>> & {
    readonly suggestion: number;
  };
}

export const SLOWDOWNS = {
  slow: {
    field: 'perInput',
    per: 'input',
    label: 'slowing down',
    meaning: 'A node gets slower, or is back to full speed.',
    fieldMeaning: 'Microseconds that it needs for each message and timer.',
    example: '5ms',
    effect: 'Nodes take this long to handle each input. 0ms makes them fast again.',
    name: (node) => `slow ${node}`,
    tell: (node, time) => [
      `${node} slows down`,
      `From now on ${node} needs ${time} for each message and timer, and the next ones wait in line. To the others it looks half dead.`,
    ],
    nameRepair: (node) => `${node} at full speed`,
    tellRepair: (node) => [`${node} is at full speed again`, `${node} handles each message and timer at once.`],
    condition: (time) => `slow: ${time} per message`,
    form: {
      title: 'Slowness',
      help: 'How long the node takes for each message and timer. The others wait in line.',
      field: 'Time per message',
      suggestion: 20,
      cause: 'Slow down',
      repair: 'Full speed',
    },
  },
  'slow-disk': {
    field: 'perSync',
    per: 'sync',
    label: 'slow disk',
    meaning: "A node's disk gets slower, or is back to full speed.",
    fieldMeaning: 'Microseconds that the disk needs for each sync.',
    example: '200ms',
    effect: 'The disks of these nodes take this long for each sync. 0ms makes them fast again.',
    name: (node) => `slow down ${node}'s disk`,
    tell: (node, time) => [
      `${node}'s disk slows down`,
      `From now on ${node} waits ${time} for each sync. As long as it writes nothing, it looks healthy.`,
    ],
    nameRepair: (node) => `${node}'s disk at full speed`,
    tellRepair: (node) => [`${node}'s disk is fast again`, `The syncs that ${node} starts from now on are fast.`],
    condition: (time) => `slow disk: ${time} per sync`,
    form: {
      title: 'Slow disk',
      help: 'How long the node waits each time it syncs its writes.',
      field: 'Time per sync',
      suggestion: 400,
      cause: 'Slow the disk',
      repair: 'Reset the disk’s speed',
    },
  },
} as const satisfies Readonly<Record<string, Slowdown>>;

export type SlowdownKind = keyof typeof SLOWDOWNS;
export const SLOWDOWN_KINDS = Object.keys(SLOWDOWNS) as readonly SlowdownKind[];

/** A slowdown without its place, such as `{ kind: 'slow', perInput: 5 }`. */
export type Slowness = {
  readonly [Kind in SlowdownKind]: { readonly kind: Kind } & Readonly<
    Record<(typeof SLOWDOWNS)[Kind]['field'], Micros>
  >;
}[SlowdownKind];

export function isSlowdown<Of extends { readonly kind: string }>(action: Of): action is Extract<Of, Slowness> {
  return Object.hasOwn(SLOWDOWNS, action.kind);
}

export function slowness(kind: SlowdownKind, time: Micros): Slowness {
  const action: object = { kind, [SLOWDOWNS[kind].field]: time };
  return action as Slowness;
}

export function timeOf(action: Slowness): Micros {
  return (action as unknown as Readonly<Record<string, Micros>>)[SLOWDOWNS[action.kind].field]!;
}
