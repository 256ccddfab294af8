// @tag slow
/** What holds for the verdict on any drawing, so that no test has to know the verdict itself. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { noteComment } from '#design/drawing/board/notes.ts';
import { withPasted } from '#design/drawing/board/pasting.ts';
import { readDraft } from '#design/drawing/board/places.ts';
import { computeCapacity } from '#design/report/capacity/capacity.ts';
import { importDrawing } from '#design/drawing/import/import.ts';
import { designIn } from '#design/drawing/reading/read-design.ts';
import { seeds } from '#harness/seeds.ts';
import { sampleSize } from '#harness/sample.ts';
import { chart } from '../../drawings.ts';
import { excalidraw } from '../../drawing/import/drawings.ts';
import { flawsIn, judge, KEEP, ONCE, openIn } from './shop.ts';

const BRANCHES = [['Redis cache'], ['Kafka', 'Email worker'], ['Stripe'], ['Search service', 'Elasticsearch'], ['S3']];

/** Random designs. A box is given by its label, and each chain is a row of arrows. */
const designs = fc.record({
  front: fc.subarray(['CDN', 'Load balancer']),
  api: fc.constantFrom('API', 'Order service: idempotency key', 'API: idempotency key', 'API: no idempotency key'),
  servers: fc.constantFrom(1, 2, 8, 40),
  store: fc.constantFrom('PostgreSQL', 'DynamoDB', 'MySQL, single instance', 'Cassandra', 'Memcached'),
  branches: fc.subarray(BRANCHES, { maxLength: 3 }),
  load: fc.constantFrom(100, 20_000, 900_000),
});

function graphOf({ front, api, servers, store, branches }) {
  const sized = api.replace(/:|$/, ` x${servers}$&`);
  const chains = [['Users', ...front, sized, store], ...branches.map((branch) => [sized, ...branch])];
  const boxes = [...new Set(chains.flat())];
  const arrows = chains.flatMap((chain) =>
    chain.slice(1).map((to, at) => [boxes.indexOf(chain[at]), boxes.indexOf(to)]),
  );
  return { boxes, arrows };
}

function linesOf(design, idOf = (box) => `b${box}`) {
  const { boxes, arrows } = graphOf(design);
  return [
    ...boxes.map((label, box) => `${idOf(box)}["${label}"]`),
    ...arrows.map((ends) => ends.map(idOf).join(' --> ')),
  ];
}

const judged = ({ load }, lines) => judge(lines.join('\n'), { load, responsibilities: [KEEP, ONCE] });

/** The verdict on a design, in a form that doesn't mention the ids of boxes. */
function verdictOn(design, lines = linesOf(design)) {
  const judgment = judged(design, lines);
  const flaws = judgment.findings.filter(({ id }) => flawsIn(judgment).includes(id)).map(({ headline }) => headline);
  return { outcome: judgment.outcome, flaws: flaws.toSorted(), openQuestions: openIn(judgment).length };
}

function assertSame(design, lines) {
  assert.deepEqual(verdictOn(design, lines), verdictOn(design));
}

const always = (...property) => fc.assert(fc.property(...property), { numRuns: sampleSize(seeds(150)) });

describe('the verdict on any drawing', () => {
  it('is tried here with drawings of every outcome', async () => {
    const outcomes = (await fc.sample(designs, 15)).map((design) => verdictOn(design).outcome);
    assert.deepEqual(new Set(outcomes), new Set(['sound', 'open', 'flawed']));
  });

  it('stays the same when its boxes get other ids', () =>
    always(designs, (design) =>
      assertSame(
        design,
        linesOf(design, (box) => `node_${99 - box}`),
      ),
    ));

  it('stays the same when its boxes and arrows are reordered', () =>
    always(designs, fc.gen(), (design, draw) => {
      const lines = linesOf(design);
      assertSame(design, draw(fc.shuffledSubarray, lines, { minLength: lines.length }));
    }));

  it('stays the same with a note, whatever that says', () => {
    const notes = fc.constantFrom(
      'idempotency key',
      'no idempotency key',
      'b1: 1 server',
      'x\n%% b2: 0 replicas',
      'b0 --> b2',
    );
    return always(designs, notes, (design, note) =>
      assertSame(design, [...linesOf(design), noteComment('note 1', note)]),
    );
  });

  it('has no new flaw, and no busier box, with twice the servers', () =>
    always(designs, (design) => {
      const both = [design, { ...design, servers: 2 * design.servers }];
      const [flaws, flawsWithMore] = both.map((each) => flawsIn(judged(each, linesOf(each))));
      assert.deepEqual(
        flawsWithMore.filter((flaw) => !flaws.includes(flaw)),
        [],
      );
      const [boxes, boxesWithMore] = both.map((each) => computeCapacity(designIn(chart(...linesOf(each)))));
      assert.deepEqual(
        boxesWithMore.filter(({ utilization }, box) => utilization > boxes[box].utilization),
        [],
      );
    }));

  it('stays the same when it is drawn in Excalidraw and imported', () =>
    always(designs, (design) => {
      const { boxes, arrows } = graphOf(design);
      const scene = [
        ...boxes.map((label, box) => `rectangle ${300 * box},0 120x60 "${label}" id=b${box}`),
        ...arrows.map(([from, to]) => `arrow ${300 * from},30 ${300 * to},30 from=b${from} to=b${to}`),
      ];
      assertSame(
        design,
        importDrawing(excalidraw(scene.join('\n')))
          .split('\n')
          .slice(1),
      );
    }));

  it('rests on the same model after the drawing is copied as Mermaid and pasted on an empty board', () =>
    always(designs, (design) => {
      const text = chart(...linesOf(design), `%% b0: ${design.load} requests a second`);
      assert.deepEqual(designIn(withPasted(readDraft(chart()), { text }).text), designIn(text));
    }));
});
