import { guideOf } from '../../simulation/catalog/guides.ts';
import { followGuide } from './guided.ts';
import { simulationPanels } from './panel.ts';

/** With charts, sequences, regions, logs and branches. */
const SAMPLE = ['overload-a-table', 'place-an-order', 'lose-a-write', 'side-by-side'];

describe('the picture beside a guide', () => {
  const { show } = simulationPanels();

  for (const name of SAMPLE) {
    it(`shows the things that the text mentions, with nothing cut off or hidden: ${name}`, async () => {
      await followGuide(name, guideOf(name), (session, guide) =>
        show(session, { kept: { look: { tools: false } } }, { guide }),
      );
    });
  }
});
