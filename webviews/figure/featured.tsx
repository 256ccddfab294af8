/** The insets of a figure. It has no room for the panel's cards, so the few that matter are drawn small among them. */
import type { OperationView } from '../../src/shared/contract/elements.ts';
import type { Cell, DrawnInset, InsetView, Tone } from '../../src/shared/contract/insets.ts';
import { NAMES } from '../simulation/elements/describe-operation.ts';
import { Lanes } from '../simulation/elements/lanes.tsx';
import { SIGNS } from '../simulation/elements/operations.tsx';
import { Charts } from '../simulation/elements/series.tsx';
import { Inset } from '../simulation/insets/insets.tsx';
import type { SimulationModel } from '../simulation/model.ts';

const SHOWN_OPERATIONS = 7;

const TONES: Readonly<Record<keyof typeof SIGNS, Tone>> = {
  wrong: 'bad',
  lost: 'bad',
  weak: 'warning',
  refused: 'warning',
  unknown: 'warning',
};

export function Featured({ model, inset }: { readonly model: SimulationModel; readonly inset: InsetView }) {
  if (inset.kind !== 'card') return <Inset inset={inset} />;
  if (inset.card === 'operations') return <Inset inset={latestOperations(model)} />;
  const { elements, cursor } = model.view.value;
  if (inset.card === 'lanes')
    return (
      <div inert>
        <Lanes lanes={elements.lanes} />
      </div>
    );
  const series = elements.series.filter(({ chart, name }) => inset.card === `chart:${chart || name}`);
  return <Charts series={series} now={cursor.time} />;
}

/** A list, because a timeline this narrow would have no room for the words. */
function latestOperations(model: SimulationModel): DrawnInset {
  const { elements, cards } = model.view.value;
  const { operations, verdict } = elements;
  const conclusion = verdict && cards?.includes('verdict') ? verdict.summary : '';
  return {
    kind: 'cells',
    title: 'What the clients saw',
    note: operations.length === 0 ? 'No request yet.' : conclusion,
    columns: [],
    rows: operations
      .slice(-SHOWN_OPERATIONS)
      .map((operation) => ({ name: model.nameOf(operation.client), cells: cellsOf(operation) })),
  };
}

function cellsOf({ label, result, problem }: OperationView): Cell[] {
  const request: Cell =
    result === null ? { text: `${label} …`, tone: 'open' } : { text: `${label} → ${result}`, tone: 'plain' };
  if (problem === null) return [request];
  const { kind, why } = problem;
  return [request, { text: `${SIGNS[kind]} ${NAMES[kind]}`, tone: TONES[kind], meaning: why }];
}
