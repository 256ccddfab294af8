/** A race as a form: the statements of its operations. */
import * as v from 'valibot';
import type { FlowTask } from '../../../shared/contract/flow.ts';
import type { Heard } from '../../../shared/contract/talk.ts';
import { findFlowBlocks } from '../../../design/drawing/reading/flow-blocks.ts';
import { readDesign } from '../../../design/drawing/reading/read-design.ts';
import type { DesignReading } from '../../../design/drawing/reading/reading.ts';
import { Boxes } from '../../../design/flow/boxes.ts';
import { withFlowEdit } from '../../../design/flow/flow-edit.ts';
import { viewOfFlow } from '../../../design/flow/flow-view.ts';
import { parseSections } from '../../../design/flow/language/sections.ts';
import { prepare } from '../../../design/flow/prepare.ts';
import { listChanges } from './changes.ts';
import { tellDrawing } from './drawing.ts';
import { STATEMENTS } from './statements.ts';
import { parseEntries, LooseText, unquoted, type Form } from './translation.ts';

type HeardLine = Heard['lines'][number];

const Line = v.union([
  v.object({ code: v.string(), quote: v.optional(LooseText, '') }),
  v.pipe(
    v.string(),
    v.transform((code) => ({ code, quote: '' })),
  ),
]);

/** Nobody says these statements aloud, and they only complete what a line before them has begun. */
const UNSPOKEN = /^(?:else:|try:|commit)$/iu;
/** As the last line of an operation, this is what its end does anyway. Before that, it is a decision. */
const SUCCESS = /^return 20[01]$/iu;
const HEADING = /^(\w+)(?:\(.*\))?(?: x\d)?(?:, separately)?(?: on \w+)?:$/u;

/** Builds a race's form. Returns undefined unless statements can run on this drawing. */
export function formOfRace(task: FlowTask, design: string): Form | undefined {
  const reading = readDesign(design);
  if (!reading.isDesign) return undefined;
  const { given, code: entered, starter } = viewOfFlow(design, reading, task);
  if (given === '') return undefined;
  const open = starter.match(/^\w+/gmu)?.map(String) ?? [];
  const needsNoQuote = (text: string, next = ''): boolean =>
    UNSPOKEN.test(text.trim()) ||
    (SUCCESS.test(text.trim()) && (next === '' || /^\w.*:$/u.test(next))) ||
    open.includes(HEADING.exec(text)?.[1] ?? '');
  return {
    task: formatTask(task, given, open, design, entered),
    example: '"lines": [{"code": "lend:"}, {"code": "  select copies from book where id = 1", "quote": "…"}]',
    read(reply, words) {
      const written = parseEntries(Line, reply['lines']).flatMap(({ code, quote }) =>
        code
          .split(/\r?\n/u)
          .filter((text) => text.trim() !== '')
          .map((text) => ({ text: text.replace(/[\s;]+$/u, ''), quote: words.find(quote) ?? '' })),
      );
      const kept = keptIn(written, entered);
      const lines = written.filter(
        (line, index) => line.quote !== '' || kept.has(line) || needsNoQuote(line.text, written[index + 1]?.text),
      );
      const leftOut = written.filter((line) => !lines.includes(line)).map(({ text }) => text.trim());
      const code = lines.map(({ text }) => text).join('\n');
      const isNews = lines.some((line) => line.quote !== '' || kept.has(line)) && squeezed(code) !== squeezed(entered);
      if (!isNews) return { proposal: undefined, problems: leftOut.map(unquoted) };
      const errors = problemsIn(withFlowEdit(design, { action: 'flow', code }), reading, task);
      const shown = entered === '' ? lines : listChanges(entered, lines);
      return {
        proposal: { lines: shown, leftOut, isCode: true, moves: [], code, problem: errors[0] },
        // An operation may be incomplete until the candidate has answered the question.
        problems: leftOut.length > 0 || reply['question'] ? leftOut.map(unquoted) : errors,
      };
    },
  };
}

/** The task leaves out the invariants and the faults, because they would tell the model what to guard against. */
function formatTask(task: FlowTask, given: string, open: readonly string[], design: string, entered: string): string {
  const lines = given.split('\n').map((text, line) => ({ text, line }));
  const hidden = new Set(parseSections(lines).invariants.map(({ line }) => line));
  const shown = lines.filter(({ line }) => !hidden.has(line)).map(({ text }) => text);
  const meanings = Object.entries(task.plain?.operations ?? {}).map(([name, does]) => `- ${name}: ${does}`);
  return [
    `# The language\n\n${STATEMENTS}`,
    `# The candidate's drawing\n\n${tellDrawing(design)}`,
    `# The question\n\n${task.ask}`,
    `These tables and operations exist, so don't repeat them:\n\n${shown.join('\n')}`,
    ...(meanings.length > 0 ? [meanings.join('\n')] : []),
    `Write all statements of ${open.map((name) => `"${name}:"`).join(' and ')}, under exactly these headings, with the given tables, rows and names in place of the candidate's. Add a condition, a check of a result, a transaction, a lock, a constraint or an idempotency key only where they describe one. The given headings, "else:", "commit" and a last "return 200" need no quote.`,
    ...(entered === '' ? [] : [`They have these statements so far. Keep all that they haven't changed:\n\n${entered}`]),
  ].join('\n\n');
}

/**
 * The unquoted lines that the candidate has entered before. Each counts once and in its order, so that no safeguard can
 * be copied or moved without a quote.
 */
function keptIn(written: readonly HeardLine[], entered: string): Set<HeardLine> {
  const before = entered.split('\n').map(squeezed);
  const kept = new Set<HeardLine>();
  let next = 0;
  for (const line of written.filter(({ quote }) => quote === '')) {
    const index = before.indexOf(squeezed(line.text), next);
    if (index === -1) continue;
    kept.add(line);
    next = index + 1;
  }
  return kept;
}

/** Checks only whether the flow compiles. The model never learns a verdict. */
function problemsIn(design: string, reading: DesignReading, task: FlowTask): string[] {
  const [block] = findFlowBlocks(design);
  const prepared = block && prepare(block, new Boxes(reading), task);
  if (!block || prepared?.kind !== 'invalid') return [];
  return prepared.problems.map(({ message, line }) => {
    const source = block.lines.find((each) => each.line === line);
    return source ? `"${source.text}": ${message}` : message;
  });
}

function squeezed(code: string): string {
  return code.replaceAll(/\s+/gu, ' ').trim();
}
