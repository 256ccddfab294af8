/** Draws the ring view: the ring, with the arcs that moved around it, and beside it a bar for each server. */
import type { Arc, RingServer, RingView } from '../../../../src/shared/contract/views/ring.ts';
import { Toned } from '../cluster/parts.tsx';

/** In a drawing that is 200 wide. */
const RADII = { tokens: 65, arcs: 77, moved: 93 } as const;
/** A shorter arc has no room for its owner's number. */
const MIN_LABELED = 0.018;
/** A bar's track ends at this load. */
const MAX_LOAD = 3;

export function Ring({ view: { servers, arcs, tokens, headline, detail, legend } }: { readonly view: RingView }) {
  return (
    <div class="ring-view">
      <div class="ring-circle">
        <svg viewBox="-100 -100 200 200">
          {arcs.map((arc) => (
            <g key={arc.from} style={{ '--server': arc.owner }} data-node={servers[arc.owner]!.node}>
              <Stretch arc={arc} radius={RADII.arcs} class="ring-arc" />
              {arc.formerOwner !== null && <Stretch arc={arc} radius={RADII.moved} class="ring-moved" />}
            </g>
          ))}
          {arcs.filter(({ length }) => length >= MIN_LABELED).map(drawOwner)}
          {tokens.map(({ at, owner }) => (
            <path
              key={at}
              class="ring-token"
              d={`M0 ${-RADII.tokens - 3}l3 6h-6z`}
              style={{ '--server': owner, rotate: `${at}turn` }}
            />
          ))}
        </svg>
        <div class="ring-middle">
          <strong>{headline}</strong> {detail}
        </div>
      </div>
      <div class="ring-servers" style={{ '--equal': 1 / MAX_LOAD }}>
        <small class="ring-equal muted">equal share</small>
        {servers.map(drawServer)}
      </div>
      <small class="ring-legend">{legend}</small>
    </div>
  );
}

function Stretch({ arc, radius, ...rest }: { readonly arc: Arc; readonly radius: number; readonly class: string }) {
  const style = { rotate: `${arc.from - 0.25}turn` };
  return <circle {...rest} style={style} r={radius} pathLength={1} stroke-dasharray={`${arc.length} 2`} />;
}

function drawOwner({ from, length, owner }: Arc) {
  const angle = Math.PI * (2 * from + length);
  return (
    <text key={from} x={RADII.arcs * Math.sin(angle)} y={-RADII.arcs * Math.cos(angle)}>
      {owner + 1}
    </text>
  );
}

function drawServer({ node, name, holds, load, remark }: RingServer, server: number) {
  return (
    <div key={node} class="ring-server" style={{ '--server': server }} data-node={node}>
      <b>{name}</b>
      <span class="ring-track">
        <i style={{ width: `${100 * Math.min(1, load / MAX_LOAD)}%` }} />
      </span>
      <span>
        {holds} {remark && <Toned remark={remark} />}
      </span>
    </div>
  );
}
