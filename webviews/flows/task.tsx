/** What a question asks of a flow, in sentences, with the formal text one click away. */
import type { FlowView, TaskView } from '../../src/shared/contract/flow-editor.ts';
import { WithCode } from '../kit/with-code.tsx';

const ITEM_CALLS = `old = GetItem t {id: 1} consistent
UpdateItem t {id: 1} set n = n - 1 if n > 0
if failed return 409
TransactWriteItems:
  PutItem t {id: 2} if attribute_not_exists(id)
  DeleteItem t {id: 3}`;

export function Invariants({ flow: { task, effect } }: { readonly flow: FlowView }) {
  const sentences = task?.must.length ? task.must : effect;
  if (sentences.length === 0) return null;
  return (
    <section class="flow-must" aria-labelledby="flow-must">
      <h3 id="flow-must">What must hold</h3>
      <Sentences sentences={sentences} />
    </section>
  );
}

export function Task({ task, given }: { readonly task: TaskView; readonly given: string }) {
  const { must, operations, tables, faults, hasItems } = task;
  const isPlain = must.length > 0;
  return (
    <div class="flow-task">
      {!isPlain && <Given given={given} isOpen />}
      <Operations title="You write" operations={operations.filter(({ isGiven }) => !isGiven)} />
      <Operations title="Runs at the same time" operations={operations.filter(({ isGiven }) => isGiven)} />
      {isPlain && (
        <>
          <div class="flow-tables">
            {tables.map((table) => (
              <Table key={table.name} {...table} />
            ))}
          </div>
          <p class="muted">
            <WithCode text="Each request has a `:user`, and a `:request_id` that stays the same in a retry. Refuse one with `return 409`. You can add tables and columns." />
          </p>
        </>
      )}
      {hasItems && (
        <details class="flow-listing">
          <summary>You can answer in DynamoDB's calls</summary>
          <pre class="mono" tabIndex={0}>
            {ITEM_CALLS}
          </pre>
        </details>
      )}
      {faults.length > 0 && (
        <div>
          <h3>What can go wrong</h3>
          <Sentences sentences={faults} />
        </div>
      )}
      {isPlain && <Given given={given} label="The formal rules" />}
    </div>
  );
}

interface GivenProps {
  readonly given: string;
  readonly label?: string;
  readonly isOpen?: boolean;
}

export function Given({ given, label = 'Given. Each request has a :user and a :request_id.', isOpen }: GivenProps) {
  if (given === '') return null;
  return (
    <details class="flow-listing" open={isOpen}>
      <summary class="muted">{label}</summary>
      <pre class="mono" tabIndex={0}>
        {given}
      </pre>
    </details>
  );
}

function Sentences({ sentences }: { readonly sentences: readonly string[] }) {
  return (
    <ul class="flow-sentences">
      {sentences.map((text) => (
        <li key={text}>
          <WithCode text={text} />
        </li>
      ))}
    </ul>
  );
}

function Operations({ title, operations }: Pick<TaskView, 'operations'> & { readonly title: string }) {
  if (operations.length === 0) return null;
  return (
    <div>
      <h3>{title}</h3>
      {operations.map(({ name, text }) => (
        <p key={name}>
          <strong class="mono">{name}:</strong> <WithCode text={text} />
        </p>
      ))}
    </div>
  );
}

function Table({ name, store, columns, rows }: TaskView['tables'][number]) {
  return (
    <table>
      <caption>
        <strong class="mono">{name}</strong> <span class="muted">in {store}</span>
      </caption>
      <thead class="mono">
        <tr>
          {columns.map((column) => (
            <th key={column}>{column}</th>
          ))}
        </tr>
      </thead>
      <tbody class="mono">
        {rows.map((row) => (
          <tr key={row.join()}>
            {row.map((value, place) => (
              <td key={place}>{value}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
