// @tag slow
import assert from 'node:assert/strict';
import { EXAMPLE_DESIGN, EXAMPLE_SCENARIO } from '#hosts/assistant-tools/designs.ts';
import { decodeRunLink } from '#simulation/workers/run-link.ts';
import { call, context } from './context.ts';

describe('assistants and designs', () => {
  it('run the example that they are shown, and get a link with the design', async () => {
    const described = await call('dsim_describe_simulation', { simulation: 'design' });
    for (const part of [EXAMPLE_DESIGN, EXAMPLE_SCENARIO, '`api-servers`', '`busy`'])
      assert.ok(described.text.includes(part), part);
    const { text } = await call('dsim_run_scenario', { scenario: EXAMPLE_SCENARIO, design: EXAMPLE_DESIGN });
    assert.match(text, /^No run failed a check\.$[^]*^- Whether a box is saturated, and what breaks first\./m);
    assert.equal(decodeRunLink(/run\?(\S+)$/.exec(text)![1]!).session.design, EXAMPLE_DESIGN);
  });

  it('learn the commands of a box, and not the one with which the reference asked for them', async () => {
    const { text } = await call('dsim_describe_simulation', { simulation: 'design' });
    assert.match(text, /^\| `users` \| Try "/m);
    assert.ok(!text.includes('?!'));
  });

  it('are told what breaks first, or that the time was up before that', async () => {
    const design = 'flowchart LR\n users[Users] --> api[API x1]\n %% users: 20 requests a second\n %% api: 2 s';
    const { text, structured } = await call('dsim_assess_design', { design });
    assert.match(text, /\nWhat breaks first\?\n/);
    assert.equal(structured.verdict, 'in trouble at assumed numbers');
    const pool = async (...options) => Object.assign(await context.pool(...options), { whatBreaks: async () => {} });
    assert.match((await call('dsim_assess_design', { design }, undefined, { pool })).text, /first wasn't checked/);
  });

  it('are told first of a backlog that grows, although no goal is missed', async () => {
    const design = `flowchart LR\n users[Users] --> api[API] --> queue[[Queue]] --> worker[Worker x1] --> db[(PostgreSQL)]
      %% users: 50 requests a second\n %% request "upload": 100%, writes\n %% worker: 1 at a time, 300 ms`;
    const { text, structured } = await call('dsim_assess_design', { design, quick: true });
    assert.match(text, /^In trouble at our typical numbers\..* The backlog of Queue keeps growing\./);
    assert.equal(structured.verdict, 'in trouble at assumed numbers');
  });

  it("run one of a question's tests, and get only its result", async () => {
    const design = 'flowchart LR\n users[Fans] --> gate[API gateway] --> api[Booking service] --> db[(PostgreSQL)]';
    const input = { design, question: 'ticket-booking', answers: { 'on-sale.rate-limit gate': '1000' } };
    const { text } = await call('dsim_assess_design', { ...input, test: 'on-sale' });
    assert.match(text, /^The sale opens: held\. With a rate limit of 1,000 req\/s at API gateway/);
    assert.doesNotMatch(text, /Payments slow down/);
    assert.match((await call('dsim_assess_design', { design, test: 'on-sale' })).text, /"test" needs "question"/);
  });

  it('never name a file', async () => {
    for (const name of ['dsim_run_scenario', 'dsim_find_failing_run']) {
      const { text, isError } = await call(name, { scenario: 'scenario "A" system "README.md"' });
      assert.ok(isError);
      assert.match(text, /A scenario here can't name a file\. Write "system design"/);
    }
  });

  it('are told if the design is missing, or unused', async () => {
    assert.match((await call('dsim_run_scenario', { scenario: EXAMPLE_SCENARIO })).text, /The design is missing/);
    const unused = await call('dsim_find_failing_run', {
      scenario: 'scenario "A" system raft',
      design: EXAMPLE_DESIGN,
    });
    assert.match(unused.text, /doesn't use the design/);
  });
});
