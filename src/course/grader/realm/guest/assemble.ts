import type { ContextGuest, HostBridge } from '../bridge.ts';
import type { createCodec } from './codec.ts';
import type { createDsim } from './dsim.ts';
import type { createGuest } from './entry.ts';
import type { installGlobals } from './globals.ts';
import type { guardHost } from './host.ts';
import type { captureIntrinsics } from './intrinsics.ts';
import type { createLives } from './lives.ts';
import type { installLocale } from './locale.ts';
import type { createModules } from './modules.ts';
import type { installNewerBuiltIns } from './newer-built-ins.ts';
import type { createPlatform, PlatformParts } from './platform.ts';
import type { createPrint } from './print.ts';
import type { createPromiseWatch } from './promise-watch.ts';

/** The functions of this folder, as they are inside the context. */
export interface GuestParts extends PlatformParts {
  readonly captureIntrinsics: typeof captureIntrinsics;
  readonly guardHost: typeof guardHost;
  readonly createLives: typeof createLives;
  readonly createCodec: typeof createCodec;
  readonly createPrint: typeof createPrint;
  readonly createDsim: typeof createDsim;
  readonly createPlatform: typeof createPlatform;
  readonly createModules: typeof createModules;
  readonly installNewerBuiltIns: typeof installNewerBuiltIns;
  readonly installLocale: typeof installLocale;
  readonly installGlobals: typeof installGlobals;
  readonly createPromiseWatch: typeof createPromiseWatch;
  readonly createGuest: typeof createGuest;
}

/**
 * Puts the guest together, inside the context.
 * @param entry path of the learner's entry module
 * @param sealed whether the global object takes no more names
 */
export function assembleGuest(parts: GuestParts, hostBridge: HostBridge, entry: string, sealed: boolean): ContextGuest {
  parts.installLocale();
  const intrinsics = parts.captureIntrinsics();
  const host = parts.guardHost(intrinsics, hostBridge);
  const lives = parts.createLives(intrinsics, host);
  const callback =
    (id: number) =>
    (...values: unknown[]): unknown => {
      const outcome = host.callback(id, codec.encode(values, true));
      const held = codec.held(outcome);
      if (codec.isThrown(outcome)) throw held;
      return held;
    };
  const print = parts.createPrint(intrinsics, host, () => codec);
  const dsim = parts.createDsim(intrinsics, host, lives, () => codec, print);
  const platform = parts.createPlatform(parts, intrinsics, host, lives, () => codec);
  const modules = parts.createModules(intrinsics, host, lives, { ...platform.modules, dsim: dsim.module }, entry);
  const revivers = {
    callback,
    promise: lives.promise,
    store: () => dsim.store,
    context: dsim.context,
    errorClass: modules.errorClass,
    held: (handle: number): unknown => lives.now().objects[handle],
  };
  const codec = parts.createCodec(intrinsics, revivers, modules.classesOf, host.mistake);
  parts.installNewerBuiltIns();
  parts.installGlobals(intrinsics, host, lives, print, platform.globals, sealed);
  const promises = parts.createPromiseWatch(intrinsics, host, lives, codec);
  return parts.createGuest(intrinsics, host, lives, codec, modules, promises);
}
