/**
 * Serves VS Code as vscode.dev does: as static files, with no server behind them. Extensions then run in a Web Worker,
 * without Node. The files are those of the VS Code server.
 */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { installServer } from './install.ts';

export interface StaticOptions {
  /** code-server's version, in the form that install.ts uses. */
  readonly version: string;
  /** The extension, as `layOutForWeb` writes it. */
  readonly extensionFolder: string;
  readonly settings?: Readonly<Record<string, unknown>>;
}

export interface StaticVSCode {
  readonly url: string;
  stop(): Promise<void>;
}

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
};

const WORKBENCH = 'out/vs/code/browser/workbench/workbench';
const MARKDOWN = '/code/extensions/markdown-language-features/dist/browser/extension.js';

/** Undoes two changes by code-server: its workbench always connects to a server, and keeps the user's data there. */
function asUpstream(workbench: string): string {
  return workbench
    .replace(',remoteAuthority:location.host}', '}')
    .replace('.vscodeRemote}),"User")', '.vscodeUserData}),"User")');
}

export async function serveWithoutNode(options: StaticOptions): Promise<StaticVSCode> {
  const folders = new Map([
    ['code', await installServer(options.version)],
    ['extension', options.extensionFolder],
  ]);
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://127.0.0.1');
    contentOf(pathname).then(
      (content) => {
        const type = pathname === '/' ? 'text/html' : (TYPES[path.extname(pathname)] ?? 'application/octet-stream');
        response.writeHead(200, { 'Content-Type': type, 'Access-Control-Allow-Origin': '*' }).end(content);
      },
      () => response.writeHead(404, { 'Access-Control-Allow-Origin': '*' }).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;

  async function contentOf(pathname: string): Promise<string | Uint8Array> {
    if (pathname === '/') return renderPage(port, options);
    if (pathname === MARKDOWN) return readFile(path.join(import.meta.dirname, 'stand-ins/markdown-preview.cjs'));
    const [, name = '', ...parts] = decodeURIComponent(pathname).split(/[\\/]/);
    const folder = folders.get(name);
    if (folder === undefined || parts.includes('..')) throw new Error(`There is no ${pathname}.`);
    const content = await readFile(path.join(folder, ...parts));
    return pathname === `/code/${WORKBENCH}.js` ? asUpstream(content.toString()) : content;
  }

  return {
    url: `http://127.0.0.1:${port}/`,
    async stop() {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  };
}

function renderPage(port: number, { settings }: StaticOptions): string {
  const configuration = {
    // The extension loads from another origin, as it does when it comes from the Marketplace.
    additionalBuiltinExtensions: [{ scheme: 'http', authority: `localhost:${port}`, path: '/extension' }],
    workspaceUri: { scheme: 'tmp', path: '/default.code-workspace' },
    productConfiguration: { enableTelemetry: false, extensionsGallery: null },
    webviewEndpoint: '/code/out/vs/workbench/contrib/webview/browser/pre',
    configurationDefaults: settings,
    // code-server's workbench insists on these.
    userDataPath: '/',
    isEnabledFileDownloads: true,
    isEnabledFileUploads: true,
    isEnabledCoderGettingStarted: false,
  };
  const escaped = JSON.stringify(configuration).replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  return `<!DOCTYPE html>
<html>
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="connect-src 'self' http://localhost:${port} data: blob:">
<meta id="vscode-workbench-web-configuration" data-settings="${escaped}">
<link rel="stylesheet" href="/code/${WORKBENCH}.css">
</head>
<body></body>
<script>globalThis._VSCODE_FILE_ROOT = location.origin + '/code/out/';</script>
<script type="module" src="/code/out/nls.messages.js"></script>
<script type="module" src="/code/${WORKBENCH}.js"></script>
</html>`;
}
