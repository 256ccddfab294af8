/** A customer's devices, and a record of what should be in the cart on each of them. */
import type { Grading, LearnerObject } from 'dsim/grading';
import { diagnose, type Action, type Symptom } from './diagnosis.ts';

/** One time that an item is put into a cart. */
interface Addition {
  readonly item: string;
  readonly device: string;
}

/** The state that one device should have, according to the rules. */
export interface Expected {
  readonly here: ReadonlySet<Addition>;
  /** All additions that the device has ever heard of, removed or not. */
  readonly seen: ReadonlySet<Addition>;
}

/** A state that is on its way, with what it should hold. */
export interface Letter {
  readonly from: string;
  readonly state: unknown;
  readonly expected: Expected;
}

interface Suspicion {
  readonly symptom: Symptom | 'any';
  readonly hint: string;
  /** If set, the suspicion applies only when this item is wrong. */
  readonly item?: string;
  readonly at?: string;
}

/** Runs the learner's cart on several devices, and checks a device's cart after every action on it. */
export class Devices {
  private readonly t: Grading;
  private readonly carts = new Map<string, LearnerObject>();
  private readonly expected = new Map<string, Expected>();
  private readonly suspicions: Suspicion[] = [];
  private hasRestarted = false;

  constructor(t: Grading) {
    this.t = t;
  }

  /** Names the likely cause if a cart shows this symptom from now on. The latest suspicion that fits is used. */
  suspect(symptom: Suspicion['symptom'], hint: string, details: Pick<Suspicion, 'item' | 'at'> = {}): void {
    this.suspicions.push({ symptom, hint, ...details });
  }

  add(device: string, ...items: readonly string[]): void {
    for (const item of items) this.cartOn(device).call('add', item);
    const { here, seen } = this.expectedOn(device);
    const additions = items.map((item): Addition => ({ item, device }));
    this.expected.set(device, { here: new Set([...here, ...additions]), seen: new Set([...seen, ...additions]) });
    this.expectRight(device, { kind: 'add', item: items.at(-1)! });
  }

  remove(device: string, item: string): void {
    this.cartOn(device).call('remove', item);
    const { here, seen } = this.expectedOn(device);
    this.expected.set(device, { here: new Set([...here].filter((addition) => addition.item !== item)), seen });
    this.expectRight(device, { kind: 'remove', item });
  }

  send(device: string): Letter {
    return { from: device, state: this.cartOn(device).call('state'), expected: this.expectedOn(device) };
  }

  receive(device: string, { from, state, expected: other }: Letter): void {
    this.cartOn(device).call('merge', state);
    const own = this.expectedOn(device);
    const kept = [...own.here].filter((addition) => other.here.has(addition) || !other.seen.has(addition));
    const news = [...other.here].filter((addition) => !own.seen.has(addition));
    this.expected.set(device, { here: new Set([...kept, ...news]), seen: new Set([...own.seen, ...other.seen]) });
    this.expectRight(device, { kind: 'merge', from, own, other });
  }

  merge(device: string, from: string): void {
    this.receive(device, this.send(from));
  }

  /** Merges two devices' carts in both directions, so that they agree. */
  meet(one: string, other: string): void {
    this.merge(one, other);
    this.merge(other, one);
  }

  /** Closes and reopens the app on a device, which restores its cart from the saved state. */
  restart(device: string): void {
    this.carts.set(device, this.t.learner.create('Cart', device, this.cartOn(device).call('state')));
    this.hasRestarted = true;
    this.expectRight(device, { kind: 'restart' });
  }

  private expectRight(device: string, action: Action): void {
    const cart = this.cartOn(device);
    this.t.untold(() => this.expectItems(device, cart.call('items'), action));
  }

  private expectItems(device: string, items: readonly string[], action: Action): void {
    this.t.expect.ok(Array.isArray(items), 'items() gives a list.', { actual: items, at: 'Cart.items', hint: '' });
    const actual = [...items].sort();
    const expected = [...new Set([...this.expectedOn(device).here].map(({ item }) => item))].sort();
    const wrong = {
      missing: expected.filter((item) => !actual.includes(item)),
      extra: actual.filter((item) => !expected.includes(item)),
    };
    for (const symptom of ['missing', 'extra'] as const) {
      const [first] = wrong[symptom];
      if (first === undefined) continue;
      const suspicion = this.suspicions.findLast(
        (each) => [symptom, 'any'].includes(each.symptom) && wrong[symptom].includes(each.item ?? first),
      );
      const { message, hint } = diagnose(device, action, suspicion?.item ?? first, symptom);
      const restart =
        this.hasRestarted && action.kind === 'merge'
          ? 'A device restarted earlier, so first check that the constructor restores all of its state. '
          : '';
      this.t.expect.fail(message, {
        expected,
        actual,
        at: suspicion?.at ?? (action.kind === 'restart' ? 'Cart' : `Cart.${action.kind}`),
        hint: suspicion?.hint ?? restart + hint,
      });
    }
    this.t.expect.equal(actual, expected, 'items() names an item more than once.', {
      at: 'Cart.items',
      hint: 'An item can have several additions. Does items() list it once for each?',
    });
  }

  private expectedOn(device: string): Expected {
    return this.expected.get(device) ?? { here: new Set(), seen: new Set() };
  }

  private cartOn(device: string): LearnerObject {
    const cart = this.carts.get(device) ?? this.t.learner.create('Cart', device);
    this.carts.set(device, cart);
    return cart;
  }
}
