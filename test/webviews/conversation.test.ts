// @tag second-half
/** An interview as a conversation, with the extension's own side of the panel and a model that follows a script. */
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { interviewContract } from '#shared/contract/interview/interview.ts';
import { Catalog } from '#hosts/vscode/course/catalog.ts';
import { ProgressService } from '#hosts/vscode/course/progress-service.ts';
import { writingInMemory } from '#hosts/vscode/course/written-answers.ts';
import { LanguageModels } from '#hosts/vscode/language-model/language-models.ts';
import { interviewPanel } from '#hosts/vscode/panels/interview/kind.ts';
import { RACY, SAID, SEAT, translationOf } from '../course/interview/talk/what-ifs.ts';
import { load, SAMPLE } from '../course/pack/packs.ts';
import { runServiceFor } from '../hosts/vscode/run-service.ts';
import { createFake, createMemento, createSecrets, fakeModel, readGuide } from '../hosts/vscode/fake.ts';
import type { PanelPage } from './panel-page.ts';
import { eventually, panelOpener } from './panels.ts';

const SCENARIO = `questions:
  - id: shop
    kind: design
    difficulty: advanced
    prompt: Design a shop for 5000 orders a second.
    rubric: [Asks first]
    solution: Like this.
`;

describe('an interview with a language model', () => {
  const open = panelOpener();
  let page: Page;
  let panel: PanelPage;
  /** The model's next replies, in parts. It waits for parts that don't exist yet. */
  let replies: (string | Promise<string>)[][];

  beforeEach(() => openRound('design'));

  async function openRound(interview: string, runService = runServiceFor): Promise<void> {
    replies = [];
    const { vscode, models } = createFake();
    models.push(
      fakeModel(async function* () {
        for (const part of replies.shift() ?? []) yield await part;
      }),
      fakeModel(() => ['I take over.'], 'Other'),
    );
    vscode.window.showQuickPick = async (items) => items.find(({ label }) => label === 'Other');
    const catalog = new Catalog([await load({ ...SAMPLE, 'topics/order/questions.yaml': SCENARIO })]);
    const content = await interviewPanel({
      vscode,
      course: { catalog: async () => catalog },
      progress: new ProgressService(vscode, createMemento(), () => 0),
      ...writingInMemory(),
      next: { after: async () => ({}), onDidChange: new vscode.EventEmitter().event },
      models: new LanguageModels(vscode, createMemento(), createSecrets()),
      readGuide,
      runService: runService(vscode),
      openScenario: async () => undefined,
      openDesign: async () => undefined,
      openInterview: async () => undefined,
      openRun: async () => undefined,
      choose: async () => undefined,
    }).open({ interview }, undefined, {});
    panel = await open({ panel: 'interview', contract: interviewContract, model: content });
    content.onDidChange(() => void panel.pushState());
    ({ page } = panel);
  }

  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const answer = (): Locator => page.getByRole('textbox', { name: 'Your answer' });
  /** Begins the conversation, whose first words are these. */
  const begin = async (...parts: (string | Promise<string>)[]): Promise<void> => {
    replies.push(parts);
    await button('Start the interview').click();
  };

  it('keeps the latest reply, the field and the board in view, side by side', async () => {
    await page.setViewportSize({ width: 1000, height: 700 });
    await begin('Go on.\n\n'.repeat(60));
    await page.getByText('Go on.').last().waitFor();
    await button('Open the board').click();
    replies.push(['Why a queue?']);
    await answer().fill('A queue.');
    await page.getByRole('button', { name: 'Send', disabled: false }).click();
    await page.getByText('Why a queue?').waitFor();
    await eventually(async () => {
      const parts = [page.getByText('Why a queue?'), answer(), page.locator('.whiteboard-frame')];
      const [reply, field, board] = await Promise.all(parts.map((part) => part.boundingBox()));
      assert.ok(reply.y > 0 && reply.y + reply.height < field.y, 'The reply is out of view.');
      assert.ok(field.y + field.height < 700 && board.y + board.height <= 700, 'The page is too tall.');
      assert.ok(board.x > field.x + field.width, "The board isn't beside the conversation.");
    });
    await panel.expectNoSidewaysScroll();
    await panel.expectAccessible();
  });

  it('stays where the candidate has scrolled to, while the interviewer speaks', async () => {
    const rest = Promise.withResolvers<string>();
    await begin('Go on.\n\n'.repeat(60), rest.promise);
    const log = page.getByRole('log');
    await eventually(async () => assert.ok((await log.evaluate(({ scrollTop }) => scrollTop)) > 500));
    await log.evaluate((element) => (element.scrollTop = 100));
    rest.resolve('And then?');
    await button('Stop').waitFor({ state: 'detached' });
    assert.equal(await log.evaluate(({ scrollTop }) => scrollTop), 100);
  });

  it('reads whole sentences aloud with a local voice, until the candidate begins', async () => {
    const toggle = page.getByRole('checkbox', { name: 'Read aloud' });
    const offer = (voices: object[]) =>
      page.evaluate((offered) => {
        const heard = (window.heard ??= []);
        window.SpeechSynthesisUtterance = function (text) {
          this.text = text;
        };
        speechSynthesis.getVoices = () => offered;
        speechSynthesis.speak = ({ text, voice }) => heard.push(`${voice.name}: ${text}`);
        speechSynthesis.cancel = () => heard.push('silence');
        speechSynthesis.dispatchEvent(new Event('voiceschanged'));
      }, voices);
    const hears = (...all: string[]) => eventually(async () => assert.deepEqual(await page.evaluate('heard'), all));
    const more = Promise.withResolvers<string>();
    const rest = Promise.withResolvers<string>();
    await begin('Hello **there**. How do', more.promise, rest.promise);
    await page.getByText('How do').waitFor();
    const remote = { name: 'Cloud', lang: 'en-US', localService: false, default: true };
    await offer([remote]);
    assert.equal(await toggle.count(), 0);
    await offer([
      remote,
      { name: 'Anna', lang: 'de-DE', localService: true },
      ...['Albert', 'Eddy', 'Samantha'].map((name) => ({ name, lang: 'en-US', localService: true })),
    ]);
    await toggle.check();
    await hears('Samantha: Hello there.');
    more.resolve(' you start? Take');
    await hears('Samantha: Hello there.', 'Samantha: How do you start?');
    await answer().fill('With the load.');
    rest.resolve(' your time.');
    replies.push(['Go on.']);
    await page.getByRole('button', { name: 'Send', disabled: false }).click();
    await hears('Samantha: Hello there.', 'Samantha: How do you start?', 'silence', 'silence', 'Samantha: Go on.');
    const voice = page.getByRole('combobox', { name: 'Voice' });
    assert.deepEqual(await voice.getByRole('option').allTextContents(), ['Samantha', 'Eddy']);
    await page.evaluate('heard.length = 0');
    await voice.selectOption('Eddy');
    await hears('silence', 'Eddy: Go on.');
  });

  it('goes on with another model', async () => {
    await begin();
    await page.getByText('The language model gave no answer.').waitFor();
    await button('Change model or key').click();
    await page.getByText('I take over.').waitFor();
  });

  it('renders formulas, and leaves prices, code and invalid TeX as they are', async () => {
    const formulas = String.raw`$\frac{10^9}{86{,}400}$, \(n_1 * n_2 * 3\), \[x^2\] and $$a - b$$`;
    const others = String.raw`It costs $5-$10, or $5 ($60 a year), with $set and $inc. 500*20 = 10000, 0.1%*24*365, and n*4. $\nonsense{$ stays.`;
    await begin(`$$c\n= d$$\n\n${formulas}\n\n${others} So does \`$x$\`.`);
    await page.locator('.said math').nth(4).waitFor();
    assert.deepEqual(await page.locator('.said annotation').allTextContents(), [
      'c\n= d',
      String.raw`\frac{10^9}{86{,}400}`,
      'n_1 * n_2 * 3',
      'x^2',
      'a - b',
    ]);
    assert.equal(await page.locator('.said p').last().textContent(), `${others} So does $x$.`);
  });

  it('wraps a long status in a narrow panel', async () => {
    await page.setViewportSize({ width: 400, height: 560 });
    await begin('Welcome.');
    await page.getByText('Welcome.').waitFor();
    replies.push(['You ask']);
    await answer().fill('Who buys there?');
    await button('End the interview').click();
    await button('End it, and get the feedback').click();
    const { x, width } = await page.getByText('The feedback has no verdict').boundingBox();
    assert.ok(x + width <= 400, 'The status runs out of the panel.');
  });

  it('skips no written question on a double click, or while the keys are held', async () => {
    await openRound('project');
    await button('Start in writing').click();
    await answer().fill('Webhooks.');
    await button('Send').click();
    await page.getByText('How big was it').waitFor();
    await button('I said it aloud').dispatchEvent('click', { detail: 2 });
    await answer().dispatchEvent('keydown', { key: 'Enter', ctrlKey: true, repeat: true });
    await answer().fill('A million a day.');
    await button('Send').click();
    await page.locator('.said-candidate').getByText('A million a day.').waitFor();
    assert.deepEqual(await page.locator('.said-candidate p').allInnerTexts(), ['Webhooks.', 'A million a day.']);
  });

  it('says that feedback on a system sends its notes, after a round without a model', async () => {
    await openRound('project');
    await button('Start in writing').click();
    await answer().fill('Webhooks.');
    await button('End the interview').click();
    await button('End it').click();
    await page.getByRole('status').getByText('notes, drawing and weak spots').waitFor();
  });

  it('shows messages as they arrive, with Markdown but without HTML or links, and accepts answers', async () => {
    const rest = Promise.withResolvers<string>();
    await begin('We need <b>a shop</b>. ', rest.promise);
    await page.getByText('We need <b>a shop</b>.', { exact: true }).waitFor();
    await answer().fill('How many orders?');
    await answer().press('Control+Enter');
    await page.getByText('Not sent yet: the interviewer is still talking.', { exact: true }).waitFor();
    rest.resolve('[Where do **you** start?](command:x) ![With 2*3*4?](https://example.com/a.png)');
    await page
      .getByText('We need <b>a shop</b>. Where do you start? (command:x) With 2*3*4?', { exact: true })
      .waitFor();
    assert.equal(await page.locator('.markdown strong').innerText(), 'you');
    assert.equal(await page.locator('.said :is(a, img, b)').count(), 0);

    replies.push(['5,000 a second.']);
    await page.getByRole('button', { name: 'Send', disabled: false }).waitFor();
    assert.equal(await page.getByText('Not sent yet').count(), 0);
    await answer().press('Control+Enter');
    await page.getByText('5,000 a second.').waitFor();
    assert.deepEqual(
      (await page.locator('.said').allInnerTexts()).map((text) => text.replace('\n\n', '\n')),
      [
        'Interviewer\nWe need <b>a shop</b>. Where do you start? (command:x) With 2*3*4?',
        'You\nHow many orders?',
        'Interviewer\n5,000 a second.',
      ],
    );
    assert.equal(await answer().inputValue(), '');
  });

  it('sends an answer once, however long the keys are held, and keeps text typed in the meantime', async () => {
    await begin('Everybody does.');
    await page.getByText('Everybody does.').waitFor();
    replies.push(['5,000 a second.'], ['Said twice.']);
    await answer().fill('How many orders?');
    await page.getByRole('button', { name: 'Send', disabled: false }).waitFor();
    // All of these events fire before the extension can answer.
    await answer().evaluate((field: HTMLTextAreaElement) => {
      for (const repeat of [false, true])
        field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true, bubbles: true, repeat }));
      field.value += ' From where?';
      field.dispatchEvent(new InputEvent('input', { bubbles: true }));
    });
    await page.getByText('5,000 a second.').waitFor();
    assert.deepEqual(await page.locator('.said-candidate p').allInnerTexts(), ['How many orders?']);
    assert.equal(await answer().inputValue(), ' From where?');
  });

  it('can be stopped, and continues in writing at the design, with what was said', async () => {
    await begin('We need', new Promise<string>(() => undefined));
    await page.getByText('We need', { exact: true }).waitFor();
    await button('Stop').click();
    await answer().fill('I assume one country.');
    await page.getByRole('button', { name: 'Send', disabled: false }).click();
    await page.getByText('The language model gave no answer. What you said is kept.').waitFor();
    await button('Go on in writing').click();
    await button('Hand in the design').waitFor();
    await page.getByText('The conversation, and your notes').click();
    assert.deepEqual(await page.locator('.said p').allInnerTexts(), ['We need', 'I assume one country.']);
  });

  it('ends only after a second click, and has the unsent words in its review', async () => {
    await begin('Welcome.');
    await page.getByText('Welcome.').waitFor();
    replies.push(['You ask first.\n{"verdict": "hire", "gaps": []}']);
    await answer().fill('Who buys there?');
    await button('End the interview').dblclick();
    await button('End it, and get the feedback').click();
    await page.getByRole('region', { name: 'Feedback' }).getByText('You ask first.', { exact: true }).waitFor();
    await page.getByText('Transcript', { exact: true }).click();
    await page.locator('.said-candidate').getByText('Who buys there?').waitFor();
    await panel.expectAccessible();
  });

  it('keeps what the candidate was typing when the interviewer ends it', async () => {
    await begin('Welcome.');
    await page.getByText('Welcome.').waitFor();
    const end = Promise.withResolvers<string>();
    // The first request for feedback lacks the late words, so it's sent again.
    replies.push(['Thanks.', end.promise], [new Promise(() => undefined)], ['You ask first.']);
    await answer().fill('That is all.');
    await page.getByRole('button', { name: 'Send', disabled: false }).click();
    await page.getByText('Thanks.').waitFor();
    await answer().fill('And a queue.');
    end.resolve('\n{"do": "end"}');
    await page.getByText('The feedback has no verdict').waitFor();
    await page.getByText('Transcript', { exact: true }).click();
    assert.deepEqual(await page.locator('.said-candidate p').allInnerTexts(), ['That is all.', 'And a queue.']);
  });

  it('stops a run of the checker, of which the candidate has seen nothing', async () => {
    let isStopped = false;
    const pool = { assess: () => new Promise(() => undefined), stop: () => (isStopped = true) };
    const started = Promise.withResolvers<void>();
    await openRound('design', () => ({ create: async () => (started.resolve(), pool) }));
    await begin('Welcome.');
    replies.push([`Let me run that.\n${JSON.stringify(SEAT)}`], [JSON.stringify(translationOf(RACY))]);
    await answer().fill(SAID);
    await page.getByRole('button', { name: 'Send', disabled: false }).click();
    await started.promise;
    await page.getByText('The interviewer is thinking…').waitFor();
    await button('Stop').click();
    await button('Try again').waitFor();
    assert.deepEqual(await page.locator('.said p').allInnerTexts(), ['Welcome.', SAID]);
    assert.ok(isStopped);
  });

  describe('during a dictation', () => {
    /** Sends what the answer's editor tells the page. */
    const hear = (status: string, text?: string) =>
      page.evaluate((data) => window.postMessage({ kind: 'answer', field: 'said', ...data }, window.origin), {
        status,
        text,
      });
    const dictate = async (): Promise<void> => {
      await page.evaluate(() => {
        const send = window.sendToExtension;
        window.sendToExtension = (message) => {
          const { kind, wish } = JSON.parse(message);
          if (kind !== 'answer') return send(message);
          window.isClosing ||= wish === 'close';
        };
      });
      await hear('listening', 'And a');
      await button('Stop and send').waitFor();
    };
    const finish = async (status = 'closed'): Promise<void> => {
      await page.waitForFunction(() => window.isClosing);
      await hear('finishing', 'And a queue.');
      await hear(status);
    };
    const hasSaid = (...all: string[]) =>
      eventually(async () => assert.deepEqual(await page.locator('.said-candidate p').allTextContents(), all));

    it('keeps the last words when the candidate ends it', async () => {
      await begin('Welcome.');
      await dictate();
      await button('End the interview').click();
      await button('End it, and get the feedback').click();
      await finish();
      await hasSaid('And a queue.');
    });

    it('leaves an answer in its box if Send was pressed and its last words may be missing', async () => {
      await begin('Welcome.');
      await dictate();
      await page.getByRole('button', { name: 'Send', exact: true, disabled: false }).click();
      await finish('unsure');
      await page.getByText('Not sent, because your last words may be missing.').waitFor();
      await answer().fill('And a queue for orders.');
      await page.getByRole('button', { name: 'Send', exact: true }).click();
      await hasSaid('And a queue for orders.');
      assert.equal(await page.getByText('Not sent').count(), 0);
    });

    it("doesn't run the clock while the first dictation is being prepared", async () => {
      await begin('Welcome.');
      await page.getByText('Your turn').waitFor();
      const refund = page.evaluate(() => {
        const send = window.sendToExtension;
        return new Promise((resolve) => {
          window.sendToExtension = (message) =>
            message.includes('refundWait') ? resolve(JSON.parse(message).params) : send(message);
        });
      });
      await page.evaluate('Date.now = () => 1_000');
      await hear('preparing');
      await page.getByText('may first download a speech model').waitFor();
      await page.evaluate('Date.now = () => 181_000');
      await hear('listening', 'And a');
      assert.deepEqual(await refund, { milliseconds: 180_000 });
    });

    it('keeps the last words when the interviewer ends it', async () => {
      const end = Promise.withResolvers<string>();
      await begin('Thanks.', end.promise);
      await dictate();
      end.resolve('\n{"do": "end"}');
      await page.getByRole('region', { name: 'Review' }).waitFor();
      await finish();
      await hasSaid('And a queue.');
    });

    /** Loads the page again, as VS Code does for a hidden panel. The last words are there before the state. */
    const showAgain = async (text: string): Promise<void> => {
      await page.addInitScript((text) => {
        const acquire = window.acquireVsCodeApi;
        window.acquireVsCodeApi = () => {
          window.postMessage({ kind: 'answer', field: 'said', status: 'closed', text }, window.origin);
          return { ...acquire(), getState: () => ({ page: document.body.dataset.nonce }) };
        };
      }, text);
      await page.reload();
    };

    it('keeps the last words that arrived while the panel was hidden', async () => {
      await begin('Welcome.');
      await dictate();
      await showAgain('And a queue.');
      await eventually(async () => assert.equal(await answer().inputValue(), 'And a queue.'));
    });

    it('keeps them if the interviewer has ended the round meanwhile', async () => {
      await begin('Thanks.\n{"do": "end"}');
      await page.getByRole('region', { name: 'Review' }).waitFor();
      await showAgain('And a queue.');
      await hasSaid('And a queue.');
    });

    it('keeps the last words when it goes on in writing', async () => {
      await begin();
      await dictate();
      await button('Go on in writing').click();
      await finish();
      await button('Hand in the design').waitFor();
      await hasSaid('And a queue.');
    });

    it('sends an answer once if Send is pressed while its last words arrive', async () => {
      await openRound('project');
      await button('Start in writing').click();
      await dictate();
      await hear('finishing');
      await button('Send').click();
      await finish('spoken');
      await page.getByText('How big was it').waitFor();
      await answer().fill('A million a day.');
      await button('Send').click();
      await hasSaid('And a queue.', 'A million a day.');
    });
  });

  it('has room for a dozen lines in a small window', async () => {
    await page.setViewportSize({ width: 550, height: 560 });
    await begin('Go on.');
    await page.getByText('Go on.').waitFor();
    assert.ok((await page.getByRole('log').boundingBox()).height > 300);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 550);
  });
});
