// @tag slow
/** Our own drawings with their expected readings. After a change to the reader, the diff of these files shows what it does. */
import { examples } from '#harness/expected.ts';
import { described, kindsDescribed, routesDescribed, settingsDescribed } from './described.ts';

const file = (name: string): URL => new URL(`./examples/${name}.txt`, import.meta.url);

examples(file('kinds'), kindsDescribed);
examples(file('boxes'), described);
examples(file('arrows'), described);
examples(file('labels'), settingsDescribed);
examples(file('comments'), settingsDescribed);
examples(file('routes'), routesDescribed);
examples(file('interviews'), routesDescribed);
examples(file('no-design'), (input) => described(input).find((line) => line.startsWith('No design')) ?? 'A design');
