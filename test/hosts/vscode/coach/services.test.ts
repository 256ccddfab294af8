// @tag slow
/** The coach in the whole extension, connected to a stand-in for each service. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { addConnection, type Service } from '#hosts/vscode/language-model/connections.ts';
import { until } from '#harness/until.ts';
import { CLOCKS, COURSE } from '../../../transcripts/kit/course.ts';
import { closeAll, start } from '../language-model/services/asking.ts';
import { KEY, SERVICES, THOUGHT } from '../language-model/services/stand-in.ts';
import { closeEditors, LEADER_CRASHES, openEditor } from './asking.ts';

async function connect(service: Service) {
  const standIn = await start(service);
  const opened = await openEditor(COURSE, { hasModel: false });
  const { editor, run, state } = opened;
  const thread = async () => (await state()).thread;
  await addConnection(editor.context.secrets, standIn.account, { id: 'large', name: 'Large' });
  await run('openLesson', CLOCKS);
  await run('ask');
  await until(async () => (await thread()).model !== '', 'the model is listed');
  return {
    ...opened,
    standIn,
    thread,
    async lines() {
      const { said, attachments } = await thread();
      return said.map(({ text }, index) => attachments[index].whatIf?.title ?? text);
    },
    lastRequest: () => JSON.stringify(standIn.chats.at(-1).body),
  };
}

describe('the coach, through a connected service', function () {
  // The first request loads a provider.
  this.timeout(60_000);
  afterEach(() => (closeEditors(), closeAll()));

  for (const service of SERVICES)
    it(`streams, stops, and goes on after an error with ${service}`, async () => {
      const { standIn, coach, ask, settled, thread, lines, lastRequest } = await connect(service);
      let closed: Promise<unknown>;
      standIn.replies.push((response) => {
        closed = once(response, 'close');
        standIn.begin(response, ['The one ', 'with most votes.']);
      });
      await coach('say', { text: 'Who leads?' });
      await until(async () => (await thread()).partial === 'The one with most votes.', 'the words show before the end');
      await coach('stop');
      await closed;

      standIn.key = 'another';
      await ask('And then?');
      assert.match((await thread()).problem, /rejected the API key/u);

      standIn.key = KEY;
      standIn.replies.push(['It sends heartbeats.']);
      await coach('askAgain');
      await settled();
      assert.equal((await thread()).problem, null);
      assert.deepEqual(await lines(), ['Who leads?', 'The one with most votes.', 'And then?', 'It sends heartbeats.']);
      assert.match(lastRequest(), /Who leads\?.*most votes\..*And then\?/u);
      assert.ok(!lastRequest().includes(THOUGHT));
    });

  it('runs a what-if whose actions arrive in pieces', async () => {
    const { standIn, ask, lines, lastRequest } = await connect('anthropic');
    standIn.replies.push(
      [LEADER_CRASHES.slice(0, 9), LEADER_CRASHES.slice(9)],
      ['Another one wins.\n{"d', 'o": "show"}'],
    );
    await ask('What if the leader crashes?');
    assert.deepEqual(await lines(), ['What if the leader crashes?', 'Another one wins.', 'A crash']);
    assert.match(lastRequest(), /n1 crashes/u);
    // The first reply has no words, and the Messages API rejects an empty text.
    assert.doesNotMatch(lastRequest(), /"(?:text|content)":(?:""|\[\])/u);
  });
});
