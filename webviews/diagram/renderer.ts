/**
 * The lesson's side of its diagrams: a hidden frame, created for the first diagram, that turns mermaid source into SVG.
 *
 * Mermaid needs inline styles and the whole document, and makes up a fifth of the product's size. Its input comes from
 * packs, which anybody can write. So it runs in a frame with an origin of its own (`sandbox="allow-scripts"`), from
 * where it can't reach the lesson. It returns text that the lesson shows as an image. Scripts and links don't work in
 * images, and the page's style policy doesn't apply.
 *
 * A frame inside a VS Code webview can't load anything itself. The service worker that delivers the extension's files
 * identifies the webview by the address of the requesting page, and a nested frame has none. So the lesson fetches the
 * script and passes its text to the frame. The frame inherits the lesson's policy, and the script runs with the page's
 * nonce.
 */
import * as v from 'valibot';
import { DrawReply, type DiagramTheme } from './messages.ts';

export interface Picture {
  /** The picture's address for `img`. */
  readonly url: string;
  /** Natural size in CSS pixels. */
  readonly width: number;
  readonly height: number;
}

export interface DiagramRenderer {
  /** Rejects with mermaid's message if the source is invalid, or with the reason why the frame couldn't start. */
  draw(source: string, theme: DiagramTheme): Promise<Picture>;
}

/**
 * Creates a page's renderer of diagrams. `script` is the address of the diagram bundle, `nonce` that of the page's
 * policy.
 */
export function createRenderer(script: string, nonce: string): DiagramRenderer {
  const waiting = new Map<number, (reply: DrawReply) => void>();
  let port: Promise<MessagePort> | undefined;
  let lastId = 0;

  const receive = ({ data }: MessageEvent): void => {
    const reply = v.parse(DrawReply, data);
    waiting.get(reply.id)?.(reply);
    waiting.delete(reply.id);
  };

  return {
    async draw(source, theme) {
      port ??= startFrame(script, nonce, receive);
      const open = await port;
      const id = ++lastId;
      const reply = await new Promise<DrawReply>((resolve) => {
        waiting.set(id, resolve);
        open.postMessage({ id, source, theme });
      });
      if (reply.kind === 'failed') throw new Error(reply.message);
      return {
        url: `data:image/svg+xml;charset=utf-8,${encodeURIComponent(reply.svg)}`,
        width: reply.width,
        height: reply.height,
      };
    },
  };
}

async function startFrame(script: string, nonce: string, receive: (event: MessageEvent) => void): Promise<MessagePort> {
  const [code, frame] = await Promise.all([fetchCode(script), openFrame(nonce)]);
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = receive;
  // The frame's opaque origin can't be named as a target.
  frame.postMessage(code, '*');
  frame.postMessage(null, '*', [port2]);
  return port1;
}

async function fetchCode(script: string): Promise<string> {
  const response = await fetch(script);
  if (!response.ok)
    throw new Error(
      `The diagram script could not be loaded (status ${response.status}). Close the panel and open it again.`,
    );
  return response.text();
}

/** Runs the first message as code. That code then listens to all later messages. */
const bootstrap = `
  const { nonce } = document.currentScript;
  addEventListener('message', ({ data }) => {
    const script = document.createElement('script');
    script.nonce = nonce;
    script.textContent = data;
    document.head.append(script);
  }, { once: true });`;

function openFrame(nonce: string): Promise<Window> {
  const frame = document.createElement('iframe');
  frame.className = 'diagram-frame';
  frame.sandbox.add('allow-scripts');
  frame.title = 'Draws the diagrams';
  frame.ariaHidden = 'true';
  frame.tabIndex = -1;
  frame.srcdoc = `<!doctype html><html><head><meta charset="utf-8"><script nonce="${nonce}">${bootstrap}</script></head><body></body></html>`;
  const opened = new Promise<Window>((resolve) => {
    frame.addEventListener(
      'load',
      () => {
        if (frame.contentWindow !== null) resolve(frame.contentWindow);
      },
      { once: true },
    );
  });
  document.body.append(frame);
  return opened;
}
