import assert from 'node:assert/strict';
import { CHECK_THEN_WRITE, TAKE_SEAT } from '../design/flow/flows.ts';
import { loadDesignScenarios, validateSolutions } from '#scripts/validate/solutions.ts';
import { memoryFiles, SAMPLE } from '../course/pack/packs.ts';

const TOPIC = 'topics/order/topic.json';
const DESK = 'topics/order/designs/desk';
const QUESTION = `id: desk
kind: design
difficulty: beginner
prompt: Design a desk.
rubric: [Sells a seat once.]
conditions:
  load: 5
  requests: [{ name: order, share: 1, does: writes }]
  goals: [p99 below 500 ms]
  flow: { ask: Who gets it?, operation: order, records: [{ name: seat, rule: one holder }], faults: [race] }
`;

function packWith({ latency = '5 ms', steps = TAKE_SEAT } = {}) {
  return memoryFiles({
    ...SAMPLE,
    [TOPIC]: JSON.stringify({ designs: ['desk'], ...JSON.parse(SAMPLE[TOPIC]) }),
    [`${DESK}/question.yaml`]: QUESTION,
    [`${DESK}/solution.md`]: 'Update it.\n',
    [`${DESK}/diagram.mmd`]: `flowchart LR
      users[Users] --> api[API x2] --> db[(Postgres)]
      %% api: ${latency}
      %% flow
      %%   ${steps.replaceAll('\n', '\n%%   ')}
      %% end flow\n`,
  });
}

async function validate(pack) {
  const lines: string[] = [];
  const failed = await validateSolutions(await loadDesignScenarios(pack, []), (line) => void lines.push(line));
  return { failed, out: lines.join('\n') };
}

describe('validating the solutions of design scenarios', () => {
  it('passes a safe flow on a diagram that meets its goals', async () => {
    assert.deepEqual(await validate(packWith()), { failed: 0, out: '✔ desk\nSolutions: 1 passed, 0 failed' });
  });

  it('reports both an unsafe flow and a missed goal', async () => {
    const { failed, out } = await validate(packWith({ latency: '2 s', steps: CHECK_THEN_WRITE }));
    assert.match(out, /diagram\.mmd:1 The solution's flow is unsafe/);
    assert.match(out, /diagram\.mmd:1 The solution misses “p99 below 500 ms”/);
    assert.equal(failed, 1);
  });

  it('lists the scenarios if one is unknown', async () => {
    await assert.rejects(loadDesignScenarios(packWith(), ['table']), /There is no scenario "table"; there are desk\./);
  });
});
