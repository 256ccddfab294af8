import assert from 'node:assert/strict';
import { examineTask } from '#design/flow/examine.ts';
import { CHECK_THEN_WRITE } from '../design/flow/flows.ts';
import { eventually } from './panels.ts';
import { boardOpener } from './whiteboard/board.ts';

const BOXES = 'flowchart LR\n  fans[Users] --> api[Booking service] --> db[(Postgres)]\n  api --> redis[(Redis)]\n';

const withFlow = (...steps) =>
  `${BOXES}  %% flow\n  %% record seat: one holder, "seat 1"\n  %% faults: race\n${steps.map((step) => `  %% ${step}\n`).join('')}  %% end flow\n`;

describe('the flow on the whiteboard', () => {
  const show = boardOpener();
  const flowOf = async (text) => {
    const panel = await show(text);
    const { page } = panel;
    await page.getByRole('tab', { name: /^Flow/ }).click();
    return {
      ...panel,
      field: page.getByRole('textbox', { name: 'Statements' }),
      verdict: (text) => page.getByRole('region', { name: 'Result' }).getByRole('status').getByText(text).waitFor(),
    };
  };

  it('is typed, fails, and passes once it is fixed', async () => {
    const { page, button, field, verdict, has, ...panel } = await flowOf(BOXES);
    await button('One buyer per seat').first().click();
    await page.getByText('table seat (id primary key, holder)').waitFor();
    await field.fill('select holder from seat\nif holder is not null return 409\nupdate seat set holder = :user');
    await has('update seat set holder = :user');
    await verdict('Unsafe. Ana and Ben both hold seat 1.');
    await panel.audit();
    await field.fill('update seat set holder = :user where holder is null\nif rows = 0 return 409\nreturn 201');
    await verdict('Safe for two concurrent requests without faults.');
    await page.getByRole('tab', { name: 'Flow ✓' }).waitFor();
  });

  it('marks the line that makes a pass empty', async () => {
    const { page, field, verdict, ...panel } = await flowOf(withFlow());
    await field.fill(
      'update seat set holder = :user where holder is null\nif rows = 0 return 409\nif rows > 5 return 500',
    );
    await verdict('No run takes the branch "if rows > 5".');
    await page.getByText('Line 3: No run takes the branch').waitFor();
    assert.equal(await page.locator('[data-note]').textContent(), 'if rows > 5 return 500');
    await panel.audit();
  });

  it('opens at a flow that fails, and plays its counterexample row by row', async () => {
    const { page, button } = await show(withFlow(...CHECK_THEN_WRITE.split('\n')));
    await page.getByText('Unsafe. Ana and Ben both hold seat 1.').waitFor();
    const rows = page.getByRole('group', { name: 'Counterexample' }).getByRole('listitem');
    await rows.first().waitFor();
    const all = await rows.count();
    await button('Next step').click();
    await page.locator('[data-playing]', { hasText: 'select holder' }).waitFor();
    assert.ok(all > 2, 'the whole counterexample shows before it is played');
    assert.equal(await rows.count(), 1);
  });

  it('opens another counterexample on its key steps, wherever the last one was left', async () => {
    const first = withFlow(...CHECK_THEN_WRITE.split('\n'));
    const { page, button } = await show(first);
    await button('Next step').waitFor();
    const draw = (text) =>
      page.evaluate((run) => {
        const { h, render } = globalThis.panelModules.preact;
        if (!globalThis.holder) document.body.replaceChildren((globalThis.holder = document.createElement('div')));
        render(h(globalThis.TimelinePlayer, { run, label: 'Run' }), globalThis.holder);
      }, examineTask(text).failure);
    await draw(first);
    await button('Next step').click();
    await page.locator('.timeline [aria-current]').waitFor();
    await draw(first.replace('%% end flow', '%% return 201\n  %% end flow'));
    assert.equal(await page.locator('.timeline [aria-current]').count(), 0);
  });

  it("scrolls to a counterexample's last step, however little room it has", async () => {
    const { page } = await show(withFlow(...CHECK_THEN_WRITE.split('\n')));
    await page.setViewportSize({ width: 900, height: 420 });
    await page.getByRole('button', { name: /^Show all \d+ steps$/ }).click();
    await page.getByRole('button', { name: 'Previous step' }).click();
    const diagram = page.getByRole('group', { name: 'Counterexample' });
    await eventually(async () => {
      const rows = diagram.getByRole('listitem');
      const [room, first, last] = await Promise.all(
        [diagram, rows.first(), rows.last()].map((each) => each.boundingBox()),
      );
      assert.ok(first.y < room.y, 'The whole counterexample fits, so this shows nothing.');
      assert.ok(last.y + last.height <= room.y + room.height + 1, 'The last step is out of view.');
    });
  });

  it('completes words, indents, and names the line of a problem', async () => {
    const { page, field, has } = await flowOf(withFlow());
    await field.fill('');
    await field.pressSequentially('book:\nsel');
    await field.press('Tab');
    await field.pressSequentially(' holder from seats where id = 1');
    await has('book:\n  %%     select holder from seats');
    await page.getByText('Line 2: There is no table "seats".').waitFor();
  });

  it('shows an error in long code without covering any line', async () => {
    const { page, field, ...panel } = await flowOf(withFlow());
    await field.fill(`book:\n  select holder from seats\n${'  x = 1\n'.repeat(50)}`);
    const message = await page.getByText('Line 2: There is no table "seats".').boundingBox();
    const code = await page.locator('.flow-scroll').boundingBox();
    assert.ok(message.y >= code.y + code.height, 'The message covers code.');
    assert.ok(message.y + message.height <= page.viewportSize().height, 'The message is out of view.');
    await panel.audit();
  });

  it('keeps the ticked faults when the code changes, although a list of faults was typed', async () => {
    const { page, field, verdict, has, desk } = await flowOf(BOXES);
    await field.fill(
      `table seat (id primary key, holder)
insert into seat values (1, null)
book x2:
  update seat set holder = :user where id = 1 and holder is null
  if rows = 0 return 409
faults: race
finally: succeeded(book) = 1 else "Nobody has the seat."`,
    );
    await verdict('Safe for two concurrent requests without faults.');
    await page.getByText('Faults: race', { exact: true }).click();
    await page.getByRole('checkbox', { name: 'crash with retry' }).click();
    await verdict('Unsafe. Nobody has the seat.');
    await field.press('ControlOrMeta+End');
    await field.pressSequentially('\n# more');
    await has('# more');
    assert.deepEqual(desk.text.match(/faults:.*/g), ['faults: race, crash with retry']);
  });

  it('is left alone by Undo, which takes back one change to the drawing', async () => {
    const { page, button, field, has, desk } = await flowOf(BOXES.replace('[Users]', '[5,000,000 users]'));
    await field.fill('table seat (id primary key)');
    await has('table seat');
    const before = desk.text;
    await page.getByRole('tab', { name: 'Architecture' }).click();
    await button('Size it for me').click();
    await has(/api: \d+ servers/);
    await button('Undo').click();
    await has(/api: \d+ servers/, false);
    assert.equal(desk.text, before);
    await page.locator('[aria-label=Undo]:is([disabled], [aria-disabled=true])').waitFor();
  });

  it('fixes a missing table and a typo with one click each, which can be undone', async () => {
    const { page, button, field, has, ...panel } = await flowOf(withFlow());
    await field.fill('book:\n  update seat set holdr = :user where id = 1\n  insert into tried (who) values (:user)');
    await button('Add the table "tried", with the key "who"').waitFor();
    await panel.audit();
    await button('Add the table "tried", with the key "who"').click();
    await has('table tried (who primary key)\n  %%   book:');
    await button('Change "holdr" to "holder"').click();
    await has('set holder = :user');
    await page.keyboard.press('ControlOrMeta+z');
    await has('set holdr = :user');
  });

  it('adds a snippet, and selects what is left to fill in', async () => {
    const { page, button, has } = await flowOf(withFlow());
    await button('update').click();
    await page.keyboard.type(':user');
    await has('request on api:\n  %%     update seat set holder = :user where id = 1');
  });
});
