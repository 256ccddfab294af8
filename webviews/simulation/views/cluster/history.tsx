/** What has happened so far, from top to bottom: each request with its result, and the servers that answered it. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ClusterView, HistoryRow, RequestRow } from '../../../../src/shared/contract/views/cluster.ts';
import { rowsToHide } from './layout.ts';
import { Dividers, Toned } from './parts.tsx';

/** The most space above and below a row, in pixels. */
const MAX_AIR = 7;

/** Shows as many whole rows as fit. */
export function History({ view: { history, dividers } }: { readonly view: ClusterView }) {
  const box = useRef<HTMLDivElement>(null);
  // Only the browser knows how the texts wrap. A row that is left out keeps its height, so one measurement is enough.
  useLayoutEffect(() => {
    const rows = [...box.current!.querySelectorAll<HTMLElement>('.cluster-row')];
    box.current!.style.removeProperty('--air');
    const room = box.current!.clientHeight;
    const heights = rows.map((row) => row.getBoundingClientRect().height);
    const hidden = rowsToHide(history, heights, room);
    rows.forEach((row, position) => row.toggleAttribute('data-left-out', hidden.has(position)));
    const spare = heights.reduce((left, height, position) => (hidden.has(position) ? left : left - height), room);
    const air = Math.min(MAX_AIR, Math.floor(spare / 2 / (rows.length - hidden.size || 1)));
    box.current!.style.setProperty('--air', `${air}px`);
  });
  return (
    <div class="cluster-history" ref={box}>
      {history.map((row, position) => (
        <div key={position} class="cluster-row cluster-columns">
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

function Event({ row }: { readonly row: Extract<HistoryRow, { kind: 'event' }> }) {
  if (row.column !== null)
    return (
      <div class="cluster-event" style={{ gridColumn: `${row.column + 1}` }}>
        <Toned remark={row} />
      </div>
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

function Request({ row: { column, text, result, damage, answers } }: { readonly row: RequestRow }) {
  const quorum = [column, ...answers.filter(({ counts }) => counts).map((answer) => answer.column)];
  const first = Math.min(...quorum);
  const span = Math.max(...quorum) - first + 1;
  return (
    <>
      {span > 1 && (
        <i
          class={`cluster-quorum cluster-${result.tone}`}
          style={{ gridColumn: `${first + 1} / span ${span}`, marginInline: `${50 / span}%` }}
        />
      )}
      <div class={`cluster-request cluster-${(damage ?? result).tone}`} style={{ gridColumn: `${column + 1}` }}>
        <span>{text}</span>
        <Toned remark={damage ? { text: `→ ${result.text}`, tone: 'plain' } : result} />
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
