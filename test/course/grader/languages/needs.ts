import type { Context } from 'mocha';
import type { Language } from '#course/grader/languages/language.ts';
import { findInstallation, isAtLeast, type Installation } from '#course/grader/languages/toolchain.ts';

const installations = new Map<string, Promise<Installation>>();

/** Asks each toolchain once in a process, because javac takes a third of a second to say its version. */
function installationOf(language: Language): Promise<Installation> {
  if (!installations.has(language.id)) installations.set(language.id, findInstallation(language));
  return installations.get(language.id)!;
}

/** Returns a `before` hook that skips the tests of a language that this machine lacks, and says so. */
export function needs(language: Language): (this: Context) => Promise<void> {
  return async function () {
    const { problem } = await installationOf(language);
    if (problem === undefined) return;
    console.log(`${language.title} is left out: ${problem}`);
    this.skip();
  };
}

/** Whether the installed toolchain has the features of a version. The gate has the newest, and the second half the oldest. */
export async function hasVersion(language: Language, least: string): Promise<boolean> {
  return isAtLeast((await installationOf(language)).version ?? '0', least);
}
