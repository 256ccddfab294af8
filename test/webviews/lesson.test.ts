import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { lessonContract, type LessonLink, type LessonState } from '../../src/contract/lesson.ts';
import type { ScenarioReport } from '../../src/contract/scenario.ts';
import type { Thing } from '../../src/contract/things.ts';
import { Glossary } from '../../src/course/glossary.ts';
import { renderLesson } from '../../src/course/markdown.ts';
import { sweepReport } from './reports.ts';
import { readTheme, themeNames, type Kept, type ThemeName } from './panel-page.ts';
import { eventually, panelOpener } from './panels.ts';

const diagrams = `
\`\`\`mermaid
%% alt: A client asks, a server answers.
sequenceDiagram
  Client->>Server: ask
  Server-->>Client: answer
\`\`\`

\`\`\`mermaid
%% alt: A follower becomes a candidate and then a leader.
stateDiagram-v2
  Follower --> Candidate: timeout
  Candidate --> Leader: majority
\`\`\`
`;

const prose = `
Read [the paper](https://raft.github.io/raft.pdf), watch [a crash](simulation:leader-crash),
do [the exercise](exercise:time-and-order/lamport-clocks), answer [the questions](questions:) or go on to [clocks](topic:time).

## First part

| nodes | majority |
| ---: | :--- |
| 3 | 2 |

\`\`\`ts
const aLineThatIsWiderThanANarrowPanel = 'so that it has to scroll on its own instead of moving the whole page sideways';
\`\`\`

### A detail

Back to [the end](#second-part).

## Second part

The end.
`;

const brokenDiagram = '```mermaid\n%% alt: Nothing.\nflowchart LR\n  A[[[ --> B\n```\n';

function lessonOf(markdown: string, change: Partial<LessonState> = {}): LessonState {
  const {
    html,
    diagrams: sources,
    scenarios,
  } = renderLesson(markdown, { packId: 'core', topicId: 'raft', folder: 'topics/raft', imageUrl: (path) => path });
  return {
    topicId: 'raft',
    title: 'Electing a leader',
    difficulty: 'intermediate',
    objectives: ['Say why a majority is enough'],
    references: [
      { title: 'In Search of an Understandable Consensus Algorithm', url: 'https://raft.github.io/raft.pdf' },
      { title: 'A book', url: null },
    ],
    html,
    diagrams: sources.map(({ source, alternative }) => ({ source, alternative })),
    scenarios: scenarios.map(({ source }) => source),
    missing: [],
    state: 'new',
    next: 'A crash',
    goTo: null,
    ...change,
  };
}

/** The extension's side, which records all requests. */
class LessonHost {
  readonly opened: LessonLink[] = [];
  readonly openedOutside: string[] = [];
  /** The things that the simulation beside the lesson shows, and those that were pointed at. */
  private readonly things: readonly Thing[];
  readonly pointedAt: string[] = [];
  managesTrust = false;
  /** Settles what is being run. */
  finish: (report: ScenarioReport) => void = () => undefined;
  hasStopped = false;
  private lesson: LessonState;
  refusal: string | null = null;

  constructor(lesson: LessonState, things: readonly Thing[] = []) {
    this.lesson = lesson;
    this.things = things;
  }

  state = async (): Promise<LessonState> => this.lesson;
  restoreData = (): unknown => ({});
  methods = {
    open: async (link: LessonLink) => {
      this.opened.push(link);
      return null;
    },
    things: async () => [...this.things],
    pointAt: async ({ name }: { name: string }) => {
      this.pointedAt.push(name);
      return null;
    },
    manageTrust: async () => {
      this.managesTrust = true;
      return null;
    },
    openExternal: async ({ url }: { url: string }) => {
      this.openedOutside.push(url);
      return null;
    },
    runScenario: (_which: { scenario: number }, signal: AbortSignal) =>
      new Promise<ScenarioReport>((resolve, reject) => {
        if (this.refusal !== null) reject(new Error(this.refusal));
        this.finish = resolve;
        signal.addEventListener('abort', () => {
          this.hasStopped = true;
          reject(new Error('stopped'));
        });
      }),
    openScenario: async () => null,
    continue: async () => null,
    setDone: async ({ done }: { done: boolean }) => {
      this.lesson = { ...this.lesson, state: done ? 'done' : 'new' };
      return this.lesson;
    },
  };
}

