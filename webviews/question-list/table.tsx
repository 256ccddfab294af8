/** The table of questions. The arrow keys move up and down a column of buttons. */
import { focusByKey } from '../kit/accessibility/roving.ts';
import { WithCode } from '../kit/text/with-code.tsx';
import type { ShownRow } from './search.ts';

export const RESULTS = { new: 'New', read: 'Read', missed: 'Missed', known: 'Known' } as const;
const SIGNS = { new: '', read: '', missed: '✗ ', known: '✓ ' } as const;

interface Actions {
  readonly onPractice: (name: string) => void;
  readonly onRead: (name: string, followUp?: number) => void;
}

export function Table({ rows, ...actions }: Actions & { readonly rows: readonly ShownRow[] }) {
  return (
    <table onKeyDown={moveInColumn}>
      <thead>
        <tr>
          <th scope="col">Title</th>
          <th scope="col" class="subject">
            Subject
          </th>
          <th scope="col">Difficulty</th>
          <th scope="col">Last result</th>
          <th scope="col">
            <span class="visually-hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <Row key={row.name} row={row} {...actions} />
        ))}
      </tbody>
    </table>
  );
}

function Row({ row, onPractice, onRead }: Actions & { readonly row: ShownRow }) {
  const { name, title, company, runs, result, followUp } = row;
  const read = (): void => onRead(name, followUp?.index);
  const verb = row.kind === 'scenario' ? 'Mock' : 'Answer';
  return (
    <tr>
      <th scope="row">
        {/* The keyboard has the same action at the end of the row. */}
        <button type="button" class="title" tabIndex={-1} onClick={() => onPractice(name)}>
          {title}
        </button>{' '}
        {row.learnFirst && <span class="tag">Learn first</span>} {company && <span class="tag">{company}</span>}{' '}
        {row.isOptional && (
          <span class="tag" title="Plans, mocks and Practice leave it out">
            Optional
          </span>
        )}
        {followUp && (
          <button type="button" class="link found-follow-up" tabIndex={-1} onClick={read}>
            Follow-up: <WithCode text={followUp.question} />
          </button>
        )}
        {runs && <div class="small muted">{runs}</div>}
      </th>
      <td class="subject muted">{row.subject}</td>
      <td class="difficulty">{row.difficulty}</td>
      <td class={`result result-${result} ${row.mockResult ? 'result-sentence' : ''}`}>
        <span aria-hidden="true">{SIGNS[result]}</span>
        {row.mockResult ?? RESULTS[result]}
        {row.isSelfAssessed && <div class="small muted">self-assessed</div>}
      </td>
      <td class="row-actions">
        <button
          type="button"
          class="link"
          name="practice"
          aria-label={`${verb}: ${title}`}
          onClick={() => onPractice(name)}
        >
          {verb}
        </button>
        <button type="button" class="link" name="read" aria-label={`Read: ${title}`} onClick={read}>
          Read
        </button>
      </td>
    </tr>
  );
}

function moveInColumn(event: KeyboardEvent): void {
  const { target } = event;
  if (target instanceof HTMLButtonElement)
    focusByKey(event, [...document.getElementsByName(target.name)], target, 'vertical');
}
