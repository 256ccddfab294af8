// @tag slow
/** Checks that the stored results are those of the present models. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { writeCompactly } from '#scripts/validate/json.ts';
import { inProject } from '#scripts/lib/project.ts';
import { CheckedAgainst } from '#shared/contract/simulation/simulation.ts';
import { checkedAgainst } from '#simulation/measurement/published/checked-against.ts';
import { roundMeasurement, type Measurement } from '#simulation/measurement/published/reproduction.ts';
import { findReproduction, reproductions } from '#simulation/measurement/published/measurements/all.ts';
import { countEmergent } from '#simulation/measurement/published/basis.ts';
import { formatReport } from '#simulation/measurement/published/report.ts';
import {
  compare,
  countMisses,
  countRows,
  describeSample,
  resultOf,
  type PublishedResults,
} from '#simulation/measurement/published/results.ts';
import { storedResults } from '#simulation/measurement/published/stored.ts';
import { tables } from '#simulation/measurement/published/tables/all.ts';

const REMEDY = 'run `npm run validate`, and look at what has changed';
const results = storedResults();

/** The results, if a figure had this value. */
function withMeasured(id: string, measured: number): PublishedResults {
  const changed = structuredClone(results);
  const row =
    changed.tables.flatMap(({ rows }) => rows).find((each) => each.id === id) ?? assert.fail(`There is no row ${id}.`);
  const quantities = changed.reproductions.find((each) => each.id === row.reproduction)?.quantities ?? assert.fail();
  quantities[row.quantity] = measured;
  return { ...changed, tables: compare(tables, changed.reproductions, '2026-01-31') };
}

describe('the tables of published figures', () => {
  const rows = tables.flatMap((table) => table.rows);

  it('name each row once', () => {
    assert.equal(new Set(rows.map(({ id }) => id)).size, rows.length);
  });

  it('name only existing reproductions, each once', () => {
    assert.equal(new Set(reproductions.map(({ id }) => id)).size, reproductions.length);
    for (const { reproduction } of rows) assert.equal(findReproduction(reproduction).id, reproduction);
    assert.throws(() => findReproduction('perpetual motion'), /There is no reproduction "perpetual motion"/);
  });

  it('have a source, a place in it and a setting', () => {
    for (const { title, source, place, year, setting } of tables)
      assert.ok(source !== '' && place !== '' && setting !== '' && year > 1990, title);
  });
});

describe('the stored results', () => {
  it('include every reproduction and every row as defined now', () => {
    assert.deepEqual(
      results.reproductions.map(({ id }) => id),
      reproductions.map(({ id }) => id),
      REMEDY,
    );
    for (const { id, parameters, samples, unit } of reproductions) {
      const stored = results.reproductions.find((each) => each.id === id);
      assert.deepEqual(
        [stored?.parameters, stored?.samples, stored?.unit],
        [parameters, samples.full, unit],
        `${id}: ${REMEDY}`,
      );
    }
    assert.deepEqual(
      results.tables,
      tables.flatMap((table, index) => compare([table], results.reproductions, results.tables[index]?.date ?? '')),
      REMEDY,
    );
  });

  for (const reproduction of reproductions) {
    it(`are reproduced by the model: ${reproduction.id}`, () => {
      const stored = results.reproductions.find(({ id }) => id === reproduction.id) ?? assert.fail(REMEDY);
      const again = roundMeasurement(reproduction.measure(reproduction.samples.check));
      assert.deepEqual(
        JSON.parse(JSON.stringify(resultOf(reproduction, stored.samples, stored as Measurement, again.quantities))),
        stored,
        `The model gives other numbers than when the results were measured: ${REMEDY}.`,
      );
    });
  }

  it('are on the page for readers', () => {
    assert.equal(readFileSync(inProject('docs/reference/published-numbers.md'), 'utf8'), formatReport(results), REMEDY);
  });

  it('leave the checks of built-in limits off that page, and keep them in the panel', () => {
    const [{ title }] = checkedAgainst('dynamodb').tables;
    assert.ok(!formatReport(results).includes(title), title);
  });

  it('have a title for each section of that page', () => {
    assert.deepEqual(formatReport(results).match(/^## $/gm), null);
  });

  it("count only what emerges from a simulation's own code", () => {
    const countOf = (...sections) => countEmergent(results.tables.filter(({ section }) => sections.includes(section)));
    assert.deepEqual(countOf('1.3', '2.2', '4', '6.3', '9', '14'), { simulations: 0, figures: 0, close: 0 });
    assert.deepEqual(countOf('5'), { simulations: 1, figures: 3, close: 3 });
    assert.deepEqual(countOf('1.2'), { simulations: 1, figures: 7, close: 2 });
  });

  it('say in the panel when they come from a separate model', () => {
    const areSeparate = (model) => checkedAgainst(model).tables.map(({ setting }) => /separate model/.test(setting));
    assert.deepEqual(areSeparate('balancing'), [true, false, true]);
  });

  it('are written as the script writes them', () => {
    const text = readFileSync(inProject('src/simulation/measurement/published/results.json'), 'utf8');
    assert.equal(writeCompactly(JSON.parse(text)), text);
  });

  it('have a hundred percentiles of every line of Figure 16, in order', () => {
    const lines = results.reproductions.filter(({ percentiles }) => percentiles !== undefined);
    assert.equal(lines.length, 10);
    for (const { id, percentiles = [] } of lines) {
      assert.equal(percentiles.length, 101, id);
      assert.ok(
        percentiles.every((value, index) => index === 0 || value >= (percentiles[index - 1] ?? 0)),
        id,
      );
    }
  });

  it('report rows without a measurement', () => {
    assert.throws(() => compare(tables, [], ''), /"mean" of "raft, WAN, 0 failed" was not measured/);
  });
});

describe('a figure outside its tolerance', () => {
  const missed = withMeasured('raft, WAN, 0 failed, p50', 600);

  it('is counted', () => {
    assert.equal(countMisses(missed.tables), countMisses(results.tables) + 1);
    assert.ok(countRows(missed.tables) > 60);
  });

  it('is marked on the page, and counted at its top', () => {
    const page = formatReport(missed);
    assert.match(page, /\| Median \| 410 ms \| 600 ms \| \+46% \| ±2%, ✗ \*\*outside\*\* \|/);
    assert.match(page, /outside their tolerance: \*\*1\*\*\./);
  });

  it('is marked in the panel', () => {
    const rows = checkedAgainst('raft', missed)?.tables[0]?.rows ?? [];
    assert.deepEqual(
      rows.filter(({ within }) => !within),
      [
        {
          what: 'Median',
          published: '410 ms',
          measured: '600 ms',
          deviation: '+46%',
          tolerance: '±2%',
          within: false,
          sample: '100,000 elections',
        },
      ],
    );
  });
});

describe('the results in a panel', () => {
  it('belong to its simulation, and satisfy the contract', () => {
    const checked = v.parse(v.strictObject(CheckedAgainst.entries), checkedAgainst('raft'));
    assert.equal(checked.date, results.tables.find(({ model }) => model === 'raft')?.date);
    assert.equal(checked.tables.length, results.tables.filter(({ model }) => model === 'raft').length);
  });

  it('are missing for a simulation without published figures', () => {
    assert.equal(checkedAgainst('gossip'), null);
  });

  it('name the sample, or say that there was none', () => {
    assert.equal(describeSample({ samples: 1_234_567, unit: 'jobs' }), '1,234,567 jobs');
    assert.equal(describeSample({ samples: 500, unit: 'runs' }), '500 runs');
    assert.equal(describeSample({ samples: 0, unit: 'runs' }), 'computed');
  });
});
