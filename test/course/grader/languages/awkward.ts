/** A grader on a machine with the traits of macOS and Windows that have changed verdicts. */
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { mock } from 'node:test';
import type { GraderOptions } from '#course/grader/grader.ts';
import type { Grader } from '#course/grader/verdict.ts';
import { childScript, sourceGrader, withUsualCache } from '../support.ts';

const TURKISH = 'tr_TR.UTF-8';

/** What runtimes elsewhere take from the user's preferences. A JVM also says that it has picked its options up. */
const PREFERENCES = {
  LANG: TURKISH,
  TZ: 'Europe/Istanbul',
  JAVA_TOOL_OPTIONS: '-Duser.language=tr -Duser.country=TR -Dfile.encoding=windows-1254 "-Dline.separator=\r\n"',
};

type AwkwardGrader = Omit<Grader, 'dispose'> & { dispose(): Promise<void> };

/**
 * Its temporary folder is behind a link and has spaces and Chinese in its name, and its user speaks Turkish.
 * @param throughThread whether the child takes itself for Windows', and talks to programs through a thread
 */
export function awkwardGrader({ throughThread = false, ...options } = {}): AwkwardGrader {
  let folder: string | undefined;
  let grader: Grader | undefined;
  return {
    grade({ language, ...request }, how) {
      folder ??= mkdtempSync(path.join(os.tmpdir(), 'awkward-'));
      grader ??= createIn(folder, { ...options, ...(throughThread && asWindows(folder)) });
      const preferring = language && {
        language: { ...withUsualCache(language), env: { ...PREFERENCES, ...language.env } },
      };
      return grader.grade({ ...request, ...preferring }, how);
    },
    async dispose() {
      grader?.dispose();
      // Windows keeps the folder until the programs in it have ended, which takes a moment.
      if (folder) await rm(folder, { recursive: true, force: true, maxRetries: 10 });
    },
  };
}

function createIn(folder: string, options: Partial<GraderOptions>): Grader {
  const [real, link] = [path.join(folder, '李明 $& (real)'), path.join(folder, '李明 linked')];
  mkdirSync(real);
  symlinkSync(real, link, 'junction');
  const tmp = mock.method(os, 'tmpdir', () => link);
  syncBuiltinESMExports();
  try {
    return sourceGrader({ ...options, ...(process.platform !== 'win32' && { execPath: turkishNode(folder) }) });
  } finally {
    tmp.mock.restore();
    syncBuiltinESMExports();
  }
}

function turkishNode(folder: string): string {
  const file = path.join(folder, 'node');
  writeFileSync(file, `#!/bin/sh\nLC_ALL=${TURKISH} exec "${process.execPath}" "$@"\n`, { mode: 0o755 });
  return file;
}

function asWindows(folder: string): Partial<GraderOptions> {
  const script = path.join(folder, 'child.cjs');
  const home = path.dirname(childScript);
  const pretend = "Object.defineProperty(process, 'platform', { value: 'win32' });";
  writeFileSync(script, `${pretend}\nrequire(${JSON.stringify(childScript)});`);
  symlinkSync(path.join(home, 'languages'), path.join(folder, 'languages'), 'junction');
  return { childScript: script, readable: [folder, home] };
}
