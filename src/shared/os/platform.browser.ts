import type * as inNode from './platform.ts';

declare const navigator: { readonly hardwareConcurrency: number };

export const IN_BROWSER: typeof inNode.IN_BROWSER = true;

/**
 * Whether a file can be read directly: never in a browser. It calls the files of a local folder `file`, too, but only
 * VS Code can read them.
 */
export const isOnDisk: typeof inNode.isOnDisk = () => false;

export const homeFolder: typeof inNode.homeFolder = () => '/';

export const cores: typeof inNode.cores = () => navigator.hardwareConcurrency;

/** Browsers delay repeated timers, but not messages. */
export const yieldToEventLoop: typeof inNode.yieldToEventLoop = () =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.addEventListener('message', () => {
      port1.close();
      resolve();
    });
    port1.start();
    port2.postMessage(null);
  });

export const later: typeof inNode.later = (callback, milliseconds) => void setTimeout(callback, milliseconds);
