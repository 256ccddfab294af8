/** A shortcut never changes a verdict. `same-verdict-all.test.ts` tries each one alone, with many more programs. */
import { STARTUP_VALUES } from './holders.ts';
import { compareWithout, SHORTCUTS, testHolders } from './without-shortcuts.ts';

for (const [language, values, write] of STARTUP_VALUES)
  describe(`without any shortcut, ${language.title} gets the same verdict for`, () =>
    testHolders(compareWithout(language, [SHORTCUTS]), language, values, write));
