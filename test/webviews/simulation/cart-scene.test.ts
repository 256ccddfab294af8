import assert from 'node:assert/strict';
import { panelOpener } from '../panels.ts';
import { turnPages } from './stills.ts';

describe('the scene of Dynamo’s cart', () => {
  const open = panelOpener();

  it('shows both conflicting writes on the page that asks about them', async () => {
    const shown = [];
    for await (const { page, number } of turnPages(open, { topic: 'dynamo-to-dynamodb', id: 'both-sides' })) {
      if (number !== 4) continue;
      shown.push(...(await page.locator('.cluster-row:not([data-left-out]) .cluster-request').allTextContents()));
    }
    assert.match(shown.join('\n'), /Laptop sets cart = book(?! \+).*\nPhone sets.*\nShop reads/);
  });
});
