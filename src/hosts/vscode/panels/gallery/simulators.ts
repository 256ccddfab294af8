/** The gallery of simulators. Each picture is a run, so it's made when the page asks for it. */
import type { GalleryContract } from '../../../../shared/contract/gallery.ts';
import { yieldToEventLoop } from '../../../../shared/os/platform.ts';
import { SECTIONS } from '../../../../simulation/simulators/simulators.ts';
import type { PanelContent } from '../content.ts';
import type { GalleryServices } from './services.ts';

export function simulatorGallery({ vscode, open }: GalleryServices): PanelContent<GalleryContract> {
  const { l10n } = vscode;
  const state = {
    title: l10n.t('Simulators'),
    intro: l10n.t(
      'Each runs the real algorithm. Click its picture to send requests, crash servers and cut the network.',
    ),
    sections: SECTIONS.map((section) => ({
      title: section.title,
      cards: section.simulators.map(({ id, title, about }) => ({ id, title, about })),
    })),
  };
  const never = new vscode.EventEmitter<void>();
  return {
    title: state.title,
    onDidChange: never.event,
    state: async () => state,
    methods: {
      picture: async ({ id }) =>
        (await import('../../../../simulation/simulators/scripts.ts')).pictureOf(id, yieldToEventLoop),
      async open({ id }) {
        await open({ freePlay: id });
        return null;
      },
    },
    restoreData: () => undefined,
    dispose: () => never.dispose(),
  };
}
