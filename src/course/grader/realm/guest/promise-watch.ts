import type { HostBridge } from '../bridge.ts';
import type { Codec } from './codec.ts';
import type { Intrinsics } from './intrinsics.ts';
import type { GuestLife, Lives, Wait } from './lives.ts';

/**
 * Records where the code of a traced life waits, and which rejections it swallows. JavaScript has no hook for `await`,
 * but `await`, `then` and functions such as `Promise.all` all read a promise's `constructor`, so that becomes a getter.
 */
export function createPromiseWatch(intrinsics: Intrinsics, host: HostBridge, lives: Lives, codec: Codec) {
  const { Promise: NativePromise, Error, apply, defineProperty, keys, stringify, String } = intrinsics;
  const { then } = NativePromise.prototype;
  /** Recording a stack is slow, so a life that has had this many events gets no more waits. */
  const MAX_EVENTS = 20_000;
  let isInstalled = false;
  let isInAllSettled = false;
  let lastWait = 0;
  let latest: { readonly promise: unknown; readonly life: GuestLife; readonly event: number } | undefined;

  const observe = (promise: unknown): void => {
    const life = lives.present();
    if (!life?.waits || life.events > MAX_EVENTS) return;
    const { waits, events: event } = life;
    // One wait can read the constructor several times, and so does the `then` below.
    if (latest && latest.promise === promise && latest.life === life && latest.event === event) return;
    latest = { promise, life, event };
    const id = ++lastWait;
    const isCollected = isInAllSettled;
    const onValue = (): void => void delete waits[id];
    const onError = (error: unknown): void => {
      onValue();
      if (isCollected) host.unfetched(codec.describe(error), 'in a promise that Promise.allSettled() waited for');
      else host.caught(codec.describe(error));
    };
    try {
      void apply(then, promise, [onValue, onError]);
      waits[id] = { event, owner: host.owner(), origin: new Error() };
    } catch {
      // Whatever inherits from a promise has the getter, too.
    }
  };

  const install = (): void => {
    isInstalled = true;
    const getter = {
      __proto__: null,
      get(this: unknown): unknown {
        observe(this);
        return NativePromise;
      },
    };
    defineProperty(NativePromise.prototype, 'constructor', getter);
    const original = NativePromise.allSettled;
    const replacement = {
      __proto__: null,
      value: function allSettled(this: unknown, promises: unknown): unknown {
        isInAllSettled = true;
        try {
          return apply(original, this, [promises]);
        } finally {
          isInAllSettled = false;
        }
      },
    };
    defineProperty(NativePromise, 'allSettled', replacement);
  };

  return {
    watch(life: GuestLife): void {
      if (!isInstalled) install();
      life.waits = intrinsics.create(null) as Record<string, Wait>;
    },
    /** Returns the JSON of a `WireWait` for each wait: the latest event's first, and those of one event in order. */
    list({ waits = {} }: GuestLife): string {
      const ids = keys(waits);
      let [earlier, current, event] = ['', '', 0];
      for (let i = 0; i < ids.length; i++) {
        const wait = waits[ids[i] as string] as Wait;
        if (wait.event !== event) {
          earlier = current + earlier;
          current = '';
          event = wait.event;
        }
        current += `,{"owner":${wait.owner},"stack":${stringify(String(wait.origin.stack))}}`;
      }
      return `[${intrinsics.slice(current + earlier, 1)}]`;
    },
  };
}

export type PromiseWatch = ReturnType<typeof createPromiseWatch>;
