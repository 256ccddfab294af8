// @tag slow
/** The coach examines an argument beside its page, with recorded replies. */
import assert from 'node:assert/strict';
import { linesOf } from '#harness/expected.ts';
import { until } from '#harness/until.ts';
import { closeEditors, openEditor } from './asking.ts';
import { ARGUMENT, EXAMINED, marked } from './examined.ts';

async function open() {
  const opened = await openEditor(EXAMINED);
  const { editor, run, state, replies, coach, settled, contentOf, sent } = opened;
  await run('practice', ARGUMENT);
  await run('ask');
  const statuses = async (): Promise<string> =>
    (await contentOf('questions').state()).argument.steps.map(({ status }) => status).join(' ');
  return {
    ...opened,
    /** Sends a message without pressing *Ask*, and returns the last request. */
    async explain(text: string, ...recorded: string[]): Promise<string> {
      replies.push(...recorded);
      await coach('say', { text });
      await settled();
      return sent.at(-1);
    },
    shows: (wanted: string) => until(async () => (await statuses()) === wanted, `the steps are "${wanted}"`),
    watch: async () => coach('watch', { line: (await state()).thread.attachments.at(-1).line }),
    players: () => editor.parts.panels.simulation.opened.map(({ content }) => content),
  };
}

describe("the coach's examination", () => {
  afterEach(closeEditors);

  it('answers a wrong step with its scene, whose run the model knows, and goes on while that plays', async () => {
    const { explain, shows, watch, players, state } = await open();
    const { key } = (await state()).page;
    const request = await explain('Count the copies.', marked('alone wrong missing', { ask: 2, scene: 2 }));
    assert.match(request, /^# The guide for examining/u);
    assert.match(request, /n5 becomes leader of term 5/u);
    assert.doesNotMatch(request, /course:sample|Today's plan/u);
    await shows('alone now remaining');
    await watch();
    assert.match((await players()[0].state()).title, /Figure 8/u);
    assert.equal((await state()).page.key, key);
    assert.match(
      await explain('Only of its own term.', marked('alone alone alone')),
      /2: not made, and they have had help/u,
    );
    await shows('alone helped alone');
  });

  it('runs a what-if with a flaw, and leaves its player a conversation of its own', async () => {
    const { explain, shows, watch, run, state } = await open();
    const { key } = (await state()).page;
    const from = 'raft { nodes 3, start with-a-leader, flaw votes-for-whoever-asks }';
    const steps = ['crash n1', 'wait until some server is leader and is up within 2s'];
    const attempt = JSON.stringify({ do: 'run', title: 'Anybody wins', from, steps });
    const shown = `${marked('wrong missing missing', { ask: 1 })}\n{"do": "show"}`;
    assert.match(await explain('Anybody can lead.', attempt, shown), /The run reached all of its steps/u);
    await shows('now remaining remaining');
    await watch();
    assert.equal((await state()).page.key, key);
    await run('ask');
    assert.deepEqual([(await state()).isExamination, (await state()).thread.said], [false, []]);
  });

  it('counts the help that was taken on the page', async () => {
    const { explain, shows, call } = await open();
    await call('questions', 'help', { kind: 'ask', step: 0 });
    await call('questions', 'help', { kind: 'show', step: 1 });
    assert.match(
      await explain('My proof.', marked('alone alone alone')),
      /1: not made, and they have had help with it\. 2: made with help, or told/u,
    );
    await shows('helped shown alone');
  });

  it('goes on after a restart, and begins afresh when the argument comes back', async () => {
    const { editor, explain, shows, run, state, coach } = await open();
    await explain('My first proof.', marked('alone wrong alone', { ask: 2 }));
    await shows('alone now alone');
    const reopen = async (): Promise<void> => {
      for (const kind of ['questions', 'coach']) editor.parts.panels[kind].closeAll();
      editor.restart();
      await run('practice', ARGUMENT);
      await run('ask');
    };
    await reopen();
    assert.match(await explain('My repair.', marked('alone alone alone')), /> My first proof\./u);
    await shows('alone helped alone');
    const { key } = (await state()).page;
    await linesOf(editor.waitsDays(3));
    await reopen();
    assert.doesNotMatch(
      await explain('My second proof.', marked('alone alone alone')),
      /My first proof|have had help/u,
    );
    await shows('alone alone alone');
    const { away, thread } = await coach('choose', { key });
    assert.deepEqual([away, thread.said[0].text], [{ canOpen: true, isReadOnly: true }, 'My first proof.']);
  });
});
