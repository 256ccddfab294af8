/** Lists all drills by problem, below the one whose turn it is. */
import type { DrillListContract, DrillRow } from '../../src/shared/contract/course/drill-list.ts';
import { Button } from '../kit/controls/button.tsx';
import type { Panel } from '../kit/panel/panel.tsx';

const STANDINGS = { missed: '✗ Missed', solved: '✓ Solved' } as const;

export function DrillList({ panel }: { readonly panel: Panel<DrillListContract> }) {
  const { next, problems } = panel.state.value;
  const open = (id: string): void => void panel.attempt('open', { id });
  return (
    <main class="drill-list">
      <header>
        <h1>Design Drills</h1>
        <p class="muted">
          Predict where a design breaks, watch it, fix it, and say what the fix costs. A drill takes five to ten
          minutes. It's solved if your prediction and your first fix are right, and a missed one comes back.
        </p>
        {next && (
          <p class="drill-list-next">
            <Button onClick={() => open(next.id)}>Start: {next.title}</Button>
            <span class="muted">{next.scenario}</span>
          </p>
        )}
        {problems.length === 0 && <p>No loaded pack has drills.</p>}
      </header>
      {problems.length > 0 && (
        <table>
          <thead>
            <tr>
              <th scope="col">Problem</th>
              <th scope="col">Design drill</th>
              <th scope="col">Find the Race: write the fix yourself</th>
            </tr>
          </thead>
          <tbody>
            {problems.map(({ name, drills, races }) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                <Drills rows={drills} open={open} />
                <Drills rows={races} open={open} />
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </main>
  );
}

function Drills({ rows, open }: { readonly rows: readonly DrillRow[]; readonly open: (id: string) => void }) {
  return (
    <td>
      <ul>
        {rows.map(({ id, title, scenario, standing }) => (
          <li key={id}>
            <button type="button" onClick={() => open(id)}>
              {title}
            </button>
            {scenario && <span class="small muted">{scenario}</span>}
            {standing !== 'new' && (
              <span class="small" data-standing={standing}>
                {STANDINGS[standing]}
              </span>
            )}
          </li>
        ))}
      </ul>
    </td>
  );
}
