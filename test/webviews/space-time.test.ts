// @tag second-half
import assert from 'node:assert/strict';
import type { SavedPicture } from '#shared/contract/simulation/space-time.ts';
import { OUTLINES } from '#webviews/simulation/space-time/shapes.ts';
import type { Session } from '#harness/sessions.ts';
import { until } from '#harness/until.ts';
import { frames } from './panels.ts';
import { sessionAt, simulationPanels, type View } from './simulation/panel.ts';

/** Creates a Raft session with a leader, a partition, a crashed node and a paused node. */
async function troubled(): Promise<Session> {
  const session = await sessionAt(400_000, 'raft');
  await session.act({
    kind: 'partition',
    groups: [
      [0, 1, 5],
      [2, 3, 4],
    ],
  });
  await session.seek({ time: 500_000 });
  await session.act({ kind: 'crash', node: 1 });
  await session.seek({ time: 600_000 });
  await session.act({ kind: 'pause', node: 4 });
  await session.seek({ time: 700_000 });
  await session.act({ kind: 'restart', node: 1 });
  await session.act({ kind: 'heal' });
  await session.seek({ time: 760_000 });
  return session;
}

describe('the space-time diagram', () => {
  const panels = simulationPanels();

  async function show(opening = troubled(), view: View = {}) {
    const [session, pictures] = [await opening, [] as SavedPicture[]];
    const kept = { look: { picture: 'space-time' } };
    const panel = await panels.show(session, { width: 1300, theme: 'light', kept, ...view }, { pictures });
    const { page, button } = panel;
    const plot = page.locator('.space-time-plot');

    async function untilLoaded(): Promise<void> {
      const { eventCount } = (await session.snapshot()).head;
      await page.getByRole('listbox', { name: `Space-time diagram, ${eventCount} events` }).waitFor();
    }

    /**
     * Returns the selected event as a screen reader reads it. It takes one query, because the selection may change
     * between two.
     */
    const selected = () =>
      plot.evaluate((list) => list.querySelector(`#${list.getAttribute('aria-activedescendant')}`)?.textContent ?? '');
    const selectedId = async () => Number(/^Event (\d+),/.exec(await selected())?.[1]);

    /** Asserts that every part of the panel shows this event. */
    async function expectEverywhere(id: number): Promise<void> {
      await until(async () => (await selectedId()) === id, `event ${id} is selected`);
      await panel.untilText(`step ${(await session.events(id, 1))[0]!.step}.`);
      await page.locator(`#event-${id}.event-selected`).waitFor({ state: 'attached' });
      assert.match((await page.locator('.space-time-selected').textContent())!, new RegExp(`event ${id}(?!\\d)`));
    }

    /** Saves the diagram as a picture. In the visible part, marks have the same positions as on the screen. */
    async function save(format = 'SVG', part = 'What is visible'): Promise<string> {
      await button('Save picture…').click();
      for (const name of [format, part]) await page.getByRole('radio', { name }).check();
      await button('Save…').click();
      const picture = await until(() => pictures.pop(), 'the picture is saved');
      assert.equal(picture.format, format.toLowerCase());
      return picture.data;
    }

    /** The positions of a shape's marks, in pixels of the plot. */
    async function marks(shape: keyof typeof OUTLINES) {
      // The first picture brings a notice, which takes room from the plot.
      await save();
      await panel.sees('Choose where to save the picture.');
      await frames(page, 2);
      return [...(await save()).matchAll(/<path transform="translate\(([\d.-]+) ([\d.-]+)\)" d="(.+?)" fill="(.+?)"/g)]
        .filter(([, , , path, fill]) => path === OUTLINES[shape].path && (fill !== 'none') === OUTLINES[shape].filled)
        .map(([, x, y]) => ({ x: Number(x), y: Number(y) }));
    }

    /** The times on the axis, in seconds. */
    const times = async () => [...(await save()).matchAll(/>([\d.]+) s<\/text>/g)].map(([, time]) => Number(time));

    if (view.kept === undefined || view.kept.look !== undefined) await untilLoaded();
    return { ...panel, session, plot, untilLoaded, selected, selectedId, expectEverywhere, save, marks, times };
  }

  it('selects an event by mouse, and shows it everywhere', async () => {
    const { button, marks, plot, selected, selectedId, expectEverywhere, untilNow } = await show();
    await button('Fit').click();
    await plot.click({ position: (await marks('triangle-hollow'))[0]! });
    await until(async () => /n2 restarts/.test(await selected()), 'the restart is selected');
    await expectEverywhere(await selectedId());
    await untilNow('n2 restarts');
  });

  it('follows the event list, steps, and keys that are pressed quickly', async () => {
    const { page, session, plot, press, stepBy, expectEverywhere } = await show();
    // An event can be selected even if it's only a consequence of a step's own event.
    const row = page.locator('.event-consequence').first();
    const id = Number((await row.getAttribute('id'))?.replace('event-', ''));
    await row.click();
    await expectEverywhere(id);
    await stepBy(-1);
    const earlier = (await session.snapshot()).now[0]!.id;
    await expectEverywhere(earlier);
    await plot.focus();
    await press('p p p p p');
    await expectEverywhere(earlier - 5);
    await press('n');
    await expectEverywhere(earlier - 4);
  });

  it('zooms with two fingers', async () => {
    const { button, plot, times } = await show();
    await button('Fit').click();
    await plot.evaluate((element) => {
      const { left, top } = element.getBoundingClientRect();
      const touch = (type: string, apart: number): void => {
        for (const [index, x] of [350 - apart, 450 + apart].entries()) {
          const finger = { pointerId: index + 1, pointerType: 'touch', clientX: left + x, clientY: top + 200 };
          element.dispatchEvent(new PointerEvent(type, { ...finger, bubbles: true }));
        }
      };
      element.setPointerCapture = () => undefined;
      touch('pointerdown', 0);
      for (let apart = 10; apart <= 150; apart += 10) touch('pointermove', apart);
      touch('pointerup', 150);
    });
    const shown = await times();
    assert.ok(shown[0]! > 0 && shown.at(-1)! < 0.7);
  });

  it('follows the run while it plays, and takes in what is new', async () => {
    const { session, play, button, untilLoaded, times } = await show(sessionAt(400_000, 'raft'));
    await play(10);
    await until(async () => (await session.snapshot()).cursor.time > 1_500_000, 'a second has passed');
    await button('Pause').click();
    await untilLoaded();
    assert.ok((await times()).at(-1)! > 1.4);
  });

  it("explains the thing under the pointer, and a message's content", async () => {
    const { page, plot, marks } = await show(sessionAt(400_000, 'raft'));
    const heads = await marks('dot');
    await plot.hover({ position: heads[Math.floor(heads.length / 2)]! });
    const hint = page.getByRole('tooltip');
    await hint.filter({ hasText: /n\d .*Event \d+.*term\s*1/s }).waitFor();
    await plot.hover({ position: { x: 5, y: 5 } });
    await hint.waitFor({ state: 'detached' });
  });

  it('shows a new branch, and the old one when it is selected', async () => {
    const { session, button, stepBy, tab, untilLoaded } = await show(sessionAt(400_000, 'raft'));
    await stepBy(-1);
    await tab('Branches');
    for (const name of ['Send', /^first run/]) {
      const { branch } = await session.snapshot();
      await button(name).click();
      await until(async () => (await session.snapshot()).branch !== branch, 'another branch');
      await untilLoaded();
    }
  });

  it('is saved as SVG or PNG, of the visible part or of the whole run', async () => {
    const { page, plot, save } = await show();
    const [visible, whole] = [await save(), await save('SVG', 'The whole run, at this size')];
    const width = (svg: string): number => Number(/width="([\d.]+)"/.exec(svg)?.[1]);
    assert.ok(width(whole) > width(visible));
    const parse = (svg: string) => new DOMParser().parseFromString(svg, 'image/svg+xml').querySelector('parsererror');
    assert.equal(await page.evaluate(parse, whole), null);
    assert.match(whole, /<title>Space-time diagram: Raft<\/title>/);
    const png = Buffer.from(await save('PNG'), 'base64');
    assert.equal(png.subarray(1, 4).toString(), 'PNG');
    assert.equal(png.readUInt32BE(16), Math.ceil((await plot.boundingBox())!.width * 2));
  });

  it('remembers its layout', async () => {
    const { opened, plot, button, times } = await show(troubled(), { kept: {} });
    const kept = () => JSON.stringify(opened.kept());
    assert.equal(await plot.count(), 0);
    for (const name of ['Both', 'Time down', 'Past and future']) await button(name).click();
    await until(() => kept().includes('"stretch":{'), 'the diagram has come to rest');
    const shown = kept();
    await button('Zoom in').click({ clickCount: 2 });
    await until(() => kept() !== shown, 'it has come to rest again');
    const before = await times();
    const again = await show(troubled(), { kept: opened.kept() });
    await again.page.locator('.network').waitFor();
    await again.button('Time right').waitFor();
    assert.equal(await again.button('Past and future').getAttribute('aria-pressed'), 'false');
    assert.deepEqual(await again.times(), before);
  });

  it('is accessible in every theme', async () => {
    const { audit, button } = await show();
    await audit();
    for (const name of ['As text', 'Both']) await button(name).click();
    await audit();
  });

  for (const width of [320, 700, 2560]) {
    it(`is accessible, and fits into ${width} pixels`, async () => {
      const { opened, button } = await show(troubled(), { width, kept: { look: { picture: 'both' } } });
      await opened.expectNoSidewaysScroll();
      await opened.expectAccessible();
      await button(width < 560 ? 'Time right' : 'Save picture…').waitFor();
    });
  }

  it('takes on another theme at once, and forced system colors', async () => {
    const { page, opened, save } = await show();
    const colors = async () => [...new Set((await save()).match(/(?<=fill="|stroke=")rgb[^"]+/g))].sort();
    for (const change of [() => opened.setTheme('dark'), () => page.emulateMedia({ forcedColors: 'active' })]) {
      const before = String(await colors());
      await change();
      await until(async () => String(await colors()) !== before, 'other colors');
    }
    assert.ok((await colors()).length <= 5);
  });
});
