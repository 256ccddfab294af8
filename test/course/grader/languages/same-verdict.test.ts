/** A shortcut never changes a verdict. `test/runtimes/same-verdict.test.ts` tries each one alone, with more programs. */
import { STARTUP_VALUES } from './holders.ts';
import { compareWithout, SHORTCUTS, testHolders } from './without-shortcuts.ts';

// The row without a language is TypeScript's, which runs without a driver, and so without the drivers' shortcuts.
for (const [language, values, write] of STARTUP_VALUES.filter(([each]) => each !== undefined))
  describe(`without any shortcut, ${language.title} gets the same verdict for`, () =>
    testHolders(compareWithout(language, [SHORTCUTS]), language, values, write));
