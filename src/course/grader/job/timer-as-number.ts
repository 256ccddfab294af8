/**
 * Finds code that tests whether a timer is a number. A timer is one in browsers, and was one here through 0.4.0. The
 * test now gives the other answer without an error, and a run can't observe `typeof`, so this reads the source.
 */
import type { SourceFile } from '../verdict.ts';
import { formatPlace, readScripts } from './scripts.ts';

const NAME = String.raw`(?<![\w$#])#?[\w$]+`;
const ELEMENT = String.raw`(?:\[[^\]\n]*\]|\??\.get\([^()\n]*\))`;
/** Matches `timer`, `this.timer`, `timers[key]` and `timers.get(key)`, and captures the variable or the field. */
const VALUE = String.raw`(?:${NAME}${ELEMENT}?[?!]?\.)*?(${NAME})${ELEMENT}?(?![\w$[]|[?!]?\.)`;
const TARGETS = [
  String.raw`(${NAME})${ELEMENT}?(?:[?!]?:[^=;,(){}\n]+|\s*(?:\?\?|\|\|)?)=`,
  String.raw`(${NAME}):`,
  String.raw`(${NAME})\.(?:set\([^,\n]+,|push\()`,
];
const ASSIGNMENTS = TARGETS.map((target) => new RegExp(String.raw`${target}\s*(?=${VALUE})`, 'g'));
const NUMBER_TEST = new RegExp(
  [
    String.raw`\btypeof[\s(]+${VALUE}[\s)]*[!=]==?\s*['"\x60]number\b`,
    String.raw`\bnumber['"\x60]\s*[!=]==?\s*typeof[\s(]+${VALUE}`,
    String.raw`\bNumber\.is(?:Integer|SafeInteger|Finite)\(\s*${VALUE}`,
  ].join('|'),
  'g',
);

/** Describes the first such test and its remedy, as a possible cause of a failure. */
export function findTimerAsNumber(sources: readonly SourceFile[]): string | undefined {
  const scripts = readScripts(sources, 'number');
  const timers = findTimerNames(scripts);
  for (const script of scripts) {
    for (const match of script.text.matchAll(NUMBER_TEST)) {
      const name = match.slice(1).find((captured) => timers.has(captured));
      if (name !== undefined)
        return `your code tests whether ${name} is a number (${formatPlace(script, match.index)}), but a timer is an object, as in Node. Compare it with undefined, or store Number(setTimeout(…))`;
    }
  }
  return undefined;
}

/** Finds the variables and fields that are assigned a timer, directly or from one another. */
function findTimerNames(scripts: readonly SourceFile[]): Set<string> {
  const assignments = scripts.flatMap(({ text }) => ASSIGNMENTS.flatMap((pattern) => [...text.matchAll(pattern)]));
  const names = new Set(['setTimeout', 'setInterval', 'setImmediate']);
  // A loop over a set also visits what is added during the loop.
  for (const name of names) for (const [, target, value] of assignments) if (value === name) names.add(target!);
  return names;
}
