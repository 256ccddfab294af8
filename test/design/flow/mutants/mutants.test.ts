// @tag second-half
/** Mutates the right answers of all built-in races, to find the harm that their invariants let pass. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { corePack } from '../../../course/pack/loaded.ts';
import { mutateFlow } from './mutate.ts';
import { listRaces, tryFlow, type Race } from './races.ts';

const HARMLESS = parse(readFileSync(new URL('harmless.yaml', import.meta.url), 'utf8'));

/** The mutants that pass, each with an ending that no right answer has. */
function findSuspects({ effect, answers }: Race): ReadonlyMap<string, string> {
  const known = new Set(
    answers.flatMap(({ drawing, steps }) => {
      const trial = tryFlow(drawing, steps, effect);
      return trial.verdict === 'passes' ? [...trial.endings] : assert.fail(`This is ${trial.verdict}:\n${steps}`);
    }),
  );
  const trials = answers.flatMap(({ drawing, steps }, index) =>
    mutateFlow(steps).map((mutant) => ({
      name: `${index + 1}, ${mutant.change}`,
      ...tryFlow(drawing, mutant.steps, effect),
    })),
  );
  assert.ok(
    trials.some(({ verdict }) => verdict === 'unsafe'),
    'No mutant is unsafe.',
  );
  return new Map(
    trials.flatMap((trial) => {
      const [ending] = trial.verdict === 'passes' ? trial.endings.difference(known) : [];
      return ending === undefined ? [] : [[trial.name, ending]];
    }),
  );
}

describe('the invariants of the built-in races', function () {
  this.timeout(900_000);

  it('let no harmful mutant pass', async () => {
    const suspects = new Map(
      listRaces(await corePack()).flatMap((race) =>
        [...findSuspects(race)].map(([name, ending]) => [`${race.name}: ${name}`, ending]),
      ),
    );
    const harmless = Object.entries(HARMLESS).flatMap(([race, reasons]) =>
      Object.values(reasons)
        .flat()
        .map((name) => `${race}: ${String(name)}`),
    );
    assert.deepEqual(
      {
        unjudged: [...suspects].filter(([name]) => !harmless.includes(name)),
        outdated: harmless.filter((name) => !suspects.has(name)),
      },
      { unjudged: [], outdated: [] },
    );
  });
});
