/** Runs VS Code's built-in dictation as on a desktop, with a silent microphone and a stand-in for its recognizer. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { installServer, newestServer } from '#scripts/vscode-server/install.ts';
import type { Window } from '#harness/workbench.ts';

const WORKBENCH = 'out/vs/code/browser/workbench/workbench.js';

/** In a browser, the workbench always chooses the cloud, and its local recognizer only says that it's unsupported. */
const PATCHES = [
  [/\{return [^{}]+\?"mai":"nemo"\}/u, '{return"nemo"}'],
  [/constructor\(\)\{(?=this\.isSupported=!1;this\.onDidChangeModelStatus=)/u, '$&return globalThis.recognizer;'],
] as const;

/** Runs in the window. */
function installStandIn(): void {
  const emitter = () => {
    const listeners = new Set<(value: unknown) => void>();
    const event = (listener) => (listeners.add(listener), { dispose: () => listeners.delete(listener) });
    return { event, fire: (value) => listeners.forEach((listener) => listener(value)) };
  };
  const statuses = emitter();
  const transcripts = emitter();
  let status = { state: 'downloading' };
  const recognizer = {
    isSupported: true,
    onDidChangeModelStatus: statuses.event,
    onDidTranscribe: transcripts.event,
    getModelStatus: async () => status,
    start: async () => void (recognizer.isListening = false),
    pushAudio: async () => void (recognizer.isListening = true),
    // After a stop that has timed out, VS Code cancels, and starts no dictation until that stop has settled.
    async cancel() {
      recognizer.isListening = false;
      recognizer.finish?.('');
    },
    stop() {
      recognizer.isListening = false;
      return new Promise((resolve) => (recognizer.finish = resolve));
    },
    isListening: false,
    finish: undefined,
    hear(text: string) {
      recognizer.finish = undefined;
      statuses.fire((status = { state: 'ready' }));
      transcripts.fire({ text, isFinal: false });
    },
  };
  Object.assign(globalThis, { recognizer });
  const { AudioContext, navigator } = globalThis;
  if (navigator.mediaDevices)
    navigator.mediaDevices.getUserMedia = async () => new AudioContext().createMediaStreamDestination().stream;
}

/** Reloads the window with the stand-in, whose model is downloading until it first hears something. */
export async function installRecognizer(window: Window) {
  const { page } = window;
  let body = await readFile(path.join(await installServer(newestServer), WORKBENCH), 'utf8');
  for (const [pattern, replacement] of PATCHES) {
    assert.ok(pattern.test(body), `The workbench no longer has ${pattern}. Read its dictation again.`);
    body = body.replace(pattern, replacement);
  }
  await page.route(`**/${WORKBENCH}`, (route) => route.fulfill({ body, contentType: 'text/javascript' }));
  await page.addInitScript(installStandIn);
  await window.reload();
  return {
    /** Gives the live text, once VS Code listens. */
    async hear(text: string): Promise<void> {
      await page.waitForFunction(() => globalThis.recognizer.isListening);
      await page.evaluate((live) => globalThis.recognizer.hear(live), text);
    },
    /** Gives the final text that long after VS Code has asked for it. */
    async finish(text: string, afterMs: number): Promise<void> {
      await page.waitForFunction(() => globalThis.recognizer.finish !== undefined);
      await page.evaluate(([final, delay]) => void setTimeout(() => globalThis.recognizer.finish(final), delay), [
        text,
        afterMs,
      ] as const);
    },
  };
}
