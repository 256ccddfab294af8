/** What has happened so far, from top to bottom: each request with its result, and the servers that answered it. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ClusterView, HistoryRow, RequestRow } from '../../../../src/shared/contract/views/cluster.ts';
import { useSize } from '../size.ts';
import { isSettled, rowsToHide } from './layout.ts';
import { Dividers, Toned } from './parts.tsx';

/** The most space above and below a row, in pixels. */
const MAX_AIR = 10;

/** Shows as many whole rows as fit. */
export function History({ view: { history, dividers } }: { readonly view: ClusterView }) {
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(box);
  // Measuring forces a layout, and most steps leave the history as it is.
  useLayoutEffect(() => fitRows(box.current!, history), [JSON.stringify(history), width, height]);
  return (
    <div class="cluster-history" ref={box}>
      <div class="cluster-gap">Some steps are hidden</div>
      {history.map((row, position) => (
        <div
          key={position}
          class={`cluster-row cluster-columns ${isSettled(history, position) ? 'cluster-settled' : ''}`}
        >
          <Dividers columns={row.dividers} />
          {row.kind === 'request' ? <Request row={row} /> : <Event row={row} />}
        </div>
      ))}
      <div class="cluster-rest">
        <Dividers columns={dividers} />
      </div>
    </div>
  );
}

/** Only the browser knows how texts wrap. Requests are large if all rows then fit. What is left out keeps its height. */
function fitRows(box: HTMLElement, history: readonly HistoryRow[]): void {
  box.style.removeProperty('--air');
  const gap = box.querySelector<HTMLElement>('.cluster-gap')!;
  const rows = [...box.querySelectorAll('.cluster-row')];
  // The gallery scales the picture down.
  const scale = box.getBoundingClientRect().width / box.offsetWidth || 1;
  const measure = (isLarge: boolean): { readonly heights: number[]; readonly spare: number } => {
    box.toggleAttribute('data-large', isLarge);
    const heights = rows.map((row) => row.getBoundingClientRect().height / scale);
    return { heights, spare: heights.reduce((left, height) => left - height, box.clientHeight) };
  };
  const large = measure(true);
  const { heights, spare } = large.spare >= 0 ? large : measure(false);
  const hidden = rowsToHide(history, heights, box.clientHeight - (spare < 0 ? gap.offsetHeight : 0));
  gap.toggleAttribute('data-left-out', hidden.size === 0);
  rows.forEach((row, position) => row.toggleAttribute('data-left-out', hidden.has(position)));
  if (spare > 0) box.style.setProperty('--air', `${Math.min(MAX_AIR, Math.floor(spare / 2 / rows.length))}px`);
}

function Event({ row }: { readonly row: Extract<HistoryRow, { kind: 'event' }> }) {
  if (row.column !== null)
    return (
      <>
        {[row.column, ...(row.alsoIn ?? [])].map((column) => (
          <div key={column} class="cluster-event" style={{ gridColumn: `${column + 1}` }}>
            <Toned remark={row} />
          </div>
        ))}
      </>
    );
  const [divider] = row.dividers;
  return divider === undefined ? (
    <div class={`cluster-rule cluster-${row.tone}`}>{row.text}</div>
  ) : (
    <div class="cluster-split cluster-bad" style={{ gridColumn: `${divider} / span 2` }}>
      {row.text}
    </div>
  );
}

function Request({ row: { column, text, result, damage, answers, dividers } }: { readonly row: RequestRow }) {
  /** A line from the request to the servers whose answers count, or to those that gave none. */
  const lineTo = (counts: boolean, look: string) => {
    const ends = [column, ...answers.filter((answer) => answer.counts === counts).map((answer) => answer.column)];
    const first = Math.min(...ends);
    const span = Math.max(...ends) - first + 1;
    const style = { gridColumn: `${first + 1} / span ${span}`, marginInline: `${50 / span}%` };
    return span > 1 && <i class={`cluster-${look} cluster-${result.tone}`} style={style} />;
  };
  const blocking = dividers.filter((divider) =>
    answers.some((answer) => !answer.counts && answer.column < divider !== column < divider),
  );
  return (
    <>
      {lineTo(false, 'unanswered')}
      {lineTo(true, 'quorum')}
      {blocking.map((divider) => (
        <b key={divider} class="cluster-blocked" style={{ '--column': divider }} />
      ))}
      <div class={`cluster-request cluster-${(damage ?? result).tone}`} style={{ gridColumn: `${column + 1}` }}>
        <span>{text}</span>
        <Toned remark={damage ? { text: result.text, tone: 'plain' } : result} />
        {damage && (
          <strong class="cluster-damage">
            <Toned remark={damage} />
          </strong>
        )}
      </div>
      {answers.map((answer) => (
        <div
          key={answer.column}
          class={answer.counts ? 'cluster-answer cluster-good' : 'cluster-event'}
          style={{ gridColumn: `${answer.column + 1}` }}
        >
          <Toned remark={{ text: answer.text, tone: answer.counts ? 'good' : 'plain' }} />
        </div>
      ))}
    </>
  );
}
