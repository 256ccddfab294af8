import { numberedNames, type Examples } from './examples.ts';

const REUSED =
  'The phone made this addition after a removal. Does add() reuse a number, by deriving it from what is in the cart? It needs a counter that never goes down.';
const SKIPPED =
  'That state brings no new addition, only a removal. Does merge() skip a state whose counts aren’t ahead? A removal doesn’t have to change any count.';

export const REMOVING: Examples = {
  oneDevice(devices) {
    devices.add('phone', 'milk', 'eggs');
    devices.suspect(
      'extra',
      'Does remove() drop the item’s addition, and does items() leave out an item that has none left?',
    );
    devices.remove('phone', 'milk');
    devices.remove('phone', 'tea');
  },

  twoDevices(devices) {
    devices.add('phone', 'milk');
    devices.suspect(
      'extra',
      'The two carts have never merged. Do they share an object, such as a default state or a class-level variable?',
    );
    devices.add('laptop', 'eggs');
  },

  firstMerge(devices) {
    devices.add('phone', 'milk', 'eggs');
    devices.suspect(
      'missing',
      'Only the very first addition is missing. Does its number count as seen by a device that has seen nothing?',
      { item: 'milk' },
    );
    devices.suspect(
      'missing',
      'The laptop was empty. Does merge() update what it has seen before it decides what is new, or skip items that only the other side has?',
      { item: 'eggs' },
    );
    devices.merge('laptop', 'phone');
  },

  laterAdditions(devices) {
    devices.add('phone', 'milk');
    devices.merge('laptop', 'phone');
    devices.add('phone', 'eggs');
    devices.suspect(
      'missing',
      'The phone’s first addition arrived, but not its second. Does add() advance one counter for the whole device, across all items?',
      { item: 'eggs' },
    );
    devices.merge('laptop', 'phone');
    devices.merge('laptop', 'phone');
    devices.add('phone', 'tea');
    devices.suspect(
      'missing',
      'The laptop has merged the phone’s state several times. Does that inflate its count of seen additions? Take the maximum of two counts, not their sum.',
      { item: 'tea' },
    );
    devices.merge('laptop', 'phone');
  },

  bothAdd(devices) {
    devices.add('phone', 'milk');
    devices.add('laptop', 'eggs');
    devices.suspect(
      'missing',
      'Both devices have made one addition. Does merge() keep their numbers apart? Look up what was seen under the device that made the addition.',
      { item: 'eggs' },
    );
    devices.meet('phone', 'laptop');
  },

  removalBesideNews(devices) {
    devices.add('phone', 'milk', 'eggs');
    devices.merge('laptop', 'phone');
    devices.remove('phone', 'milk');
    devices.add('phone', 'tea');
    devices.suspect('missing', REUSED, { item: 'tea' });
    devices.suspect(
      'extra',
      'A state has to tell which additions its device has seen, including its own. Does merge() drop an item when the other state has seen its addition but doesn’t list the item at all?',
    );
    devices.merge('laptop', 'phone');
  },

  removalAlone(devices) {
    devices.add('phone', 'milk', 'eggs', 'tea');
    devices.merge('laptop', 'phone');
    devices.remove('phone', 'milk');
    devices.suspect('extra', SKIPPED);
    devices.merge('laptop', 'phone');
    devices.remove('phone', 'tea');
    devices.suspect(
      'extra',
      'Removing an older addition works, but this was the phone’s latest. Does a number equal to the seen count qualify as seen, and does that count stay when the addition is removed?',
    );
    devices.merge('laptop', 'phone');
    devices.remove('phone', 'eggs');
    devices.suspect(
      'extra',
      'The phone’s cart is empty now. Is an empty state skipped or reset? It still has to tell what was seen.',
    );
    devices.merge('laptop', 'phone');
    devices.add('phone', 'jam');
    devices.suspect('missing', REUSED);
    devices.merge('laptop', 'phone');
  },

  removalElsewhere(devices) {
    devices.add('phone', 'milk', 'eggs');
    devices.merge('laptop', 'phone');
    devices.remove('laptop', 'milk');
    devices.suspect(
      'extra',
      'The laptop removed an addition that the phone had made. Does merge() record the other state’s additions as seen, and can it drop an addition of its own device?',
    );
    devices.merge('phone', 'laptop');
    devices.remove('laptop', 'eggs');
    devices.add('phone', 'tea');
    devices.suspect('extra', SKIPPED);
    devices.merge('phone', 'laptop');
  },

  removalStays(devices) {
    devices.add('phone', 'milk', 'eggs');
    devices.merge('laptop', 'phone');
    devices.remove('phone', 'milk');
    devices.suspect(
      'extra',
      'Does merge() take every addition of the other state? One that this device has seen and no longer holds was removed.',
    );
    devices.merge('phone', 'laptop');
    devices.remove('phone', 'eggs');
    devices.suspect(
      'extra',
      'An older addition stayed out, but this was the latest one. Check the boundary for incoming additions: a number equal to the seen count was seen.',
    );
    devices.merge('phone', 'laptop');
  },

  severalRemovals(devices) {
    devices.add('phone', 'milk', 'eggs', 'tea');
    devices.merge('laptop', 'phone');
    for (const item of ['milk', 'eggs']) devices.remove('phone', item);
    devices.suspect(
      'extra',
      'Two items were removed at once. Does the loop in merge() stop or skip an element when it removes one?',
    );
    devices.merge('laptop', 'phone');
  },

  sameNumber(devices) {
    devices.add('phone', 'milk');
    devices.add('laptop', 'eggs');
    devices.meet('phone', 'laptop');
    devices.remove('phone', 'milk');
    devices.suspect(
      'extra',
      'The milk and the eggs are each the first addition of their device. Are additions compared by both device and number?',
    );
    devices.merge('laptop', 'phone');
    devices.meet('phone', 'laptop');
  },

  twoDigits(devices) {
    devices.add('phone', ...numberedNames('plate', 9));
    devices.merge('laptop', 'phone');
    devices.suspect('any', 'This worked for up to nine additions. Are their numbers compared or parsed as text?');
    devices.add('phone', 'milk', 'eggs');
    devices.merge('laptop', 'phone');
    devices.remove('laptop', 'plate 9');
    devices.merge('phone', 'laptop');
  },

  similarDevices(devices) {
    devices.suspect(
      'any',
      'Are a device’s name and a number joined into one string? Addition 11 of "phone" has to differ from addition 1 of "phone1".',
    );
    devices.add('phone', ...numberedNames('plate', 11));
    devices.add('phone1', 'cake');
    devices.merge('phone1', 'phone');
    devices.remove('phone1', 'plate 11');
    devices.merge('phone', 'phone1');
  },

  similarItems(devices) {
    devices.suspect(
      'any',
      'Are item names normalized, matched by prefix or split at a separator? A name can be any string.',
    );
    devices.add('phone', 'milk', 'Milk', 'milk: 1 l, #2');
    devices.merge('laptop', 'phone');
    devices.remove('laptop', 'milk');
    devices.merge('phone', 'laptop');
  },

  manyItems(devices) {
    devices.suspect(
      'any',
      'Small carts work, but this one has 600 items. Is there a size limit, or are large numbers compared by identity instead of by value?',
    );
    devices.add('phone', ...numberedNames('plate', 600));
    devices.merge('laptop', 'phone');
    devices.remove('laptop', 'plate 11');
    devices.merge('phone', 'laptop');
  },
};

export const REMOVING_ALL: Examples = {
  addedTwice(devices) {
    devices.add('phone', 'milk', 'milk');
    devices.remove('phone', 'milk');
  },

  addedOnBoth(devices) {
    devices.add('phone', 'milk');
    devices.add('laptop', 'milk');
    devices.meet('phone', 'laptop');
    devices.remove('phone', 'milk');
    devices.meet('phone', 'laptop');
  },

  eachRemovesItsOwn(devices) {
    devices.add('phone', 'milk');
    devices.merge('laptop', 'phone');
    devices.remove('laptop', 'milk');
    devices.add('tablet', 'milk');
    devices.merge('laptop', 'tablet');
    const old = devices.send('phone');
    devices.merge('phone', 'laptop');
    devices.receive('laptop', old);
    devices.remove('tablet', 'milk');
    devices.suspect(
      'extra',
      'In an earlier merge, both sides had milk, but from different additions, one of them already removed. Does merge() keep all additions of an item that both sides list? Judge each by its device and number.',
    );
    devices.merge('phone', 'tablet');
    devices.merge('laptop', 'tablet');
  },
};
