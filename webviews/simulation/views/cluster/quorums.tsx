/** A row for each quorum below the servers, and a frame around each server that is in all of them. */
import type { Quorum } from '../../../../src/shared/contract/views/cluster.ts';
import { overlapOf } from './layout.ts';
import { Toned } from './parts.tsx';

export function Quorums({ quorums }: { readonly quorums: readonly Quorum[] }) {
  const overlap = overlapOf(quorums);
  return (
    <div class="cluster-quorums cluster-columns">
      {quorums.map(({ name, columns }, row) =>
        columns.map((column) => (
          <b
            key={`${row} ${column}`}
            class={`cluster-member-${row}`}
            style={{ gridArea: `${row + 1} / ${column + 1}` }}
          >
            {name}
          </b>
        )),
      )}
      {overlap?.map((column) => (
        <div key={column} class="cluster-overlap" style={{ gridColumn: `${column + 1}` }}>
          <Toned remark={{ text: 'overlap', tone: 'good' }} />
        </div>
      ))}
      {overlap?.length === 0 && (
        <div class="cluster-disjoint">
          <Toned remark={{ text: 'No overlap: no replica is in both quorums', tone: 'bad' }} />
        </div>
      )}
    </div>
  );
}
