/** Checks that the state of an empty cart doesn't grow, however long the cart is used. */
import type { Grading } from 'dsim/grading';
import { Devices } from './devices.ts';

interface Usage {
  readonly what: string;
  readonly use: (devices: Devices, round: number) => void;
  readonly hint: string;
  readonly at: string;
}

/** How many characters the state may grow by, because counters gain digits. */
const SLACK = 40;

function useOneDevice(devices: Devices, item: string): void {
  devices.add('phone', item);
  devices.remove('phone', item);
}

function useTwoDevices(devices: Devices, item: string): void {
  devices.add('phone', item);
  devices.merge('laptop', 'phone');
  devices.remove('laptop', item);
  devices.merge('phone', 'laptop');
}

function useWithRestarts(devices: Devices, item: string): void {
  useTwoDevices(devices, item);
  for (const device of ['phone', 'laptop']) devices.restart(device);
}

const RESTARTING = {
  what: 'The phone adds an item, the laptop removes it, and both restart',
  hint: 'Without restarts, the state stays small. What does the constructor add each time, such as a new identity for the device?',
  at: 'Cart',
};

/** Ways to use a cart, each of which adds one difficulty to those before it. */
const USAGES: readonly Usage[] = [
  {
    what: 'The phone adds and removes the same item',
    use: (devices) => useOneDevice(devices, 'milk'),
    hint: 'Does the state list each addition that was seen or removed? A device numbers its additions 1, 2, 3, so one count for each device says which of them you have seen.',
    at: 'Cart.state',
  },
  {
    what: 'The phone adds and removes a different item each time',
    use: (devices, round) => useOneDevice(devices, `item ${round}`),
    hint: 'Something stays for each item name. Does remove() leave a tombstone, a counter or an empty entry behind?',
    at: 'Cart.remove',
  },
  {
    what: 'The phone adds the same item, and the laptop merges and removes it',
    use: (devices) => useTwoDevices(devices, 'milk'),
    hint: 'Without merges, the state stays small. What does merge() append each time?',
    at: 'Cart.merge',
  },
  {
    what: 'The phone adds a different item each time, and the laptop merges and removes it',
    use: (devices, round) => useTwoDevices(devices, `item ${round}`),
    hint: 'Without merges, the state stays small. When merge() drops the last addition of an item, does it leave an entry for that item behind?',
    at: 'Cart.merge',
  },
  { ...RESTARTING, use: (devices) => useWithRestarts(devices, 'milk') },
  { ...RESTARTING, use: (devices, round) => useWithRestarts(devices, `item ${round}`) },
];

export function expectSmall(t: Grading): void {
  t.seeds(USAGES.length, (t) => {
    const { what, use, hint, at } = USAGES[(t.seed - 1) % USAGES.length]!;
    const devices = new Devices(t);
    // The tablet adds one item, and later stays offline.
    devices.add('tablet', 'soap');
    devices.merge('phone', 'tablet');
    devices.remove('phone', 'soap');
    let round = 0;
    const stateAfter = (rounds: number): unknown => {
      while (round < rounds) use(devices, round++);
      return largest(['phone', 'laptop'].map((device) => devices.send(device).state));
    };
    const [early, late] = [stateAfter(50), stateAfter(300)];
    if (sizeOf(late) <= sizeOf(early) + SLACK) return;
    const field = typeof late === 'object' && late && !Array.isArray(late) && largest(Object.entries(late))?.[0];
    t.expect.fail(
      `${what}. The cart is empty, but its state grew from ${sizeOf(early)} characters after 50 rounds to ${sizeOf(late)} after 300.${field ? ` Its largest field is "${field}".` : ''}`,
      { actual: `${textOf(late).slice(0, 150)}…`, at, hint },
    );
  });
}

function largest<Value>(values: readonly Value[]): Value | undefined {
  return values.toSorted((one, other) => sizeOf(other) - sizeOf(one))[0];
}

function sizeOf(state: unknown): number {
  return textOf(state).length;
}

/** Serializes a state with the contents of its sets and maps, which plain JSON would show as empty. */
function textOf(state: unknown): string {
  return JSON.stringify(state, (_, value: unknown) =>
    value instanceof Set || value instanceof Map ? [...value] : value,
  );
}
