import assert from 'node:assert/strict';
import { exerciseListPanel } from '../../src/hosts/vscode/panels/exercise-list/kind.ts';
import { corePack } from '../course/pack/loaded.ts';
import { Learner } from '../hosts/vscode/learner.ts';
import { useByKeyboard } from './keyboard.ts';
import { panelOpener } from './panels.ts';

describe('the Coding Exercises page', () => {
  const open = panelOpener();

  it('opens an exercise by keyboard, and ticks it once it is solved', async () => {
    const learner = new Learner({ kind: 'loaded', pack: await corePack() });
    const kind = exerciseListPanel({ ...learner.services, openExercise: (ref) => learner.openExercise(ref) });
    const [contract, model] = [await kind.contract(), await kind.open({})];
    const { page, button, sees, audit } = await open({ panel: kind.name, contract, model, width: 480 });
    await useByKeyboard(button('Lamport clocks'));
    await sees('1 solved');
    assert.match(await page.getByRole('listitem').filter({ hasText: '✓ Solved' }).innerText(), /^Lamport clocks/);
    await audit();
  });
});
