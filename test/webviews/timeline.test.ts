// @tag second-half
/** The picture of a race, on the page that shows one run. */
import assert from 'node:assert/strict';
import { mockRunContract } from '#shared/contract/interview/mock-run.ts';
import { brokenRunOf } from '#shared/contract/flow/report.ts';
import { explainCause } from '#design/flow/diagnosis.ts';
import { checkFlow } from '#design/flow/engine/check.ts';
import { examineTask, runnablesIn } from '#design/flow/examine.ts';
import { withReplay } from '#design/flow/play/replay.ts';
import { drawingFor } from '#design/flow/standalone.ts';
import { draftTimeline } from '#design/flow/timeline/timeline.ts';
import { corePack } from '../course/pack/loaded.ts';
import { LIMITS, listSuspectFlows } from '../design/flow/timeline/failing.ts';
import { findOverlaps } from './overlaps.ts';
import { panelOpener } from './panels.ts';

const flowWith = (read) =>
  drawingFor(`store: PostgreSQL
table seat (id primary key, holder)
insert into seat values (1, null)
book x2:
  begin
  ${read}
  if holder is not null return 409
  update seat set holder = :user where id = 1
  commit
finally: succeeded(book) <= 1 else "Both get the seat."
faults: race`).text;

const BROKEN = flowWith('select holder from seat where id = 1');
const FIXED = flowWith('select holder from seat where id = 1 for update');

/** The texts that leave their step or their cell. It runs in the page. */
const findSpills = () =>
  [...document.querySelectorAll('.timeline-frame, .timeline-step, .timeline-cell, .timeline-head, .timeline-copy')]
    .filter(
      (each) => each.checkVisibility() && !each.closest('.visually-hidden') && each.scrollWidth > each.clientWidth + 1,
    )
    .map((each) => `“${each.textContent.slice(0, 60)}” is too wide`);

/** Draws each timeline at three widths in place of the panel, and lists their layouts. It runs in the page. */
async function drawAll(timelines) {
  const { h, render } = globalThis.panelModules.preact;
  const holder = document.createElement('div');
  if (globalThis.holder) render(null, globalThis.holder);
  document.body.replaceChildren((globalThis.holder = holder));
  const draw = (timeline, width) =>
    h(
      'div',
      { style: { width: `${width}px` } },
      h(globalThis.TimelinePlayer, { run: { story: { timeline } }, label: 'Run' }),
    );
  render(
    timelines.flatMap((timeline) => [960, 480, 280].map((width) => draw(timeline, width))),
    holder,
  );
  await new Promise(requestAnimationFrame);
  return [...holder.querySelectorAll('.timeline-grid')].map(({ dataset }) => dataset.layout);
}

/** The texts that a link between two steps crosses. It runs in the page. */
const findCrossings = () =>
  [...document.querySelectorAll('.timeline-link')].flatMap((link) => {
    const line = link.getBoundingClientRect();
    return [...link.parentElement.querySelectorAll('.timeline-step, .timeline-cell')]
      .filter((each) => {
        const { left, right, top, bottom } = each.getBoundingClientRect();
        return left < line.right && right > line.left && top < line.bottom && bottom > line.top;
      })
      .map((each) => `a link crosses “${each.textContent.slice(0, 60)}”`);
  });

/** The distinct pictures of the flows that fail, each with the name of such a flow. */
function listTimelines(pack) {
  const found = listSuspectFlows(pack).flatMap(({ name, text, effect }) =>
    runnablesIn(text, effect).flatMap((runnable) => {
      const { counterexample } = checkFlow(runnable.program, runnable.judge, LIMITS);
      if (!counterexample) return [];
      const failure = { damage: counterexample.damage, cause: explainCause(counterexample, runnable) };
      const { timeline } = draftTimeline(counterexample.events, runnable, { failure });
      return timeline.steps.length > 0 ? { name, timeline } : [];
    }),
  );
  return [...new Map(found.map((each) => [JSON.stringify(each.timeline), each])).values()];
}

/** Comparing all texts with each other takes quadratic time, so a page has only a few pictures. */
const PICTURES_PER_PAGE = 3;

