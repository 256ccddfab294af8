import assert from 'node:assert/strict';
import { type Panel, simulationPanels } from './panel.ts';

const ASKS = `scenario "A question"
system raft { nodes 3 }
until 1s
at 400ms { ask "Does a server lead?" { right "Yes." wrong "No." because "It has won the election." } }
at 800ms { say "It still leads." }
at 900ms { say "And so on." }`;

describe('the simulation panel: the next action', () => {
  const { showLeader, showScene } = simulationPanels();
  const SIMPLE = { height: 800, kept: { look: { tools: false, speed: 10 } } };

  async function expectPrimary({ page, until }: Panel, label: string): Promise<void> {
    const primary = page.locator('.turn-primary:visible, vscode-button[appearance=primary]:visible');
    await until(async () => (await primary.allTextContents()).join() === label, `only “${label}” as a primary button`);
  }

  it('is the answer in a scene, which Enter submits, and then Next', async () => {
    const panel = await showScene(ASKS, SIMPLE);
    await expectPrimary(panel, 'Answer');
    await panel.page.getByRole('radio', { name: 'Yes.' }).check();
    await panel.page.keyboard.press('Enter');
    await panel.sees('It has won the election.');
    await expectPrimary(panel, 'Next');
  });

  it('keeps Apply in sight, and applies a parameter with Enter', async () => {
    const panel = await showLeader({ height: 800, kept: { look: { tools: true, part: 'parameters' } } });
    const { y, height } = (await panel.button('Apply and restart').boundingBox())!;
    assert.ok(y + height <= 800, `Apply ends at ${y + height} pixels.`);
    const field = panel.page.locator('.parameters input[name=nodes]');
    await field.fill('7');
    await field.press('Enter');
    await panel.node('n7').waitFor();
  });
});
