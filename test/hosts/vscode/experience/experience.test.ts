// @tag second-half
/** The story bank, rounds and a system that you built, in the whole extension with the built-in course. */
import assert from 'node:assert/strict';
import { inProject } from '#scripts/lib/project.ts';
import { commandId } from '#hosts/vscode/commands.ts';
import { decompressProgress } from '#course/progress/stored/compact-progress.ts';
import { SYNCED_KEYS } from '#course/progress/stored/progress-store.ts';
import { DRAWING, PROJECT, STORY } from '../../../course/experience/invented.ts';
import { moveOf } from '../../../course/interview/interviewee.ts';
import { expectText, linesOf } from '#harness/expected.ts';
import { until } from '#harness/until.ts';
import { Editor } from '../../../transcripts/kit/editor.ts';
import { createMemento, fakeModel } from '../fake.ts';

const VAGUE = { action: 'We rewrote the service. We tested it.', result: 'It was much faster.' };

describe("a candidate's own work", function () {
  this.timeout(180_000);
  let editor: Editor;

  before(async () => {
    editor = new Editor();
    editor.window.usualAnswers.add('Send');
    await editor.install(inProject('exercises/core'));
  });
  afterEach(async () => {
    for (const panel of editor.window.fake.panels) if (!panel.isClosed) panel.dispose();
    editor.window.fake.models.length = 0;
    editor.window.fake.fire('onDidChangeChatModels');
    await run('resetProgress', 'Save and Reset', 'workspace/before.json');
  });
  after(() => {
    editor.parts.dispose();
    editor.disk.remove();
  });

  const state = () => editor.waitsUntil(() => true);
  async function run(command, ...answers) {
    editor.window.answers.push(...answers);
    await editor.window.fake.commands.get(commandId(command))();
  }
  async function ask(method, params = null) {
    const answer = await editor.answerTo(method, params);
    if (answer.kind === 'error') throw new Error(answer.message);
    return answer.result;
  }
  async function write(texts, prefix = '') {
    for (const [field, text] of Object.entries(texts)) await ask('write', { field: prefix + field, text });
  }
  async function addStory(texts = STORY) {
    await run('openStoryBank');
    await ask('newStory', { principle: 'core/ownership' });
    await write(texts);
  }
  const say = (text: string, model = '') => ask('say', { text, design: '', model });
  async function begin(opening = {}) {
    await run('behavioralRound');
    return ask('converse', { model: '', level: 'senior', remembers: true, ...opening });
  }
  async function answerAll() {
    let page = await say(VAGUE.action);
    while (!page.debrief) page = await say('');
    return page;
  }
  /** Has a model lead a round, whose feedback has this data. @returns what the model was sent */
  async function beJudged(data: object, opening = {}) {
    const received = [];
    const replies = [
      'Tell me.',
      'Thanks.\n{"do": "end"}',
      `No hire.\n${JSON.stringify({ verdict: 'no hire', gaps: [], ...data })}`,
    ];
    editor.window.fake.models.push(fakeModel(([{ content }]) => (received.push(content), [replies.shift()])));
    editor.window.fake.fire('onDidChangeChatModels');
    await run('behavioralRound');
    const [{ id: model }] = (await editor.waitsUntil(({ interviewers }) => interviewers)).interviewers;
    const agreed = { model, level: 'senior', remembers: true, ...opening };
    const seen = await ask('previewOpening', agreed);
    assert.deepEqual(received, []);
    await ask('converse', agreed);
    await editor.waitsUntil(({ conversation }) => conversation.awaited === null);
    await say(VAGUE.action, model);
    await editor.waitsUntil(
      ({ debrief, mistakes }) => debrief?.isJudged && mistakes.length === (data.gaps ?? []).length,
    );
    return { received, seen };
  }
  /** A new window on another folder: no panel is restored, and the workspace's state is gone. */
  function opensAnotherFolder() {
    editor.context.workspaceState = createMemento();
    const open = editor.window.fake.panels.filter(({ isClosed }) => !isClosed);
    editor.restart();
    for (const panel of open) panel.dispose();
  }

  describe('in the story bank', () => {
    it('closes a gap with a complete story, and not with a draft', async () => {
      await addStory({ title: 'A draft', action: 'I did.' });
      await addStory();
      const { principles, stories } = await ask('showBank');
      assert.deepEqual(
        stories.map(({ detail, isComplete, shows }) => [detail, isComplete, ...shows]),
        [
          ['Write the situation', false, 'core/ownership'],
          ['Less than half a minute spoken', true, 'core/ownership'],
        ],
      );
      assert.deepEqual(
        principles.flatMap((each) => each.stories),
        ['Lost webhooks'],
      );
    });

    it('suggests the next few stories, and has the questions outside the principles', async () => {
      await run('openStoryBank');
      const titlesIn = ({ suggested }) => suggested.map(({ title }) => title);
      assert.deepEqual(titlesIn(await state()), ['Ownership', 'Customer Obsession', 'Dive Deep']);
      await addStory();
      const bank = await ask('showBank');
      assert.deepEqual(titlesIn(bank), ['Customer Obsession', 'Dive Deep', 'Deliver Results']);
      assert.equal(bank.others[0].ask, 'Why Amazon?');
      for (const { id } of bank.principles.slice(1, 8)) {
        await ask('newStory', { principle: id });
        await write(STORY);
      }
      assert.deepEqual(titlesIn(await ask('showBank')), []);
    });

    it("shows the chosen question with its own criteria and its principle's example, while it has that tag", async () => {
      await run('openStoryBank');
      const { questions } = (await state()).principles[0];
      const { question, followUps } = await ask('newStory', { principle: 'core/ownership', question: questions[2] });
      assert.deepEqual([question.ask, question.example.event], [questions[2], 'Tolls billed to the wrong renter']);
      assert.match(question.evidence, /^You set the goal and the plan/);
      assert.match(followUps[0], /if you hadn't stepped in/);
      await ask('tag', { principle: 'core/frugality', isTagged: true });
      const retagged = await ask('tag', { principle: 'core/ownership', isTagged: false });
      assert.deepEqual([retagged.question.principle, retagged.question.example], ['Frugality', null]);
    });

    it("opens the plan's principle in a new story without a model, or in its draft", async () => {
      const writeOn = async (principle) => {
        await editor.window.fake.commands.get(commandId('openStoryBank'))({ principle });
        const { question, title } = await state();
        return [question.principle, title.text];
      };
      await addStory();
      assert.deepEqual(await writeOn('core/ownership'), ['Ownership', '']);
      await write({ title: 'A draft' });
      assert.deepEqual(await writeOn('core/dive-deep'), ['Dive Deep', '']);
      assert.deepEqual(await writeOn('core/ownership'), ['Ownership', 'A draft']);
    });

    it('drops a story in which nothing was written', async () => {
      await addStory({});
      assert.deepEqual((await ask('showBank')).stories, []);
    });

    it('deletes a story for good', async () => {
      await addStory();
      editor.window.answers.push('Delete');
      await ask('remove');
      opensAnotherFolder();
      await run('openStoryBank');
      assert.deepEqual((await state()).stories, []);
    });

    it('refuses an answer that is too long, and says what to do', async () => {
      await addStory({});
      await assert.rejects(write({ action: 'x'.repeat(20_001) }), /20,000 characters at most\. Shorten it/);
    });
  });

  describe('in a round', () => {
    it('is asked about other principles the next time', async () => {
      await begin();
      await answerAll();
      assert.match((await begin()).conversation.said[0].text, /root cause/);
    });

    it('is copied for an assistant, with the guide to its feedback', async () => {
      await begin();
      await answerAll();
      assert.match(
        (await linesOf(editor.asks('copy', null))).join('\n'),
        /copied:[^]*The feedback on stories[^]*> We rewrote/,
      );
    });

    it('opens again from the past interviews, until it is deleted', async () => {
      await begin();
      await answerAll();
      opensAnotherFolder();
      await linesOf(editor.choosesInterview('Behavioral round', 'past'));
      assert.equal((await editor.waitsUntil(({ debrief }) => debrief)).selfReviews.length, 2);
      editor.window.answers.push('Delete');
      void editor.answerTo('remove', null).catch(() => undefined);
      await until(() => editor.window.fake.panels.at(-1).isClosed);
      await run('exportProgress', 'workspace/all.json');
      assert.doesNotMatch(editor.disk.read('workspace/all.json'), /We rewrote/);
    });

    it('goes into the bank as a draft', async () => {
      await begin();
      await answerAll();
      await ask('addToBank', { index: 0 });
      const { fields, principles } = await editor.waitsUntil(({ page }) => page === 'story');
      assert.deepEqual(
        [fields[2].text, principles.find(({ isTagged }) => isTagged).title],
        [VAGUE.action, 'Ownership'],
      );
    });

    it("gives the draft the question that was asked, even if that isn't its principle's first", async () => {
      await begin();
      await answerAll();
      await begin({ focus: { principle: 'core/ownership' } });
      const { selfReviews } = await answerAll();
      await ask('addToBank', { index: 0 });
      assert.equal((await editor.waitsUntil(({ page }) => page === 'story')).question.ask, selfReviews[0].question);
    });

    it('is resumed in another folder', async () => {
      await begin();
      await say(VAGUE.action);
      editor.window.fake.panels.at(-1).dispose();
      opensAnotherFolder();
      await run('behavioralRound');
      assert.equal((await state()).conversation.said[1].text, VAGUE.action);
    });

    it("goes on with a written design in Amazon's round", async () => {
      await linesOf(editor.choosesInterview('Amazon round'));
      let page = await ask('converse', { model: '', level: 'senior', remembers: false });
      while (page.conversation) page = await say('');
      assert.deepEqual(
        [page.title, page.stages.stage, page.stages.format.minutes],
        ['Amazon round', 'requirements', 35],
      );
    });

    it("copies and deletes the stories of Amazon's round too, after its written design", async () => {
      await linesOf(editor.choosesInterview('Amazon round'));
      await ask('converse', { model: '', level: 'senior', remembers: false });
      let page = await say(VAGUE.action);
      while (page.conversation) page = await say('');
      while (!page.report) {
        const { challenge, stages } = page;
        if (challenge) page = await ask('move', moveOf(challenge, { skips: true }));
        else page = await ask('endStage', { stage: stages.stage, text: 'One table.' });
      }
      assert.equal(page.selfReviews[0].said[0].text, VAGUE.action);
      const copied = (await linesOf(editor.asks('copy'))).join('\n');
      assert.match(copied, /# The feedback on stories[^]*We rewrote[^]*# The design, in writing[^]*One table/u);
      editor.window.answers.push('Delete');
      void editor.answerTo('remove', null).catch(() => undefined);
      await until(() => editor.window.fake.panels.at(-1).isClosed);
      await run('exportProgress', 'workspace/all.json');
      assert.doesNotMatch(editor.disk.read('workspace/all.json'), /We rewrote|One table/u);
    });

    it('saves a better telling in the bank, as a draft while it has a blank', async () => {
      await beJudged({
        tellings: [{ ...STORY, result: 'It saved [How much?].', principles: ['core/ownership', 'made-up'] }],
      });
      assert.equal((await ask('saveTelling', { index: 0 })).debrief.tellings[0].isSaved, true);
      await run('openStoryBank');
      assert.deepEqual(
        (await state()).stories.map(({ title, detail }) => [title, detail]),
        [[STORY.title, 'Fill in the square brackets']],
      );
    });

    it('keeps the earlier text of a story that a better telling replaces', async () => {
      await addStory();
      const { at, hasEarlierVersions } = await state();
      opensAnotherFolder();
      await beJudged({ tellings: [{ ...STORY, action: 'I led it.', story: at }] });
      await ask('saveTelling', { index: 0 });
      await ask('saveTelling', { index: 0 });
      const retold = await editor.waitsUntil(({ page }) => page === 'story');
      assert.deepEqual(
        [retold.fields[2].text, hasEarlierVersions, retold.hasEarlierVersions],
        ['I led it.', false, true],
      );
      await ask('showEarlierVersions');
      await until(() => editor.says(STORY.action), 'the earlier text is offered');
      await run('exportProgress', 'workspace/all.json');
      assert.ok(editor.disk.read('workspace/all.json').includes(STORY.action), 'The earlier text is gone.');
    });

    it("has Practice ask a gap's own question", async () => {
      const gap = {
        gap: 'You say we.',
        principle: 'core/ownership',
        ask: 'What did <b>you</b> do?',
        answer: 'Name it.',
      };
      await beJudged({ gaps: [gap] });
      await ask('practiceMistake', { mistake: 1 });
      const { questions } = await editor.waitsUntil(({ isPractice }) => isPractice);
      assert.deepEqual(
        questions.map(({ prompt }) => prompt.replace(/<p[^>]*>|<\/p>\s*/g, '')),
        ['What did &lt;b&gt;you&lt;/b&gt; do?'],
      );
    });
  });

  describe('about a system that they built', () => {
    async function addProject() {
      await linesOf(editor.choosesInterview('A system that you built'));
      await write({ ...PROJECT, load: '800' });
      await ask('draw', { action: 'restore', from: '', to: DRAWING });
    }

    it('gets hard questions from its runs, and a brief', async () => {
      await addProject();
      await ask('run');
      const { probed, complaint } = await editor.waitsUntil(({ progress }) => progress === null);
      assert.equal(complaint, null);
      await write({
        [probed.spots[0].field.id]: 'We restored from a snapshot in 25 minutes. I would add a standby first.',
      });
      editor.window.answers.push('workspace/brief.md');
      await ask('saveBrief');
      await expectText(new URL('./project.txt', import.meta.url), [
        ...probed.goals.map(
          ({ title, isMet, seen }) => `${isMet === null ? 'Not tested' : isMet ? 'Met' : 'Missed'}: ${title}. ${seen}`,
        ),
        ...probed.spots.map(({ field }) => `Asks: ${field.label}`),
        ...probed.notes,
        '',
        editor.disk.read('workspace/brief.md').trimEnd(),
      ]);
      await ask('openRun', { spot: 'limit' });
      assert.equal(editor.window.fake.panels.at(-1).title, 'Run: your design');
    });

    it('is deleted together with the round in which they presented it', async () => {
      await addProject();
      await ask('rehearse');
      await editor.waitsUntil(({ start }) => start);
      await ask('converse', { model: '', level: 'senior', remembers: false });
      await answerAll();
      await run('openProject', PROJECT.name);
      editor.window.answers.push('Delete');
      await ask('remove');
      await run('exportProgress', 'workspace/all.json');
      assert.doesNotMatch(editor.disk.read('workspace/all.json'), /We rewrote/);
    });

    for (const deleted of ['system', 'round'])
      it(`leaves no gap in the rounds about other systems when its ${deleted} is deleted`, async () => {
        const gaps = [{ gap: 'You hide the webhooks.', ask: 'Why?', answer: 'Because.' }];
        const replies = [{ gaps }, { gaps: [], repaired: [1] }].flatMap((data) => [
          'Tell me.',
          `Well.\n${JSON.stringify({ verdict: 'hire', ...data })}`,
        ]);
        editor.window.fake.models.push(fakeModel(() => [replies.shift()]));
        editor.window.fake.fire('onDidChangeChatModels');
        const { interview, project } = editor.parts.panels;
        for (const [index, name] of ['Hooks', 'Billing'].entries()) {
          editor.now += 60_000;
          await project.open({ at: index + 1 }, -1);
          await write({ name });
          await ask('rehearse');
          const [{ id: model }] = (await editor.waitsUntil(({ interviewers }) => interviewers)).interviewers;
          await ask('converse', { model, level: 'senior', remembers: true });
          await editor.waitsUntil(({ conversation }) => conversation.awaited === null);
          await ask('endConversation', { text: `I built ${name}.`, design: '' });
          await editor.waitsUntil(({ debrief }) => debrief?.isJudged);
          if (index === 0) editor.window.fake.panels.at(-1).dispose();
        }
        const exported = async () => (
          await run('exportProgress', 'workspace/all.json'),
          editor.disk.read('workspace/all.json')
        );
        const before = await exported();
        assert.match(before, /repaired\\":\[\{/u);
        const past = Number(/"interview\/(\d+)"/u.exec(before)[1]);
        if (deleted === 'system') await run('openProject', 'Hooks');
        else await interview.open({ interview: 'project', past }, -2);
        editor.window.answers.push('Delete');
        const panel = editor.window.fake.panels.at(-1);
        if (deleted === 'system') await ask('remove');
        else {
          void editor.answerTo('remove', null).catch(() => undefined);
          await until(() => panel.isClosed, 'the round is deleted');
        }
        interview.closeAll();
        assert.match(await exported(), /I built Billing/u);
        assert.doesNotMatch(await exported(), /You hide the webhooks/u);
      });

    it('is there in another folder, with its drawing', async () => {
      await addProject();
      opensAnotherFolder();
      await run('openProject', PROJECT.name);
      const { drawing, questions } = await state();
      assert.deepEqual([drawing.board.text, questions.at(-1).field.text], [DRAWING, PROJECT.change]);
    });
  });

  describe('is private', () => {
    it('from Settings Sync, like an interview about their own system from an earlier version', async () => {
      await addStory();
      await run('openProject');
      await write(PROJECT);
      await editor.parts.panels.interview.open({ interview: 'design', own: 'my webhooks' }, -1);
      await ask('answer', { kind: 'text', text: 'I queue the webhooks.' });
      opensAnotherFolder();
      await run('exportProgress', 'workspace/all.json');
      assert.match(editor.disk.read('workspace/all.json'), /webhook/i);
      assert.doesNotMatch(
        JSON.stringify(SYNCED_KEYS.map((key) => decompressProgress(editor.context.globalState.get(key)))),
        /webhook/i,
      );
    });

    it('from a language model, which first gets just what the invitation has shown', async () => {
      await addStory();
      opensAnotherFolder();
      const { received, seen } = await beJudged({});
      assert.deepEqual([received[0], seen.includes(STORY.title), seen.includes(STORY.action)], [seen, true, false]);
    });

    it("from Settings Sync, with the interviewer's memory", async () => {
      await beJudged({
        gaps: [{ gap: 'You hide the webhooks.', ask: 'Webhooks?', answer: 'Webhooks.' }],
        told: ['Webhooks'],
      });
      assert.doesNotMatch(
        JSON.stringify(SYNCED_KEYS.map((key) => decompressProgress(editor.context.globalState.get(key)))),
        /webhook/i,
      );
    });
  });
});
