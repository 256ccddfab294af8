/** The mocks that assistants keep in our folder, from a tool's call in Chat to the record. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { mock as spies } from 'node:test';
import { inProject } from '#scripts/lib/project.ts';
import { commandId } from '#hosts/vscode/commands.ts';
import { decodeLink } from '#simulation/workers/run-link.ts';
import { until } from '#harness/until.ts';
import { Editor } from '../../../transcripts/kit/editor.ts';
import { CARELESS, HOLD } from '../../assistant-tools/whole-mock.ts';
import LINKS from '../../../fixtures/interview/released/mock-links.json' with { type: 'json' };
import { CancellationTokenSource } from '../fake.ts';

const FOLDER = 'storage/assistant-mocks';
const HOUR = 3_600_000;
const GAP = { gap: 'You gave no numbers.', principle: 'core/ownership', ask: 'How much?', answer: 'A figure.' };

describe("an assistant's mock in our folder", () => {
  let editor: Editor;
  let clock;
  /** The messages so far, and the button that the learner presses in the next one. */
  let shown: string[];
  let button: string | undefined;

  before(async () => {
    editor = new Editor();
    await editor.install(inProject('exercises/core'));
    // The tools get the editor's clock, and each mock a time of its own.
    let now = editor.parts.progress.clock();
    clock = spies.method(Date, 'now', () => now++);
    const { window } = editor.window.fake.vscode;
    for (const name of ['showInformationMessage', 'showWarningMessage']) {
      const show = window[name];
      window[name] = async (text, ...rest) => {
        if (!text.includes('assistant')) return show(text, ...rest);
        shown.push([text, ...rest].join(' | '));
        return button;
      };
    }
  });
  beforeEach(() => void (shown = []));
  after(() => {
    clock.mock.restore();
    editor.parts.dispose();
    editor.disk.remove();
  });

  const files = () => editor.disk.files(FOLDER);
  const isEmpty = () => until(() => files().length === 0, 'an empty folder');
  async function call(name: string, input: object): Promise<string> {
    const { content } = await editor.window.fake.tools.get(name).invoke({ input }, new CancellationTokenSource().token);
    return content[0].value;
  }
  const start = async (input: object) => /id is "(.+?)"/u.exec(await call('dsim_start_mock', input))[1];
  const end = (mock: string) =>
    call('dsim_end_mock', { mock, hire: false, defended: true, summary: 'Not yet.', gaps: [GAP] });
  /** Comes back to the window, and answers its offer. */
  async function answer(pressed?: string): Promise<string> {
    const before = shown.length;
    button = pressed;
    editor.window.fake.fire('onDidChangeWindowState', { focused: true });
    return until(() => shown[before], 'an offer');
  }
  const waitUntil = (time: number) =>
    Array.fromAsync(editor.waitsDays(Math.max(0, Math.ceil((time - editor.parts.progress.clock()) / (24 * HOUR)))));
  const storedRounds = () =>
    editor.disk.files('storage/answers').map((file) => JSON.parse(JSON.parse(editor.disk.read(file)).value));
  function rewrite(changes: object): void {
    const [file] = files();
    editor.disk.write({ [file]: JSON.stringify({ ...JSON.parse(editor.disk.read(file)), ...changes }) });
  }

  it('is offered run by run, and recorded as one round with its stories, its run and its gap', async () => {
    const mock = await start({ round: 'full', question: 'ticket-booking' });
    await call('dsim_run_mock_test', { mock, ...HOLD, design: CARELESS });
    assert.match(await answer(), /has tested your design.* \| Watch Run 1$/u);
    await end(mock);
    assert.match(await answer('Record Mock'), /has led the mock "Design.* \| Record Mock \| Discard$/u);
    await isEmpty();
    const { conversation, debrief, mistakes } = await editor.waitsUntil((state) => state.debrief);
    assert.deepEqual(
      [conversation.round, conversation.said.map(({ run }) => run.outcome), debrief.feedback, mistakes[0].text],
      ['full', ['broke'], 'Not yet.', GAP.gap],
    );
    assert.equal(shown.length, 2);
  });

  it('is deleted if the learner discards it, and stays if they only dismiss the offer', async () => {
    await end(await start({ round: 'project' }));
    await answer('Discard');
    await isEmpty();
    await end(await start({ round: 'behavioral' }));
    await answer();
    assert.equal(files().length, 1);
  });

  it('is deleted by a reset', async () => {
    await start({ round: 'behavioral' });
    editor.window.answers.push('Save and Reset', 'workspace/before.json');
    await editor.window.fake.commands.get(commandId('resetProgress'))();
    assert.deepEqual(files(), []);
  });

  it('is offered without a verdict once its assistant has abandoned it', async () => {
    await call('dsim_run_mock_test', { mock: await start({ question: 'ticket-booking' }), ...HOLD, design: CARELESS });
    rewrite({ at: editor.parts.progress.clock() - 13 * HOUR });
    assert.match(await answer('Record Mock'), /never ended the mock/u);
    await isEmpty();
  });

  it('is trusted as little as a link', async () => {
    const faults = [
      [{ at: editor.parts.progress.clock() + 2 * HOUR }, /ends in the future/u],
      [{ scenario: { packId: 'core', topicId: 'cap', questionId: 'toaster' } }, /No loaded pack has/u],
      [{ scenario: undefined }, /damaged/u],
      [{ runs: [{ result: 'It held.' }] }, /damaged/u],
      [{ padding: 'x'.repeat(300_000) }, /damaged/u],
    ];
    for (const [changes, reason] of faults) {
      await end(await start({ question: 'ticket-booking' }));
      rewrite(changes);
      assert.match(await answer('Discard'), reason);
      await isEmpty();
    }
  });

  it('is recorded from the files of 0.12.0, with its designs, runs, verdict and gaps', async () => {
    const folder = inProject('test/fixtures/interview/released/assistant-mocks');
    for (const name of readdirSync(folder)) {
      const text = readFileSync(`${folder}/${name}`, 'utf8');
      const { at, runs, feedback } = JSON.parse(text);
      await waitUntil(at + 13 * HOUR);
      editor.disk.write({ [name]: text }, FOLDER);
      await answer('Record Mock');
      await isEmpty();
      const { conversation } = storedRounds().find((round) => round.at === at).panel;
      assert.partialDeepStrictEqual(conversation.feedback, feedback);
      assert.deepEqual(
        conversation.runs.map((run) => [run.reading.text, run.situation.title, run.result.outcome]),
        runs.map((run, index) => [run.text, run.situation.title, ['broke', 'held'][index]]),
      );
    }
  });

  for (const [release, address] of Object.entries(LINKS))
    it(`is recorded from a link of ${release} once the learner agrees, with its opinion and the results of its runs`, async () => {
      const link = new URL(address);
      const { at, took } = decodeLink(link.search);
      await waitUntil(at + took);
      const follow = () => editor.parts.uris.handleUri({ path: link.pathname, query: link.search.slice(1) });
      const stored = () => storedRounds().find((round) => round.at === at)?.panel.conversation;
      await follow();
      assert.equal(stored(), undefined);
      editor.window.answers.push('Record Mock');
      await follow();
      const { conversation } = await editor.waitsUntil(({ debrief }) => debrief?.feedback.includes('Eda'));
      assert.deepEqual(
        conversation.said.map(({ run }) => run.outcome),
        ['broke', 'held', 'broke'],
      );
      assert.partialDeepStrictEqual(stored().feedback, {
        text: 'You fixed the race, Eda, & <not> the “rush”.',
        isHire: false,
        isDefended: true,
        topics: ['isolation'],
      });
      const designs = stored().runs.map(({ reading }) => reading.text);
      for (const kept of ['PostgreSQL of Eda', 'select holder from seat where id = 1', 'Ticket service of Eda'])
        assert.ok(designs.join().includes(kept), kept);
    });
});
