/** `dsim serve` as a real process, on free ports of 127.0.0.1. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { choosePorts, HOST } from '#programs/services/ports.ts';
import { INTERRUPTIBLE, pressCtrlC } from './interruptible.ts';

/** Copies a part of a stage of the capstone, such as `kv-service/solution`, into the folder `store`. */
export function copyStage(disk, part) {
  cpSync(inProject(`exercises/core/topics/replicated-store/exercises/${part}`), disk.at('store'), { recursive: true });
}

export async function freePorts() {
  for (;;) {
    const [first] = await choosePorts(1);
    if (await choosePorts(3, first).catch(() => undefined)) return first;
  }
}

/** @param dsim the script to run, or a Node and the script */
export function serve(dsim, disk, port, ...options) {
  const [node, script] = Array.isArray(dsim) ? dsim : [process.execPath, dsim];
  const args = [script, 'serve', 'store', '--port', String(port), ...options];
  const child = spawn(node, args, { cwd: disk.folder, stdio: INTERRUPTIBLE });
  const ended = once(child, 'close').then(() => child.exitCode);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += data));
  return {
    ended,
    output: () => output,
    async printed(pattern) {
      while (!pattern.test(output))
        await Promise.race([once(child.stdout, 'data'), ended.then(() => Promise.reject(new Error(output)))]);
      return pattern.exec(output);
    },
    /** Sends a request, and retries like a client while there is no leader. */
    async ask(server, method, path, body) {
      for (;;) {
        const response = await fetch(`http://${HOST}:${port + server}${path}`, { method, body }).catch(() => undefined);
        if (response && response.status !== 503) return response.text();
        if (child.exitCode !== null) throw new Error(`The store has ended:\n${output}`);
        await new Promise((resolve) => setTimeout(resolve, response ? 0 : 300));
      }
    },
    stop() {
      pressCtrlC(child);
      return ended;
    },
  };
}
