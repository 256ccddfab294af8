import type { Examples } from './examples.ts';
import type { Devices } from './devices.ts';

const FRESH =
  'The milk was already in the cart when it was added again. Does add() skip it then, or keep its old identity? Every add() needs a fresh one that no removal has seen.';

export const ADDING: Examples = {
  addedAgain(devices) {
    devices.add('phone', 'milk');
    devices.remove('phone', 'milk');
    devices.merge('laptop', 'phone');
    devices.add('phone', 'milk');
    devices.suspect(
      'missing',
      'The milk was removed and added again. Does the new addition have a fresh identity, and does the removal apply only to the old one, not to the name?',
    );
    devices.merge('laptop', 'phone');
  },

  concurrentWithRemoval(devices) {
    devices.add('phone', 'milk');
    devices.add('laptop', 'milk');
    devices.remove('phone', 'milk');
    devices.suspect(
      'missing',
      'The phone removed only its own milk. Does a removal go by the name of the item, or by time? It cancels only the additions that its device has seen.',
    );
    devices.meet('phone', 'laptop');
  },

  addedBeforeTheRemoval(devices, t) {
    devices.add('phone', 'milk');
    devices.meet('phone', 'laptop');
    devices.add('laptop', 'milk');
    t.advance(1_000);
    devices.remove('phone', 'milk');
    devices.suspect('missing', FRESH);
    devices.meet('phone', 'laptop');
  },

  addedAfterTheRemoval(devices, t) {
    devices.add('phone', 'milk');
    devices.meet('phone', 'laptop');
    devices.remove('laptop', 'milk');
    t.advance(1_000);
    devices.add('phone', 'milk');
    devices.suspect('missing', FRESH);
    devices.meet('phone', 'laptop');
  },

  newerAdditionOfOneDevice(devices) {
    devices.add('phone', 'milk');
    const old = devices.send('phone');
    for (const device of ['laptop', 'tablet']) devices.receive(device, old);
    devices.remove('tablet', 'milk');
    devices.add('phone', 'milk');
    devices.suspect(
      'missing',
      'The laptop has merged two different additions of milk by the phone. When both sides list an item, does merge() keep the newer addition, whichever side holds it?',
    );
    devices.merge('laptop', 'phone');
    devices.receive('laptop', old);
    devices.merge('laptop', 'tablet');
  },

  ownAdditionRemoved: (devices) => removeOneOfTwo(devices, 'phone'),
  otherAdditionRemoved: (devices) => removeOneOfTwo(devices, 'laptop'),
};

function removeOneOfTwo(devices: Devices, seen: string): void {
  devices.add('phone', 'milk');
  devices.add('laptop', 'milk');
  devices.merge('tablet', seen);
  devices.remove('tablet', 'milk');
  devices.merge('phone', 'laptop');
  devices.suspect(
    'missing',
    `The phone and the laptop each added milk, and only the ${seen}’s addition was removed. Does merge() keep both additions of an item, and drop them one by one?`,
  );
  devices.merge('phone', 'tablet');
}
