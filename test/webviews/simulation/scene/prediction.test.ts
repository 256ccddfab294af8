// @tag second-half
import assert from 'node:assert/strict';
import { createSession } from '#harness/sessions.ts';
import { useByKeyboard } from '../../keyboard.ts';
import { simulationPanels } from '../panel.ts';

describe('the simulation panel: predicting first', () => {
  const { show } = simulationPanels();
  const QUESTION = /^n\d starts an election in term \d/;

  it('stops at a question and at its outcome, takes an answer by keyboard, and is accessible in a narrow panel', async () => {
    const panel = await show(createSession('raft', { seed: 1 }), { width: 320 });
    const region = panel.region('Predict first');
    await useByKeyboard(panel.button('Predict first'));
    await panel.sees('The run pauses when');
    await panel.play(10);
    await region.getByText(QUESTION).waitFor();
    await panel.button('Play').waitFor();
    await useByKeyboard(region.getByRole('radio').first(), 'Space');
    await panel.audit();
    await useByKeyboard(panel.button('Predict this'));
    await panel.sees('Play on to see whether you are right.');
    await panel.button('Play').click();
    await panel.sees('✓ Correct');
    await panel.untilNow(/becomes leader/);
  });

  it('asks a new question if the learner has acted', async () => {
    const panel = await show(createSession('raft', { seed: 1 }));
    const nextCandidate = async (): Promise<string> => {
      await panel.sees('The run pauses when');
      await panel.play(10);
      return (await panel.region('Predict first').getByText(QUESTION).textContent())!.slice(0, 2);
    };
    await panel.button('Predict first').click();
    const candidate = await nextCandidate();
    await panel.choose(candidate, `Crash ${candidate}`);
    assert.notEqual(await nextCandidate(), candidate);
  });
});