describe('the picture of a race', () => {
  const open = panelOpener();
  const show = async (report, options = {}) => {
    const panel = await open({
      panel: 'mock-run',
      contract: mockRunContract,
      model: {
        state: async () => ({ title: 'Run', line: '', design: '', notes: [], caveat: '' }),
        methods: { picture: async () => ({ kind: 'flow', title: 'Picture', report }) },
        restoreData: () => null,
      },
      ...options,
    });
    const steps = panel.page.locator('.timeline-grid > ol > li');
    await steps.first().waitFor();
    return { ...panel, steps };
  };

  it('keeps the cause and its marks until they are asked for', async () => {
    const { page, button, sees, audit } = await show(examineTask(BROKEN));
    assert.doesNotMatch(await page.locator('figure').innerText(), /Overwrites|relies on|✓/u);
    assert.equal(await page.locator('.timeline [data-color=red]').count(), 0);
    await button('Show why').click();
    await sees(/Ben reads holder: null \(\d\), then Ana .* still relies on that read/u);
    await sees('Overwrites holder: Ana');
    await audit();
  });

  it('shows the design’s mistake only with the cause, and the value that was expected', async () => {
    const flow = `stores: Stripe
pay x1:
  call Stripe charge
finally: calls(charge) <= 1 else "Ana pays twice."
faults: crash with retry`;
    const { page, button, sees } = await show(examineTask(drawingFor(flow).text));
    await sees('At the end: calls(charge) is 2, but should be at most 1.');
    assert.equal(await page.locator('.timeline-mistake').count(), 0);
    await button('Show why').click();
    await sees('The mistake: The call has no idempotency key');
  });

  it('keeps a band’s value in sight while its steps scroll by', async () => {
    const { page } = await show(examineTask(BROKEN));
    await page.getByRole('button', { name: /^Show all/u }).click();
    const isInSight = await page.locator('.timeline-frame').evaluate((frame) => {
      frame.style.height = '160px';
      frame.scrollTop = 70;
      const top = (selector) => frame.querySelector(selector).getBoundingClientRect().top;
      return frame.scrollTop > 60 && top('.timeline-cell') > top('.timeline-heads');
    });
    assert.ok(isInSight);
  });

  it('scrolls a band’s value away with its last step, so that it never covers the next value', async () => {
    const { page } = await show(examineTask(BROKEN));
    await page.getByRole('button', { name: /^Show all/u }).click();
    const [first, second] = await page.locator('.timeline-frame').evaluate((frame) => {
      frame.style.height = '80px';
      frame.scrollTop = frame.scrollHeight;
      const cells = frame.querySelector('.timeline-band').querySelectorAll('.timeline-cell');
      return Array.from(cells, (cell) => cell.getBoundingClientRect().toJSON());
    });
    assert.ok(first.bottom <= second.top, `The first value ends at ${first.bottom}, below ${second.top}.`);
  });

  it('is stepped through by keyboard, and tells a screen reader what each step changes', async () => {
    const { page, steps, press } = await show(examineTask(BROKEN));
    await page.getByRole('group', { name: 'Counterexample' }).focus();
    await press('ArrowRight ArrowRight');
    await page
      .locator('[aria-live]')
      .getByText(/^Step 2\./u)
      .waitFor();
    assert.equal(await steps.filter({ visible: true }).count(), 2);
    await press('End');
    await steps.last().waitFor();
    assert.match(await steps.last().textContent(), /Ben:.*Commits.*PostgreSQL, seat 1: holder Ben/u);
  });

  it('marks what a fix changes, and switches to the run before it', async () => {
    const fixed = withReplay(examineTask(FIXED), FIXED, undefined, brokenRunOf(examineTask(BROKEN)));
    const { steps, button, sees } = await show(fixed);
    assert.match(await steps.filter({ hasText: 'Now goes differently' }).innerText(), /Waits for a lock/u);
    await button('Before the fix').click();
    await sees('Both get the seat.');
    await sees('Overwrites holder: Ana');
  });

  it('draws a stored report from its rows, in their words and without bands', async () => {
    const { failure, ...report } = examineTask(BROKEN);
    const { timeline: _, ...story } = failure.story;
    const diagnosis = { name: 'race condition', cause: 'The cause as it was stored.' };
    const { page, steps, button, sees } = await show({ ...report, failure: { ...failure, story, diagnosis } });
    await button('Show why').click();
    await sees('The cause as it was stored.');
    assert.equal(await steps.count(), story.rows.length);
    assert.equal(await page.locator('.timeline-band').count(), 0);
  });

  it('has no overlap and no cut-off text in the failing runs of the course and of its mutants', async function () {
    this.timeout(240_000);
    const all = listTimelines(await corePack());
    const { page } = await show(examineTask(BROKEN), { width: 1000 });
    const [layouts, problems] = [new Set(), []];
    for (let at = 0; at < all.length; at += PICTURES_PER_PAGE) {
      const some = all.slice(at, at + PICTURES_PER_PAGE);
      for (const layout of await page.evaluate(
        drawAll,
        some.map(({ timeline }) => timeline),
      ))
        layouts.add(layout);
      const found = await Promise.all([findOverlaps, findSpills, findCrossings].map((find) => page.evaluate(find)));
      problems.push(...found.flat().map((problem) => `${some.map(({ name }) => name).join(' or ')}: ${problem}`));
    }
    assert.deepEqual(problems.slice(0, 10), []);
    assert.equal(layouts.size, 3);
  });
});
