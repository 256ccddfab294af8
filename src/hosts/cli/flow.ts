/** `dsim flow FILE`: searches the flows of a drawing for races, and for failures under crashes and retries. */
import { ACTIONS } from '../../shared/contract/flow.ts';
import { examineFlows } from '../../design/flow/examine.ts';
import { VOCABULARY } from '../../design/flow/vocabulary.ts';
import { parsed } from './arguments.ts';
import type { CommandContext } from './command-context.ts';
import { chartsIn } from './design.ts';
import { exitCodeOf, printFlows } from './flow-report.ts';
import { UsageError } from './usage-error.ts';

const USAGE = `usage: dsim flow FILE [options]

  FILE        a Mermaid flowchart, or Markdown, with steps between "%% flow" and "%% end flow";
              FILE:LINE takes the flowchart at that line, and - reads standard input
  --sql       also prints a SQL counterexample as statements for two terminals
  --steps     lists the shorthand steps
  --help      prints this help

exit code: 0 every flow is safe or eventually right, 1 one is unsafe, 2 bad input, 3 one is undecided`;

const OPTIONS = {
  sql: { type: 'boolean' },
  steps: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

export function runFlow(args: readonly string[], context: CommandContext): number {
  const { values, positionals } = parsed(args, OPTIONS, USAGE);
  if (values.help || values.steps) {
    context.print(values.help ? USAGE : tellSteps());
    return 0;
  }
  const [argument] = positionals;
  if (argument === undefined || positionals.length > 1) throw new UsageError(`Name one file.\n\n${USAGE}`);
  const flows = chartsIn(argument, context).flatMap(({ text, file, offset }) =>
    examineFlows(text).map(({ line, report }) => ({ file, offset, line, report })),
  );
  if (flows.length === 0)
    throw new UsageError(`${argument} has no flow. Write its steps as comments between "%% flow" and "%% end flow".`);
  printFlows(flows, context);
  for (const { report } of flows)
    if (values.sql && report.failure?.terminals) context.print(`\n${report.failure.terminals}`);
  const warnings = flows.flatMap(({ file, offset, report }) =>
    (report.warnings ?? []).map(({ line, message }) => `${file}:${offset + line + 1}: ${message}`),
  );
  for (const warning of new Set(warnings)) context.complain(warning);
  // A setting that couldn't be read may be the one that makes the flow unsafe.
  return exitCodeOf(flows) || (warnings.length > 0 ? 2 : 0);
}

function tellSteps(): string {
  return ACTIONS.map((action) => {
    const { meaning, options } = VOCABULARY[action];
    return `${action.padEnd(20)}${meaning}${options ? ` Options: ${options.join(', ')}.` : ''}`;
  }).join('\n');
}