describe('the lesson panel', () => {
  const open = panelOpener({ triesPolicy: true });

  async function show(
    lesson: LessonState,
    view: { theme?: ThemeName; width?: number; kept?: Kept; things?: Thing[] } = {},
  ) {
    const host = new LessonHost(lesson, view.things);
    return Object.assign(await open({ panel: 'lesson', contract: lessonContract, model: host, ...view }), { host });
  }

  it("shows the lesson's topics, and requests nothing that its policy refuses", async () => {
    const panel = await show(lessonOf(prose));
    const { page } = panel;
    assert.equal(await page.getByRole('heading', { level: 1 }).textContent(), 'Electing a leader');
    assert.equal(await page.getByText('intermediate', { exact: true }).count(), 1);
    assert.equal(await page.getByText('Say why a majority is enough').count(), 1);
    assert.equal(await page.getByText('A book').count(), 1);
    assert.equal(
      await page.getByRole('cell', { name: '3' }).evaluate((cell) => getComputedStyle(cell).textAlign),
      'right',
    );
    assert.deepEqual(panel.violations, []);
  });

  it('goes to the requested heading, once', async () => {
    const wanted = lessonOf(prose, { goTo: { heading: 'section-second-part', askedAt: 1 } });
    const { page, kept } = await show(wanted);
    assert.equal(await page.evaluate(() => document.activeElement?.textContent), 'Second part');
    const again = await show(wanted, { kept: kept() });
    assert.equal(await again.page.evaluate(() => document.activeElement?.textContent === 'Second part'), false);
  });

  it('explains a term for mouse and keyboard, until Escape', async () => {
    const glossary = new Glossary([
      { names: ['quorum'], meaning: 'Enough nodes.', topic: { packId: 'core', topicId: 'quorums', title: 'Quorums' } },
    ]);
    const { html } = renderLesson('A quorum.', {
      packId: 'core',
      topicId: 'raft',
      folder: '',
      imageUrl: (path) => path,
      glossary,
    });
    const { page, host } = await show({ ...lessonOf(''), html });
    const card = page.getByRole('tooltip');
    const term = page.getByRole('link', {
      name: 'quorum',
      exact: true,
      description: 'Enough nodes. More in “Quorums”.',
    });
    assert.equal(await card.count(), 0);
    await term.hover();
    assert.equal(await card.textContent(), 'Enough nodes. More in “Quorums”.');
    await page.mouse.move(0, 0);
    await page.getByRole('link', { name: 'In Search' }).focus();
    await page.keyboard.press('Shift+Tab');
    await card.waitFor();
    await page.keyboard.press('Enter');
    assert.deepEqual(host.opened, [{ kind: 'topic', target: 'core/quorums' }]);
    await page.keyboard.press('Escape');
    await card.waitFor({ state: 'hidden' });
  });

  it('points at the parts of the simulation that a section mentions, and at nothing else', async () => {
    const things = [
      { names: ['payment ledger', 'ledger of payment'], selector: 'ledger' },
      { names: ['n1'], selector: 'node' },
      { names: ['<b>n2</b>'], selector: 'foreign' },
    ];
    const text =
      '## About n1\n\nLook at the ledger of payment on n1, or n1 again: `n1`.\n\n> n1 quoted\n\n## More\n\n- [n1](questions:), n1 and <b>n2</b>\n';
    const { page, host } = await show(lessonOf(text), { things });
    const mentions = page.locator('.mention');
    await mentions.first().waitFor();
    assert.deepEqual(await mentions.allTextContents(), ['ledger of payment', 'n1', 'n1', '<b>n2</b>']);
    await page.getByRole('button', { name: 'ledger of payment' }).press('Enter');
    await mentions.last().click();
    await eventually(() => assert.deepEqual(host.pointedAt, ['ledger of payment', '<b>n2</b>']));
    // The next state has the same text.
    await page.getByRole('button', { name: 'Mark as done' }).click();
    await page.getByRole('status').getByText('Marked as done.').waitFor();
    assert.equal(await mentions.count(), 4);
    assert.equal(await page.getByText('Look at the ledger of payment on n1, or n1 again: n1.').count(), 1);
  });

  it('shows a picture in place of a simulation that may not run, and says why', async () => {
    const text = 'Watch [one](simulation:a) and [another](simulation:b).\n\n```dsim\nscenario "A"\n```\n\nThe end.';
    const picture = { url: 'data:image/svg+xml,<svg xmlns="http://www.w3.org/2000/svg"/>', alternative: 'A rumor' };
    const missing = [{ title: 'Rumor', picture, targets: ['core/raft/a', 'core/raft/b'], scenarios: [0] }];
    const { page, host } = await show(lessonOf(text, { missing }));
    const why = "Rumor” can't run here. It is code that comes with this pack, and this workspace isn't trusted.";
    assert.deepEqual(
      await page
        .locator('.lesson-text > *')
        .evaluateAll((blocks) => blocks.map((block) => block.textContent.replace(/^.*“/, ''))),
      [
        'Watch one and another.',
        `${why}Manage Workspace Trust`,
        'scenario "A"\n',
        `${why}Manage Workspace Trust`,
        'The end.',
      ],
    );
    assert.equal(await page.getByRole('img', { name: 'A rumor' }).count(), 1);
    await page.getByRole('button', { name: 'Manage Workspace Trust' }).first().click();
    await eventually(() => assert.equal(host.managesTrust, true));
  });

  it("doesn't break names in tables in the middle of a word", async () => {
    const { page } = await show(
      lessonOf(`| field | meaning |\n| --- | --- |\n| \`indexes\` | ${'word '.repeat(60)} |`),
      { width: 460 },
    );
    assert.equal(await page.getByText('indexes').evaluate((code) => code.getClientRects().length), 1);
  });

  it('keeps lines at 70 characters at most', async () => {
    const { page } = await show(lessonOf('word '.repeat(200)), { width: 1600 });
    const fits = await page.locator('.lesson-text > p').evaluate((paragraph) => {
      const ruler = document.createElement('span');
      ruler.textContent = '0'.repeat(70);
      ruler.style.cssText = 'position: absolute; white-space: nowrap';
      paragraph.append(ruler);
      return paragraph.getBoundingClientRect().width <= ruler.getBoundingClientRect().width + 1;
    });
    assert.equal(fits, true);
  });

  describe('scenarios', () => {
    const SCENARIOS = '```dsim\nscenario "A"\nsystem raft\n```\n\n```dsim\nscenario "B"\nsystem raft\n```\n';

    it("can be stopped, and explain why they can't be run", async () => {
      const { page, host } = await show(lessonOf(SCENARIOS));
      const block = page.getByRole('figure').first();
      await block.getByRole('button', { name: 'Run' }).click();
      await block.getByRole('button', { name: 'Stop' }).click();
      await eventually(() => assert.equal(host.hasStopped, true));
      host.refusal = 'There is no system "raftt".';
      await block.getByRole('button', { name: 'Run' }).click();
      await block.getByText('There is no system "raftt".').waitFor();
    });

    for (const theme of themeNames) {
      it(`are accessible, and fit a narrow panel: ${theme}`, async () => {
        const panel = await show(lessonOf(SCENARIOS), { theme, width: 320 });
        const block = panel.page.getByRole('figure').first();
        await block.getByRole('button', { name: 'Run' }).click();
        panel.host.finish(sweepReport);
        await block.getByText('Somebody leads.').waitFor();
        await panel.expectAccessible();
        await panel.expectNoSidewaysScroll();
      });
    }
  });

  it('returns to the place where the learner was reading, with the results of its scenarios', async () => {
    const text = `${diagrams}\n${'A line.\n\n'.repeat(100)}## Read so far\n\n\`\`\`dsim\nscenario "A"\nsystem raft\n\`\`\`\n\n${'A line.\n\n'.repeat(100)}`;
    const before = await show(lessonOf(text));
    await before.page.getByRole('img').nth(1).waitFor();
    await before.page.getByRole('button', { name: 'Run' }).click();
    before.host.finish(sweepReport);
    await before.page.getByText('Somebody leads.').waitFor();
    const topOf = (page: Page) =>
      page.getByRole('heading', { name: 'Read so far' }).evaluate((heading) => heading.getBoundingClientRect().top);
    await before.page.getByRole('heading', { name: 'Read so far' }).evaluate((heading) => {
      heading.scrollIntoView();
      heading.ownerDocument.defaultView?.scrollBy(0, 2);
    });
    // The click on the button has scrolled, too: what counts is the place just below the heading's upper edge.
    const heading = await before.page
      .getByRole('heading', { name: 'Read so far' })
      .evaluate((element) => [...element.ownerDocument.querySelectorAll('main > *, main .prose > *')].indexOf(element));
    await eventually(() => {
      const { place } = before.kept().look as {
        readonly place: { readonly block: number; readonly above: number } | null;
      };
      assert.ok(place?.block === heading && Math.abs(place.above - 2) <= 1);
    });
    const after = await show(lessonOf(text), { kept: before.kept() });
    await after.page.getByText('Somebody leads.').waitFor();
    for (const name of ['A client asks', 'A follower becomes']) await after.page.getByRole('img', { name }).waitFor();
    // The browser corrects the position for everything drawn above in the next frame.
    await eventually(async () => assert.ok(Math.abs((await topOf(after.page)) - (await topOf(before.page))) <= 2));
  });

  describe('links', () => {
    it('handle a click before VS Code does, which would open the link again', async () => {
      const { page } = await show(lessonOf(prose));
      await page.evaluate("window.clicks = 0; document.addEventListener('click', () => window.clicks++)");
      for (const name of ['the paper', 'a crash', 'the end', 'In Search of'])
        await page.getByRole('link', { name }).click();
      assert.equal(await page.evaluate('window.clicks'), 0);
    });
  });

  it('lists its headings beside the text if there is room', async () => {
    const { page } = await show(lessonOf(prose), { width: 1300 });
    const contents = page.getByRole('navigation', { name: 'In this lesson' });
    assert.deepEqual(await contents.getByRole('link').allTextContents(), ['First part', 'A detail', 'Second part']);
    await page.setViewportSize({ width: 700, height: 800 });
    assert.equal(await contents.isVisible(), false);
  });

  describe('diagrams', () => {
    it("aren't loaded for a lesson without any", async () => {
      const { page, loaded } = await show(lessonOf(prose));
      await page.getByRole('button', { name: 'Mark as done' }).click();
      await page.getByRole('status').getByText('Marked as done.').waitFor();
      assert.equal(loaded.includes('diagram.js'), false);
      assert.equal(await page.locator('iframe').count(), 0);
    });

    for (const theme of themeNames) {
      it(`are drawn in the colors of ${theme}`, async () => {
        const { page } = await show(lessonOf(diagrams), { theme });
        const pictures = page.getByRole('img');
        await pictures.nth(1).waitFor();
        assert.equal(await pictures.nth(0).getAttribute('alt'), 'A client asks, a server answers.');
        for (const picture of await pictures.all()) {
          const width = await picture.evaluate(async (image) => {
            if (!(image instanceof HTMLImageElement)) return 0;
            await image.decode();
            return image.naturalWidth;
          });
          assert.ok(width > 100);
          const svg = await svgOf(picture);
          assert.match(svg, new RegExp(colorOf(theme, '--vscode-editor-foreground'), 'i'));
        }
      });
    }

    it('are redrawn when the theme changes, without loading anything again', async () => {
      const { page, setTheme, loaded } = await show(lessonOf(diagrams), { theme: 'light' });
      const picture = page.getByRole('img', { name: 'A client asks' });
      await picture.waitFor();
      for (const theme of ['dark', 'hc-light', 'hc-dark'] as const) {
        await setTheme(theme);
        const foreground = new RegExp(colorOf(theme, '--vscode-editor-foreground'), 'i');
        const background = new RegExp(colorOf(theme, '--vscode-editorWidget-background'), 'i');
        await eventually(async () => {
          const svg = await svgOf(picture);
          assert.match(svg, foreground);
          assert.match(svg, background);
        });
      }
      assert.equal(loaded.filter((name) => name === 'diagram.js').length, 1);
    });

    it('stay the same when the lesson is marked as done', async () => {
      const { page } = await show(lessonOf(diagrams));
      await page.getByRole('img').nth(1).waitFor();
      await page
        .getByRole('img')
        .nth(1)
        .evaluate((picture) => picture.setAttribute('data-seen', 'yes'));
      await page.getByRole('button', { name: 'Mark as done' }).click();
      await page.getByRole('status').getByText('Marked as done.').waitFor();
      assert.equal(await page.locator('img[data-seen="yes"]').count(), 1);
    });

    it('have a description in words', async () => {
      const { page } = await show(lessonOf(diagrams));
      const figure = page.getByRole('figure').first();
      await figure.getByText('The diagram in words').click();
      await figure.getByText('A client asks, a server answers.', { exact: true }).waitFor();
    });

    it("that can't be drawn show their source and the mistake; the others are drawn", async () => {
      const { page } = await show(lessonOf(brokenDiagram + diagrams));
      const figure = page.getByRole('figure').first();
      await figure.getByText("This diagram can't be drawn.").waitFor();
      await figure.getByText('Parse error on line 2').waitFor();
      await figure.locator('pre').getByText('A[[[ --> B').waitFor();
      await page.getByRole('img').nth(1).waitFor();
    });
  });

  describe('hostile content', () => {
    it("doesn't run, even if it got past the extension", async () => {
      const html = `
        <p>Harmless text.</p>
        <img src="missing.png" onerror="window.hacked = 'handler'">
        <script>window.hacked = 'script'</script>
        <iframe srcdoc="<script>parent.hacked = 'frame'</script>"></iframe>
        <iframe src="javascript:parent.hacked='address'"></iframe>
        <svg onload="window.hacked = 'svg'"></svg>
        <style>h1 { display: none }</style>
        <a href="javascript:window.hacked='link'">a link</a>
        <form action="javascript:window.hacked='form'"><button>a button</button></form>`;
      const panel = await show(lessonOf('', { html }));
      const { page, host } = panel;
      await page.getByText('Harmless text.').waitFor();
      await page.getByRole('link', { name: 'a link' }).click();
      await page.getByRole('button', { name: 'a button' }).click();
      // An answered request is a turn of the page's event loop that comes after all of the above.
      await page.getByRole('button', { name: 'Mark as done' }).click();
      await page.getByRole('status').getByText('Marked as done.').waitFor();
      assert.equal(await page.evaluate('window.hacked'), undefined);
      for (const refused of ['script-src-attr', 'script-src-elem', 'style-src-elem'])
        assert.ok(panel.violations.some((line) => line.startsWith(refused)));
      assert.equal(await page.getByRole('heading', { level: 1 }).isVisible(), true);
      assert.deepEqual(host.openedOutside, []);
    });

    it("in a diagram can't run, load anything or change the theme", async () => {
      const source = `
%%{init: {"securityLevel": "loose", "theme": "forest", "themeCSS": "* { fill: #010203 }"}}%%
flowchart LR
  A["<img src='https://example.org/spy.png' onerror='window.hacked=1'>"] --> B["<script>window.hacked=1</script>text"]
  click A "javascript:window.hacked=1"`;
      const html = '<div class="diagram" data-diagram="0"></div>';
      const { page } = await show(lessonOf('', { html, diagrams: [{ source, alternative: 'Hostile.' }] }));
      const picture = page.getByRole('img', { name: 'Hostile.' });
      await picture.waitFor();
      const svg = await svgOf(picture);
      assert.doesNotMatch(svg, /<script|onerror|javascript:|#010203/i);
      for (const frame of page.frames()) assert.equal(await frame.evaluate('window.hacked'), undefined);
    });
  });

  for (const theme of themeNames) {
    it(`has no serious accessibility fault in ${theme}`, async () => {
      const { page, expectAccessible } = await show(lessonOf(prose + diagrams + brokenDiagram, { state: 'done' }), {
        theme,
        width: 1300,
      });
      await page.getByRole('img').nth(1).waitFor();
      await page.getByText("This diagram can't be drawn.").waitFor();
      await expectAccessible();
    });
  }

  it("doesn't scroll sideways at 320 pixels, except for wide parts on their own", async () => {
    const { page, expectNoSidewaysScroll, expectAccessible } = await show(lessonOf(prose + diagrams + brokenDiagram), {
      width: 320,
    });
    await page.getByRole('img').nth(1).waitFor();
    await page.getByText("This diagram can't be drawn.").waitFor();
    await expectNoSidewaysScroll();
    assert.equal(await page.locator('.lesson-text > pre').getAttribute('tabindex'), '0');
    await expectAccessible();
  });
});

async function svgOf(picture: Locator): Promise<string> {
  return decodeURIComponent((await picture.getAttribute('src')) ?? '');
}

function colorOf(theme: ThemeName, variable: string): string {
  return readTheme(theme).variables[variable] ?? assert.fail(`${theme} has no ${variable}.`);
}
