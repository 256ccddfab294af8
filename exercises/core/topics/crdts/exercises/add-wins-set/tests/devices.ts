/** A customer's devices, and a record of what should be in the cart on each of them. */
import type { Evidence, Grading, LearnerObject } from 'dsim/grading';
import { cite, findLast, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { diagnose, type Action, type Symptom } from './diagnosis.ts';

/** One time that an item is put into a cart. */
interface Addition {
  readonly item: string;
  readonly device: string;
  readonly event: Found;
}

interface Removal {
  readonly item: string;
  readonly event: Found;
  /** The additions that the removal cancels. */
  readonly observed: readonly Addition[];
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
  /** The return of state(). */
  readonly event: Found;
  readonly expected: Expected;
}

interface Suspicion {
  readonly symptom: Symptom | 'any';
  readonly hint: string;
  /** If set, the suspicion applies only when this item is wrong. */
  readonly item?: string;
}

/** The most additions, and the most removals, that a failure cites. */
const MAX_CITED = 2;

const laneOf = (device: string): string => device[0]!.toUpperCase() + device.slice(1);

/** Runs the learner's cart on several devices, and checks a device's cart after every action on it. */
export class Devices {
  private readonly t: Grading;
  private readonly carts = new Map<string, LearnerObject>();
  private readonly expected = new Map<string, Expected>();
  private readonly suspicions: Suspicion[] = [];
  private readonly removals: Removal[] = [];
  private lastRestart: Found;

  constructor(t: Grading) {
    this.t = t;
  }

  /** Names the likely cause if a cart shows this symptom from now on. The latest suspicion that fits is used. */
  suspect(symptom: Suspicion['symptom'], hint: string, details: Pick<Suspicion, 'item'> = {}): void {
    this.suspicions.push({ symptom, hint, ...details });
  }

  add(device: string, ...items: readonly string[]): void {
    const additions = items.map((item): Addition => ({ item, device, event: this.call(device, 'add', item) }));
    const { here, seen } = this.expectedOn(device);

    this.expected.set(device, { here: new Set([...here, ...additions]), seen: new Set([...seen, ...additions]) });
    this.expectRight(device, { kind: 'add', item: items.at(-1)! });
  }

  remove(device: string, item: string): void {
    const event = this.call(device, 'remove', item);
    const { here, seen } = this.expectedOn(device);
    this.removals.push({ item, event, observed: [...here].filter((addition) => addition.item === item) });
    this.expected.set(device, { here: new Set([...here].filter((addition) => addition.item !== item)), seen });
    this.expectRight(device, { kind: 'remove', item });
  }

  send(device: string): Letter {
    const state = this.cartOn(device).call('state');
    return { from: device, state, event: findLast(this.t, 'return'), expected: this.expectedOn(device) };
  }

  receive(device: string, { from, state, expected: other }: Letter): void {
    const event = this.call(device, 'merge', state);
    const own = this.expectedOn(device);
    const kept = [...own.here].filter((addition) => other.here.has(addition) || !other.seen.has(addition));
    const news = [...other.here].filter((addition) => !own.seen.has(addition));
    this.expected.set(device, { here: new Set([...kept, ...news]), seen: new Set([...own.seen, ...other.seen]) });
    this.expectRight(device, { kind: 'merge', from, own, other, event });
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
    this.carts.set(
      device,
      this.t.learner.create('Cart', device, this.cartOn(device).call('state')).named(laneOf(device)),
    );
    this.lastRestart = findLast(this.t, 'create');
    this.expectRight(device, { kind: 'restart' });
  }

  private call(device: string, method: string, value: unknown): Found {
    this.cartOn(device).call(method, value);
    return findLast(this.t, 'call');
  }

  /** Cites the operations that decide whether an item is in a device's cart. */
  private citeItem(device: string, item: string, symptom: Symptom): Evidence[] {
    const { here, seen } = this.expectedOn(device);
    const additions = [...(symptom === 'missing' ? here : seen)].filter((each) => each.item === item).slice(-MAX_CITED);
    const removals = this.removals.filter((each) => each.item === item);
    const isObserved = ({ observed }: Removal): boolean => observed.some((each) => additions.includes(each));
    return [
      ...additions.map(({ event }) => cite.context(event, `added "${item}"`)),
      ...(symptom === 'missing'
        ? removals
            .filter((each) => !isObserved(each))
            .slice(-1)
            .map(({ event }) => cite.context(event, 'doesn’t cancel that addition'))
        : removals
            .filter(isObserved)
            .slice(-MAX_CITED)
            .map(({ event }) => cite.context(event, `removed "${item}"`))),
    ];
  }

  private expectRight(device: string, action: Action): void {
    const cart = this.cartOn(device);
    this.t.untold(() => this.expectItems(device, cart.call('items'), action));
  }

  private expectItems(device: string, items: readonly string[], action: Action): void {
    const citeItems = (remark: string): Evidence => cite.failure(findLast(this.t, 'return'), remark);
    this.t.expect.ok(Array.isArray(items), 'items() didn’t return a list.', {
      actual: items,
      hint: '',
      evidence: () => [citeItems('not a list')],
    });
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
      const item = suspicion?.item ?? first;
      const { message, hint } = diagnose(device, action, item, symptom);
      const restart =
        this.lastRestart && action.kind === 'merge'
          ? 'A device restarted earlier, so first check that the constructor restores all of its state. '
          : '';
      this.t.expect.fail(message, {
        expected,
        actual,
        evidence: [
          ...this.citeItem(device, item, symptom),
          cite.context(this.lastRestart, 'restarted'),
          ...(action.kind === 'merge' ? [cite.context(action.event, `merged a state of the ${action.from}`)] : []),
          citeItems(`${symptom === 'missing' ? 'lacks' : 'has'} "${item}"`),
        ],
        hint: suspicion?.hint ?? restart + hint,
      });
    }
    this.t.expect.equal(actual, expected, 'items() names an item more than once.', {
      evidence: () => [citeItems('has a duplicate')],
      hint: 'An item can have several additions. Does items() list it once for each?',
    });
  }

  private expectedOn(device: string): Expected {
    return this.expected.get(device) ?? { here: new Set(), seen: new Set() };
  }

  private cartOn(device: string): LearnerObject {
    const cart = this.carts.get(device) ?? this.t.learner.create('Cart', device).named(laneOf(device));
    this.carts.set(device, cart);
    return cart;
  }
}
