/** Lets the interviewer run what a candidate proposes. The runs open beside the interview. */
import type * as vscode from 'vscode';
import type { Means } from '../../assistant-tools/tool.ts';

/** The tools of an interviewer. Every request repeats their descriptions, so these are shorter than an assistant's. */
const OFFERED = new Map([
  [
    'dsim_describe_simulation',
    'Gives a scenario that runs, and all words of one simulation. Always name one of these: ',
  ],
  [
    'dsim_run_scenario',
    'Runs a scenario beside the interview. Adapt the example from dsim_describe_simulation. "system design" runs the candidate\'s drawing, so leave "design" out.',
  ],
]);

/** The result of a tool call that a language model has asked for. */
export interface ToolCallResult {
  readonly text: string;
  /** Whether a run has opened. */
  readonly isRun: boolean;
}

interface ScenarioInput {
  readonly scenario: string;
  readonly design?: string;
}

/** A text that contains its design, so that opening it reads no file. */
async function embedDesign({ scenario, design }: ScenarioInput): Promise<string> {
  if (design === undefined) return scenario;
  const [{ read }, { print }] = await Promise.all([
    import('../../assistant-tools/scenarios.ts'),
    import('../../../simulation/scenario/print/print.ts'),
  ]);
  return print(read(scenario, design));
}

export class InterviewerTools {
  private readonly means: () => Promise<Means>;
  private readonly openScenario: (text: string) => Promise<void>;

  constructor(means: () => Promise<Means>, openScenario: (text: string) => Promise<void>) {
    this.means = means;
    this.openScenario = openScenario;
  }

  async list(): Promise<vscode.LanguageModelChatTool[]> {
    const [{ tools }, { simulations }] = await Promise.all([
      import('../../assistant-tools/tools.ts'),
      import('../../../simulation/catalog/registry.ts'),
    ]);
    const names = [...simulations.keys(), 'design'].join(', ');
    return tools
      .filter(({ name }) => OFFERED.has(name))
      .map(({ name, inputSchema, runsScenarios }) => ({
        name,
        description: OFFERED.get(name)! + (runsScenarios ? '' : names),
        inputSchema,
      }));
  }

  /** @param design the candidate's, which replaces any that the model has typed */
  async carryOut(call: vscode.LanguageModelToolCallPart, signal: AbortSignal, design = ''): Promise<ToolCallResult> {
    const { name } = call;
    const runsDesign = 'scenario' in call.input && /\bsystem\s+design\b/u.test(String(call.input.scenario));
    const input = runsDesign ? { ...call.input, design } : call.input;
    const { tools } = await import('../../assistant-tools/tools.ts');
    const tool = OFFERED.has(name) && tools.find((other) => other.name === name);
    if (!tool) return { text: `There is no tool "${name}".`, isRun: false };
    const means = await this.means();
    const { text, isError } = await tool.call(input, means, signal);
    // Only a scenario that the tool has accepted may open. Other tools ignore a scenario without looking at it.
    const isRun = tool.runsScenarios === true && !isError && 'scenario' in input;
    if (isRun) await this.openScenario(await embedDesign(input as ScenarioInput));
    // The run is open, so nobody needs its long link.
    const lines = text.split('\n').filter((line) => !line.includes(means.linkBase));
    return { text: lines.join('\n').trim(), isRun };
  }
}
