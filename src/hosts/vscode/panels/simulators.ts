/** The gallery of simulators. Each picture is a run, so it's made when the page asks for it. */
import * as v from 'valibot';
import type { SimulatorsContract } from '../../../shared/contract/simulators.ts';
import type { VsCode } from '../host.ts';
import type { PanelKind } from './content.ts';

export interface SimulatorsServices {
  readonly vscode: VsCode;
  open(id: string): Promise<void>;
  choose(): Promise<void>;
}

export function simulatorsPanel({ vscode, open, choose }: SimulatorsServices): PanelKind<SimulatorsContract, object> {
  return {
    name: 'simulators',
    contract: async () => (await import('../../../shared/contract/simulators.ts')).simulatorsContract,
    drawsDiagrams: false,
    subject: v.object({}),
    choose,
    async open() {
      const { SECTIONS } = await import('../../../simulation/simulators/simulators.ts');
      const sections = SECTIONS.map(({ title, simulators }) => ({
        title,
        simulators: simulators.map(({ id, title: name, about }) => ({ id, title: name, about })),
      }));
      const never = new vscode.EventEmitter<void>();
      return {
        title: vscode.l10n.t('Simulators'),
        onDidChange: never.event,
        state: async () => ({ sections }),
        methods: {
          async picture({ id }) {
            const [{ pictureOf }, { yieldToEventLoop }] = await Promise.all([
              import('../../../simulation/simulators/scripts.ts'),
              import('../../../shared/os/platform.ts'),
            ]);
            return pictureOf(id, yieldToEventLoop);
          },
          async open({ id }) {
            await open(id);
            return null;
          },
        },
        restoreData: () => undefined,
        dispose: () => never.dispose(),
      };
    },
  };
}
