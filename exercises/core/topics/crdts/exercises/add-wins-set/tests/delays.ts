import { numberedNames, type Examples } from './examples.ts';

const A_YEAR = 365 * 86_400_000;
const KNOWN_DEVICE =
  'The tablet already knew the phone when it heard of the eggs. Does every merge raise the seen count of a known device to the maximum of both, even if no item changes?';

export const OLD_NEWS: Examples = {
  oldStateWithNews(devices) {
    devices.add('phone', 'milk');
    devices.merge('laptop', 'phone');
    devices.add('laptop', 'eggs');
    devices.remove('phone', 'milk');
    devices.suspect(
      'extra',
      'That state also has an addition that is new here. Does merge() take all of a state that has any news? Decide for each addition.',
    );
    devices.merge('phone', 'laptop');
  },

  laterAddition(devices) {
    devices.add('phone', 'milk');
    devices.merge('tablet', 'phone');
    devices.add('phone', 'eggs');
    devices.merge('tablet', 'phone');
    devices.remove('tablet', 'eggs');
    devices.suspect('extra', KNOWN_DEVICE);
    devices.merge('tablet', 'phone');
  },

  removalBeforeAddition(devices) {
    devices.add('phone', 'milk');
    const old = devices.send('phone');
    devices.remove('phone', 'milk');
    devices.merge('tablet', 'phone');
    devices.suspect(
      'extra',
      'The tablet never held the milk: it first merged a state from after the removal. Does merge() take over all that the other state has seen, or only the additions that it still holds?',
    );
    devices.receive('tablet', old);
  },

  secondHand(devices) {
    devices.add('phone', 'milk');
    devices.merge('laptop', 'phone');
    devices.remove('laptop', 'milk');
    devices.merge('tablet', 'laptop');
    devices.suspect(
      'extra',
      'The tablet heard of the phone’s addition only through the laptop. Does merge() take over what the other state has seen of every device, not only of the sender?',
    );
    devices.merge('tablet', 'phone');
  },

  knownDevice(devices) {
    devices.add('phone', 'milk');
    devices.merge('tablet', 'phone');
    devices.add('phone', 'eggs');
    devices.merge('laptop', 'phone');
    devices.remove('laptop', 'eggs');
    devices.merge('tablet', 'laptop');
    devices.suspect('extra', KNOWN_DEVICE);
    devices.merge('tablet', 'phone');
  },

  backwards(devices) {
    devices.add('phone', 'milk');
    const before = devices.send('phone');
    devices.add('phone', 'eggs');
    devices.merge('tablet', 'phone');
    devices.remove('tablet', 'eggs');
    devices.receive('tablet', before);
    devices.suspect(
      'extra',
      'Just before, the tablet merged an even older state. Did that lower its count of seen additions? Take the maximum for each device, instead of overwriting.',
    );
    devices.merge('tablet', 'phone');
    devices.receive('phone', before);
    devices.add('phone', 'tea');
    devices.suspect(
      'missing',
      'The phone merged an old state before this addition. Did that turn back its own counter, so that it reused a number?',
    );
    devices.merge('tablet', 'phone');
  },

  unrelatedState(devices) {
    devices.add('phone', 'milk');
    devices.merge('tablet', 'phone');
    devices.remove('tablet', 'milk');
    devices.add('laptop', 'eggs');
    devices.merge('tablet', 'laptop');
    devices.suspect(
      'extra',
      'In between, the tablet merged a state that has never heard of the phone. Does merge() keep the seen counts of all devices, even those without items?',
    );
    devices.merge('tablet', 'phone');
  },

  severalAdditionsOnBothSides(devices) {
    for (const device of ['phone', 'laptop']) devices.add(device, 'milk');
    devices.merge('phone', 'laptop');
    const old = devices.send('phone');
    devices.remove('phone', 'milk');
    const others = ['laptop', 'tablet'];
    for (const device of others) devices.add(device, 'milk');
    for (const device of others) devices.merge('phone', device);
    devices.receive('phone', old);
    for (const device of others) devices.remove(device, 'milk');
    devices.suspect(
      'extra',
      'Earlier, the phone merged an old state with two additions of milk that it had removed, while it held two newer ones. Does merge() take the old ones back when both sides hold several? Judge each by its device and number.',
    );
    for (const device of others) devices.merge('phone', device);
  },

  drawer(devices, t) {
    devices.add('phone', 'milk');
    devices.merge('laptop', 'phone');
    devices.remove('phone', 'milk');
    for (const item of numberedNames('item', 600)) {
      devices.add('phone', item);
      devices.remove('phone', item);
    }
    t.advance(A_YEAR);
    devices.add('phone', 'eggs');
    devices.suspect(
      'extra',
      'That removal was a year and 600 removals ago. Do records of removals expire, or is their number capped? One count for each device never has to.',
    );
    devices.merge('phone', 'laptop');
  },

  manyDevices(devices) {
    devices.add('phone', 'milk');
    devices.merge('laptop', 'phone');
    devices.remove('laptop', 'milk');
    devices.suspect(
      'extra',
      'The cart has heard of 120 devices. Does it prune what it has seen of some? An old state of any device can still arrive.',
    );
    for (const tablet of numberedNames('tablet', 120)) {
      devices.add(tablet, 'tea', 'tea');
      devices.merge('laptop', tablet);
    }
    devices.remove('laptop', 'tea');
    devices.merge('watch', 'laptop');
    for (const device of ['laptop', 'watch']) for (const from of ['phone', 'tablet 120']) devices.merge(device, from);
  },
};

export const RESTARTS: Examples = {
  counter(devices) {
    devices.add('phone', 'milk');
    devices.merge('laptop', 'phone');
    devices.restart('phone');
    devices.add('phone', 'eggs');
    devices.suspect(
      'missing',
      'The phone restarted just before it added the eggs, and that addition didn’t arrive. Does the constructor restore the counter from the saved state, so that no number is reused?',
    );
    devices.meet('laptop', 'phone');
  },

  counterAfterRemoval(devices) {
    devices.add('phone', 'milk', 'eggs');
    devices.merge('laptop', 'phone');
    devices.remove('phone', 'eggs');
    devices.restart('phone');
    devices.add('phone', 'tea');
    devices.suspect(
      'any',
      'The phone removed its latest addition, and restarted. Does the constructor rebuild its counts from the items that are left? Restore the saved counts, which include removed additions.',
    );
    devices.meet('laptop', 'phone');
  },

  seenOfOthers(devices, t) {
    devices.add('phone', 'milk');
    devices.add('laptop', 'eggs');
    devices.merge('laptop', 'phone');
    devices.restart('laptop');
    devices.remove('laptop', 'milk');
    t.advance(A_YEAR);
    devices.restart('laptop');
    devices.suspect(
      'extra',
      'The laptop has restarted since. Does the constructor restore what it had seen of every device, including additions that were removed?',
    );
    devices.merge('laptop', 'phone');
    devices.remove('laptop', 'eggs');
    devices.restart('laptop');
    devices.suspect(
      'extra',
      'The laptop restarted with an empty cart. Does the constructor ignore a saved state without items?',
    );
    devices.merge('laptop', 'phone');
  },

  identities(devices) {
    devices.add('phone', 'milk');
    devices.add('laptop', 'milk');
    devices.meet('phone', 'laptop');
    devices.restart('phone');
    devices.suspect(
      'any',
      'The phone has restarted. Does the constructor restore every addition with its device and number, or add the items anew?',
    );
    devices.remove('laptop', 'milk');
    devices.merge('phone', 'laptop');
  },
};
