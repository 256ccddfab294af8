/** Installs Debian's packages, where this runs as root. */
import { existsSync } from 'node:fs';
import { runQuietly } from './run.ts';

export function canInstallPackages(): boolean {
  return process.platform === 'linux' && process.getuid?.() === 0 && existsSync('/usr/bin/apt-get');
}

/** Whether tests may install more than their browser: only in CI, or when asked with `DSM_INSTALL=1`. */
export function mayInstallPackages(): boolean {
  const isAsked = ['CI', 'DSM_INSTALL'].some((name) => /^(1|true)$/i.test(process.env[name] ?? ''));
  return isAsked && canInstallPackages();
}

export async function installPackages(...packages: readonly string[]): Promise<void> {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  await runQuietly('apt-get', ['update'], { env });
  await runQuietly('apt-get', ['install', '--yes', '--no-install-recommends', ...packages], { env });
}
