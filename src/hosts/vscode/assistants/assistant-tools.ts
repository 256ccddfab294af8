/** Offers the tools for assistants (src/hosts/assistant-tools) to the language models in VS Code. */
import { Disposables, type Disposable } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import { TOOL_NAMES, type Services } from './services.ts';

export class AssistantTools implements Disposable {
  private readonly disposables = new Disposables();

  constructor(services: Services) {
    // Editors that are built on VS Code may leave out the API. Their assistants get the tools through `dsim mcp`.
    const lm: Partial<VsCode['lm']> | undefined = services.vscode.lm;
    if (!lm?.registerTool) return;
    try {
      for (const name of TOOL_NAMES)
        this.disposables.add(
          lm.registerTool<object>(name, {
            prepareInvocation: async ({ input }) => (await calls()).prepare(services.vscode, name, input),
            invoke: async ({ input }, token) => (await calls()).invoke(services, name, input, token),
          }),
        );
    } catch {
      // Others have the function, but refuse the call. That must not keep the course from opening.
    }
  }

  dispose(): void {
    this.disposables.dispose();
  }
}

const calls = () => import('./calls.ts');
