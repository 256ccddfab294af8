/** A flow without a drawing: its statements, and a line such as "store: PostgreSQL" that names the boxes. */
import { UserError } from '../../shared/util/user-error.ts';

const STORES = /^\s*(?:(?:--|#|\/\/)\s*)?stores?\s*:\s*(\S.*?)\s*$/i;

/** Whether the text is a flow's statements by themselves. */
export const isStandalone = (text: string): boolean =>
  !/^\s*%%/m.test(text) && text.split('\n').some((line) => STORES.test(line));

/**
 * A drawing with one service, which has an arrow to each box, and with the statements as its flow.
 * @returns also what to add to a line of the drawing, to get the line of the text
 * @throws UserError if no line names a store
 */
export function drawingFor(text: string): { readonly text: string; readonly offset: number } {
  const lines = text.split(/\r?\n/);
  const labels = lines
    .flatMap((line) => STORES.exec(line)?.[1]!.split(/,(?! *(?:read|repeatable|serializable)\b)| and /i) ?? [])
    .flatMap((label) => label.replace(/[;"]/g, '').trim() || []);
  if (labels.length === 0)
    throw new UserError(
      'The flow names no store.',
      'Begin with a line such as "store: PostgreSQL" or "stores: MySQL, Redis".',
    );
  const boxes = labels.map((label, index) => `box${index}["${label}"]`).join(' & ');
  const heading = ['flowchart LR', `users[Users] --> api[API] --> ${boxes}`, '%% flow'];
  const body = lines.map((line) =>
    STORES.test(line) ? '%%' : `%% ${line.replaceAll('\t', '  ').replace(/^(?=\s*flow\b)/i, '# ')}`,
  );
  return { text: [...heading, ...body, '%% end flow'].join('\n'), offset: -heading.length };
}
