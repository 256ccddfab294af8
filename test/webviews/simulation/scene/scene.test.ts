// @tag second-half
import assert from 'node:assert/strict';
import { isFocused, useByKeyboard } from '../../keyboard.ts';
import { modelOf } from '../../simulation-model.ts';
import { runScenarioText, simulationPanels } from '../panel.ts';

describe('the simulation panel: scenes', () => {
  const { showModel, showScene } = simulationPanels();

  for (const reducedMotion of [false, true]) {
    it(`shows the events on the way to a later step${reducedMotion ? ', in a few still pictures' : ''}`, async () => {
      const scenario = `scenario "An order" system saga { customers 1, orders 0, latency-min 10ms, latency-max 10ms } until 1s
        at 100ms { c1 does "buy" say "Buy." wait until ended happens say "It went through." }`;
      const panel = await showScene(scenario, { reducedMotion });
      const titles = await panel.page.locator('.scrubber-text').evaluateHandle((now) => {
        const seen = new Set<string>();
        new MutationObserver(() => seen.add(now.textContent)).observe(now, { subtree: true, characterData: true });
        return seen;
      });
      await panel.button('Next').click();
      await panel.button('Watch again').waitFor();
      const last = await panel.step();
      assert.ok((await titles.evaluate((seen) => seen.size)) > 2);
      await panel.region('Scene').getByText('It went through.').waitFor();
      // The caption comes before the picture moves, and the learner doesn't have to wait for that.
      await panel.button('Back').click();
      await panel.region('Scene').getByText('Buy.').waitFor();
      await panel.page.evaluate('performance.now = () => 0');
      await panel.button('Next').click();
      await panel.button('Skip').waitFor();
      await panel.region('Scene').getByText('It went through.').waitFor();
      assert.ok((await panel.step()) < last);
      await panel.button('Skip').click();
      await panel.untilStep(last);
    });
  }

  describe('a scene', () => {
    const TEXT = `scenario "A scene" goal "See what it takes to lead." system raft { nodes 3 } until 1s
      at 1ms { say "Nobody leads." }
      when some server is leader { say "Somebody leads." ask "By which majority?" { wrong "By one." right "By two." because "Two of three are one." } }
      finally "Somebody still leads.": some server is leader`;

    it('stops playing at an explanation, and shows it', async () => {
      const { region, press, play, button, untilStep, untilText } = await showScene(TEXT);
      await press('Home');
      await untilStep(0);
      for (const text of ['Nobody leads.', 'By which majority?']) {
        await play(10);
        if (text === 'Nobody leads.') await untilText('At 0.001 s');
        await region('Scene').getByText(text).waitFor();
        await button('Play').waitFor();
      }
      await untilText('leader');
    });

    it('asks one question after the other, and takes an answer once, however often it is submitted', async () => {
      const asks = ['One', 'Two'].map((it) => `ask "Which?" { wrong "No." right "${it}." because "It is ${it}!" }`);
      const { session, scene } = runScenarioText(
        `scenario "Two questions" system raft until 1s at 1ms { ${asks.join(' ')} }`,
      );
      const model = modelOf(session, { scene });
      const { promise: busy, resolve: answer } = Promise.withResolvers<void>();
      const setDown: typeof model.methods.setDown = (...request) => busy.then(() => model.methods.setDown(...request));
      const { region, button, sees } = await showModel({ ...model, methods: { ...model.methods, setDown } });
      await region('Scene').getByLabel('One.').click();
      await button('Answer').dblclick();
      answer();
      await sees('It is One!');
      await button('Next').click();
      await button('Skip the question').click();
      await sees('The answer: Two.');
      await sees('1 of 1 right.');
    });

    describe('with shuffled answers', () => {
      const WRITTEN = ['The clock.', 'The log.', 'The disk.'];
      const SHUFFLED = `scenario "Shuffled" system raft until 1s
        at 1ms { ask "What survives?" { wrong "The clock." right "The log." wrong "The disk." because "It has the entry." } }`;

      it('stores the position at which the chosen answer was written', async () => {
        const { session, scene } = runScenarioText(SHUFFLED);
        const model = modelOf(session, { scene });
        const stored = [];
        const setDown: typeof model.methods.setDown = (...request) => {
          stored.push(request[0].answers);
          return model.methods.setDown(...request);
        };
        const { region, button, sees } = await showModel({ ...model, methods: { ...model.methods, setDown } });
        await button('Answer').waitFor();
        const shown = await region('Scene').locator('.option').allTextContents();
        assert.deepEqual(shown.toSorted(), WRITTEN.toSorted());
        assert.notEqual(shown.indexOf('The log.'), WRITTEN.indexOf('The log.'));
        await region('Scene').getByLabel('The log.').click();
        await button('Answer').click();
        await sees('It has the entry.');
        assert.deepEqual(stored, [{ '0.0': [WRITTEN.indexOf('The log.')] }]);
      });

      it('reads a stored answer as the position at which it was written', async () => {
        const { session, scene } = runScenarioText(SHUFFLED);
        const model = modelOf(session, { scene });
        await model.methods.setDown({
          answers: { '0.0': [WRITTEN.indexOf('The log.')] },
          predictions: {},
          bookmarks: [],
        });
        const { region, sees } = await showModel(model);
        await sees('1 of 1 right.');
        await region('Scene').getByText('✓ Right: The log.').waitFor();
      });
    });

    it('is accessible in a narrow panel, takes an answer by keyboard, and only then says how it ended', async () => {
      const { region, button, audit, sees, stepBy } = await showScene(TEXT, { width: 320 });
      await useByKeyboard(button('Next'));
      await useByKeyboard(region('Scene').getByLabel('By one.'), 'ArrowDown');
      await audit();
      assert.equal(await region('Scene').getByText('Somebody still leads.').count(), 0);
      await useByKeyboard(button('Answer'));
      await sees('1 of 1 right.');
      assert.ok(await isFocused(button('Watch again')));
      await sees('Somebody still leads. True in this run.');
      await stepBy(1);
      await button('Back').click();
      await button('Back').click();
      await region('Scene').getByText('Nobody leads.').waitFor();
    });
  });
});
