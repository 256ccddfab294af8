/** Ledgers, versions and levels: entries in order, with the position of each reader. */
import type { LaneView } from '../../../src/shared/contract/elements.ts';

export function Lanes({ lanes }: { readonly lanes: readonly LaneView[] }) {
  return (
    <dl class="lanes">
      {lanes.map((lane) => (
        <div key={lane.name} class="lane" data-shows={lane.name}>
          <dt>{lane.name}</dt>
          <dd>
            <Entries {...lane} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Entries({ first, entries, cursors }: LaneView) {
  if (entries.length === 0 && cursors.length === 0) return <span class="muted">empty</span>;
  const at = (position: number) =>
    cursors
      .filter((cursor) => cursor.position === position)
      .map(({ name }) => (
        <span key={name} class="lane-cursor">
          {name}
          <span aria-hidden="true"> ▸</span>
        </span>
      ));
  return (
    <>
      {first === 0 ? null : <span class="muted">{first} earlier</span>}
      {entries.map(({ label, mark, settled, isWrong }, place) => (
        <span key={first + place} class="lane-place">
          {at(first + place)}
          <span class={`lane-entry ${settled ? 'lane-settled' : ''} ${isWrong ? 'lane-wrong' : ''}`} title={label}>
            <span aria-hidden="true">{mark}</span>
            <span class="visually-hidden">{label}</span>
          </span>
        </span>
      ))}
      {at(first + entries.length)}
    </>
  );
}
