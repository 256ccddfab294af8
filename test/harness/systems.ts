/** Defines tests only on the systems to which they apply. Skipping them instead would fail in CI, which forbids that. */
import type { AsyncFunc, Suite } from 'mocha';

/** Mocha has other globals for each file, so they are looked up at each call. */
const define = (applies: boolean) => ({
  describe: (title: string, tests: (this: Suite) => void): void => void (applies && describe(title, tests)),
  it: (title: string, test: AsyncFunc): void => void (applies && it(title, test)),
});

/** Defines tests that need something that Windows lacks, such as signals and `sh`. */
export const onUnix = define(process.platform !== 'win32');

/** Defines tests that need Debian's packages. */
export const onLinux = define(process.platform === 'linux');
