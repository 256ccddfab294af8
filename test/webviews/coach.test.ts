/** The coach's view, with the extension's own side of it and a model that follows a script. */
import assert from 'node:assert/strict';
import { coachContract } from '#shared/contract/course/coach.ts';
import { exerciseContract } from '#shared/contract/course/exercise.ts';
import { lessonContract } from '#shared/contract/course/lesson.ts';
import { simulationContract } from '#shared/contract/simulation/simulation.ts';
import { until } from '#harness/until.ts';
import { RACY, SAID, SEAT, translationOf } from '../course/interview/talk/what-ifs.ts';
import { closeEditors, LEADER_CRASHES, openEditor } from '../hosts/vscode/coach/asking.ts';
import { ARGUMENT, EXAMINED, marked } from '../hosts/vscode/coach/examined.ts';
import { fakeModel } from '../hosts/vscode/fake.ts';
import { CLOCKS, COUNTER, COURSE, tickerExercise, withCounter } from '../transcripts/kit/course.ts';
import { isFocused, useByKeyboard } from './keyboard.ts';
import { eventually, panelOpener } from './panels.ts';

describe('the coach', () => {
  const open = panelOpener();
  afterEach(closeEditors);

  async function show(hasModel: boolean) {
    const lesson = { 'topics/clocks/lesson.md': '# Clocks\n\nText.\n\n## Skew\n\nA lease <b>outlasts</b> it.\n' };
    const editor = await openEditor({ ...COURSE, ...lesson }, { hasModel });
    await editor.run('openLesson', CLOCKS);
    editor.tell('lesson', { kind: 'sees', selection: 'A lease' });
    await editor.run('ask');
    const model = editor.contentOf('coach');
    const panel = await open({ panel: 'coach', contract: coachContract, model, width: 360 });
    model.onDidChange(() => void panel.pushState());
    return { ...editor, ...panel, box: panel.page.getByRole('textbox', { name: 'Your question' }) };
  }

  it('states a design, runs it once that is confirmed, and links only into the course', async () => {
    const { page, box, button, sees, audit, replies } = await show(true);
    await sees('not in Settings Sync, exports, the backup, earlier versions or reports of a mistake');
    replies.push(
      `It depends.\n${JSON.stringify({ do: 'state', design: `So ${SAID}.` })}`,
      JSON.stringify(SEAT),
      JSON.stringify(translationOf(RACY)),
      'See [Clocks](course:sample/clocks), [Drift](course:sample/drift) or [this](https://example.com).',
    );
    await box.fill('Why not check first?');
    await box.press('Enter');
    await useByKeyboard(button('Yes, run it'));
    await page.locator('textarea:focus').waitFor();
    await sees('Your design: One seat');
    const reply = page.locator('.said-interviewer').last();
    assert.deepEqual(await reply.locator('button, a').allInnerTexts(), ['Clocks']);
    assert.deepEqual([await page.locator('blockquote').allInnerTexts(), await box.inputValue()], [['A lease'], '']);
    await useByKeyboard(button('Watch it: One seat'));
    await page.locator('.timeline').waitFor();
    await audit();
    await useByKeyboard(button('Close the run'));
    assert.ok(await isFocused(button('Watch it: One seat')));
  });

  it('offers its what-if by keyboard, whose player goes to the end by keyboard too', async () => {
    const { editor, contentOf, page, button, audit, replies } = await show(true);
    replies.push(LEADER_CRASHES, 'Another server wins.\n{"do": "show"}');
    await useByKeyboard(page.getByRole('textbox'), 'x');
    await page.keyboard.press('Enter');
    await useByKeyboard(page.getByText('What I ran'));
    await page.locator('pre', { hasText: 'crash n1' }).waitFor();
    await audit();
    await useByKeyboard(button('Watch it: A crash'));
    await until(() => editor.parts.panels.simulation.opened.length === 1, 'the player opens');

    const model = contentOf('simulation');
    const kept = { look: { tools: false } };
    const player = await open({ panel: 'simulation', contract: simulationContract, model, kept, reducedMotion: true });
    await player.audit();
    await useByKeyboard(player.page.locator('.story-forward'));
    await player.sees(/^n\d leads\.$/u);
    await player.audit();
  });

  it("examines an argument, and offers a step's scene by keyboard", async () => {
    const { editor, run, contentOf, replies } = await openEditor(EXAMINED);
    await run('practice', ARGUMENT);
    await run('ask');
    const model = contentOf('coach');
    const { page, button, sees, audit, pushState } = await open({
      panel: 'coach',
      contract: coachContract,
      model,
      width: 360,
    });
    model.onDidChange(() => void pushState());
    const box = page.getByRole('textbox', { name: 'Your answer' });
    replies.push(
      `${marked('alone missing missing')}\n{"do": "drop"}`,
      marked('alone wrong missing', { ask: 2, scene: 2 }),
    );
    await box.fill('Voters compare logs.');
    await box.press('Enter');
    await sees("This answer wasn't run");
    assert.equal(await page.getByText('Checker').count(), 0);
    await box.fill('Count the copies.');
    await box.press('Enter');
    await useByKeyboard(button('Watch it: Figure 8'));
    await until(() => editor.parts.panels.simulation.opened.length === 1, 'the scene opens');
    await audit();
  });

  it('gets a selected passage that ends at a button, as a triple click on a title does', async () => {
    const editor = await openEditor(
      { ...COURSE, 'topics/clocks/lesson.md': '# Clocks\n\nText.\n' },
      { hasModel: false },
    );
    await editor.run('openLesson', CLOCKS);
    const model = editor.contentOf('lesson');
    const { page, seen } = await open({ panel: 'lesson', contract: lessonContract, model, hasCoach: true });
    await page.locator('h1').click({ clickCount: 3 });
    await eventually(() => assert.equal(seen().selection?.trim(), 'Clocks'));
  });

  it('stays within reach of a page that scrolls, and stands beside a selection', async () => {
    const text = Array.from({ length: 60 }, (_, at) => `Paragraph ${at}.`).join('\n\n');
    const editor = await openEditor({ ...COURSE, 'topics/clocks/lesson.md': text }, { hasModel: false });
    await editor.run('openLesson', CLOCKS);
    const model = editor.contentOf('lesson');
    const { page, audit } = await open({ panel: 'lesson', contract: lessonContract, model, hasCoach: true });
    const [floating, paragraph] = [page.locator('.floating-ask'), page.getByText('Paragraph 40.')];
    await paragraph.waitFor();
    assert.equal(await floating.isVisible(), false);
    await paragraph.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    await floating.waitFor();
    await paragraph.click({ clickCount: 3, position: { x: 5, y: 5 } });
    await eventually(async () => {
      const [line, button] = [await paragraph.boundingBox(), await floating.boundingBox()];
      assert.ok(Math.abs(button.y - line.y - line.height) < 12 && button.x < line.x + 200, 'It stands at the end.');
    });
    await audit();
  });

  it('lists its conversations by keyboard, and leads back from one of another page', async () => {
    const { page, run, ask, button, sees, audit } = await show(true);
    await ask('Is a lease enough?');
    await run('practice', { questions: ['sample/clocks/both'] });
    await sees('it comes back for review');
    await useByKeyboard(button('All conversations'));
    await page.keyboard.type('nothing');
    await sees('No conversation has all of these words.');
    await page.getByRole('textbox').fill('lease');
    await sees('Is a lease enough?');
    await audit();
    await useByKeyboard(button('Clocks'));
    await sees('This is from another page.');
    await audit();
    await useByKeyboard(button('Back'));
    await page.getByText('Is a lease enough?').waitFor({ state: 'detached' });
  });

  it('is offered for a review once an exercise is solved', async () => {
    const editor = await openEditor(withCounter(tickerExercise('counter', { ticks: { code: 't.expect.ok(true)' } })));
    await editor.run('startExercise', COUNTER);
    const model = editor.contentOf('exercise');
    const { button, pushState } = await open({ panel: 'exercise', contract: exerciseContract, model, hasCoach: true });
    await button('Run Tests').waitFor();
    assert.equal(await button('Review my code').count(), 0);
    await editor.run('runExercise', COUNTER);
    await until(async () => (await model.state()).isSolved, 'the exercise is solved');
    await pushState();
    await button('Review my code').waitFor();
  });

  it("adds a button's words to what is typed, and loses none of that", async () => {
    const { box, run } = await show(true);
    await box.fill('My résumé');
    await run('ask', { opening: 'I said: ' });
    await eventually(async () => assert.equal(await box.inputValue(), 'My résumé\n\nI said: '));
  });

  it("says that a conversation's model is gone, before anything is sent to another", async () => {
    const { fake, ask, sees, audit, box } = await show(true);
    await ask('My résumé');
    fake.models.splice(
      0,
      1,
      fakeModel(() => assert.fail('It was sent.'), 'Other'),
    );
    fake.fire('onDidChangeChatModels');
    await sees('The language model of this conversation is no longer available.');
    await audit();
    await box.fill('Why?');
    await box.press('Enter');
    await sees('so nothing was sent');
    assert.equal(await box.inputValue(), 'Why?');
  });

  it("shows the search's passages as text without a model, and offers to connect one", async () => {
    const { box, button, sees, audit, state } = await show(false);
    await sees('A lease <b>outlasts</b> it.');
    await button('Use my API key or server').waitFor();
    await audit();
    await box.fill('Half a');
    await eventually(async () => assert.equal((await state()).draft, 'Half a'));
  });
});
