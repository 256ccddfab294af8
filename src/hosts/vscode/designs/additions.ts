/** The edits that add something to a drawing: a box by its name, or whatever is on the clipboard. */
import type { SingleEdit } from '../../../shared/contract/design.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { isBlank } from '../../../design/drawing/board/board.ts';
import { notesIn, withNote, withNoteChanged } from '../../../design/drawing/board/notes.ts';
import { withPasted } from '../../../design/drawing/board/pasting.ts';
import { readDraft, withMorePlaces, withoutPlace, type Draft } from '../../../design/drawing/board/places.ts';
import { freeId } from '../../../design/drawing/board/statements.ts';
import { withArrow, withBox, withoutBox } from '../../../design/drawing/editing/editing.ts';
import { formatOf } from '../../../design/drawing/import/formats.ts';
import { importDrawing } from '../../../design/drawing/import/import.ts';
import { isFlowchart, parseFlowchart } from '../../../design/drawing/reading/parser.ts';
import { interpret, readDesign } from '../../../design/drawing/reading/read-design.ts';
import { chartWithBox, parseSource } from '../../../design/drawing/reading/source.ts';
import { KINDS, type Kind } from '../../../design/run/kinds.ts';

type Action<Name> = Extract<SingleEdit, { action: Name }>;

interface Added {
  readonly text: string;
  readonly id: string;
}

export function withNewBox(text: string, { kind: named, label, from, frame }: Action<'add'>): Added {
  const kind = named === undefined ? kindCalled(text, label ?? '', from) : kindOf(named);
  return withBox(text, freeLabel(text, label?.trim() ?? KINDS[kind].title), kind, from, frame);
}

/** As a box with this label would be read, there in the drawing. */
function kindCalled(text: string, label: string, from: string | undefined): Kind {
  const source = parseSource(text);
  const id = freeId('n', source.chart.nodes.keys());
  const chart = chartWithBox(source, { id, label }, from === undefined ? [] : [{ from, to: id }]);
  return interpret({ ...source, chart }).reading.boxes.find((each) => each.id === id)?.kind ?? 'service';
}

/** The draft with something new, and with its place if it has one. */
export function placed(draft: Draft, { text, id }: Added, { at, size }: Pick<Action<'frame'>, 'at' | 'size'>): Draft {
  return withMorePlaces({ ...draft, text }, at ? [{ id, ...at, size }] : []);
}

/** A flowchart, also in a Markdown fence, or a drawing of Excalidraw or draw.io is copied in. Other text becomes a note. */
export function pasted(draft: Draft, edit: Action<'paste'>): Draft {
  const { text } = draft;
  const source = formatOf(edit.text)
    ? importDrawing(edit.text)
    : (/^\s*```+ *mermaid\s*\n([^]*?)```/.exec(edit.text)?.[1] ?? edit.text);
  if (!isFlowchart(source)) return placed(draft, withNote(text, source), edit);
  return isBlank(text) && !edit.only ? readDraft(`${source.trim()}\n`) : withPasted(draft, { ...edit, text: source });
}

/** A box as a note, or a note as a box, in the same place. */
export function converted(draft: Draft, { id, from, to }: Action<'convert'>): Draft {
  const { text, places } = draft;
  const rest = withoutPlace(draft, id);
  const chart = parseFlowchart(text);
  const place = places.find((each) => each.id === id);
  const at = place && { x: place.x, y: place.y };
  const note = notesIn(text, chart).find((each) => each.id === id);
  if (!note) return placed(rest, withNote(withoutBox(text, id), chart.nodes.get(id)?.label ?? id), { at });
  const box = withNewBox(withNoteChanged(text, note, ''), { action: 'add', label: note.text.split('\n')[0]!, from });
  return placed(rest, { ...box, text: to === undefined ? box.text : withArrow(box.text, box.id, to, true) }, { at });
}

function freeLabel(text: string, title: string): string {
  const taken = new Set(readDesign(text).boxes.map(({ label }) => label));
  let label = title;
  for (let number = 2; taken.has(label); number++) label = `${title} ${number}`;
  return label;
}

export function kindOf(name: string): Kind {
  if (!Object.hasOwn(KINDS, name)) throw new UserError(`There is no kind of component "${name}".`);
  return name as Kind;
}
