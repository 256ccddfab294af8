/** A worked solution as a page to read, in the room that a panel has in a window of 1280 by 800 with its side bar. */
import assert from 'node:assert/strict';
import { designScenarios, titleOf } from '#course/practice/interview.ts';
import { feedbackOn, questionView } from '#course/practice/questions.ts';
import { topicsOf } from '#course/practice/syllabus.ts';
import { servePicture } from '#hosts/vscode/panels/questions/solution-picture.ts';
import { questionsContract } from '#shared/contract/course/questions.ts';
import { corePack } from '../course/pack/loaded.ts';
import { openPool } from '../course/practice/sample-pictures.ts';
import { useByKeyboard } from './keyboard.ts';
import { panelOpener } from './panels.ts';
import { questions as visited } from './visits/questions.ts';

const ROOM = { width: 922, height: 699 };
/** Below this zoom, the names of the boxes are less than 9 px high. */
const MIN_ZOOM = 0.7;

describe('the page of a worked solution', () => {
  const open = panelOpener();

  async function show(changes = {}) {
    const all = designScenarios(topicsOf([await corePack()])).map(({ question }) => question);
    const answer = { kind: 'none' };
    const questions = all.map((each) => ({
      ...questionView(each, 'new', { id: 'me', written: '' }),
      title: titleOf(each),
    }));
    let current = 0;
    const state = async () => ({
      ...visited.state,
      isPractice: false,
      listed: { hasMore: false },
      questions,
      current,
      answer,
      feedback: feedbackOn(all[current], answer),
      ...changes,
    });
    const methods = {
      show: ({ question }) => ((current = question), state()),
      picture: ({ name }, signal) => servePicture({ create: openPool }, all[current], name, signal),
    };
    const model = { state, restoreData: () => ({}), methods };
    return { ...(await open({ panel: 'questions', contract: questionsContract, model, ...ROOM })), questions };
  }

  it('has the question, the whole drawing and the decisions on its first screen, for each design', async function () {
    this.timeout(180_000);
    const { page, button, questions } = await show();
    const faults = [];
    for (const [index, { title }] of questions.entries()) {
      if (index > 0) await button('Next solution').click();
      await page.getByRole('heading', { name: title, exact: true }).waitFor();
      const zoom = await page.getByRole('img', { name: 'The final design' }).evaluate((svg) => svg.getScreenCTM().a);
      const edges = await page
        .locator('.solution-question, svg.art, .decision')
        .evaluateAll((parts) =>
          parts.map((part) => part.getBoundingClientRect()).map(({ top, bottom }) => [top, bottom]),
        );
      if (edges.length !== 5 || edges.flat().some((y) => y < 0 || y > ROOM.height)) faults.push(`${title} doesn't fit`);
      if (zoom < MIN_ZOOM) faults.push(`${title} is drawn at ${zoom.toFixed(2)}`);
    }
    assert.deepEqual(faults, []);
  });

  it("makes the plan's next step blue only on its last tab", async () => {
    const { page, button, audit } = await show({ next: 'Sagas' });
    const blue = () => page.locator('vscode-button[appearance=primary]').allInnerTexts();
    await page.getByRole('img', { name: 'The final design' }).waitFor();
    await audit();
    assert.deepEqual(await blue(), ['Read on: Walkthrough']);
    await page.getByRole('tab', { name: 'Follow-ups' }).click();
    await useByKeyboard(button('Read on: Rubric'));
    await page.locator('[role=tab]:focus', { hasText: 'Rubric' }).waitFor();
    assert.deepEqual(await blue(), ['Next: Sagas']);
  });

  it('opens at the follow-up that a search has found', async () => {
    const { page } = await show({ goTo: { followUp: 1, askedAt: 1 } });
    await page.locator('.follow-ups > div:nth-of-type(2) .follow-up:focus').waitFor();
  });

  it('lets the arrow keys pass the follow-ups after such a search', async () => {
    const { page } = await show({ goTo: { followUp: 1, askedAt: 1 } });
    await page.getByRole('tab', { name: 'Common mistakes' }).click();
    for (const name of ['Follow-ups', 'Rubric']) {
      await page.keyboard.press('ArrowRight');
      await page.locator('[role=tab][aria-selected=true]:focus', { hasText: name }).waitFor();
    }
  });

  it('keeps the focus on the button that leads to the next solution', async () => {
    const { page, button, questions } = await show();
    await button('Next solution').focus();
    for (const { title } of questions.slice(1, 3)) {
      await page.keyboard.press('Enter');
      await page.getByRole('heading', { name: title, exact: true }).waitFor();
    }
  });
});
