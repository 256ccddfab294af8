import assert from 'node:assert/strict';
import { simulatorsPanel } from '../../src/hosts/vscode/panels/simulators.ts';
import { simulatorsContract } from '../../src/shared/contract/simulators.ts';
import { createFake } from '../hosts/vscode/fake.ts';
import { eventually, panelOpener } from './panels.ts';

describe('the gallery of simulators', () => {
  const open = panelOpener();

  it('draws the simulators that are in sight, and opens one by keyboard', async () => {
    const opened = [];
    const model = await simulatorsPanel({ vscode: createFake().vscode, open: async (id) => void opened.push(id) }).open(
      {},
    );
    const { page, button, audit } = await open({
      panel: 'simulators',
      contract: simulatorsContract,
      model,
      height: 400,
    });
    const cards = page.getByRole('listitem');
    await cards.first().getByText('stale read').first().waitFor();
    await cards.first().locator('.cluster-view').waitFor();
    assert.equal(await cards.last().locator('.main-picture').count(), 0);
    await audit();
    await button('Raft').press('Enter');
    await eventually(() => assert.deepEqual(opened, ['raft']));
  });
});
