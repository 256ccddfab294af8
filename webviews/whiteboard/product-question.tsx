/** Asks whether a box is the product that its label names, one box at a time and the latest first. */
import { boxTitle, kindTitle } from '../drawing/names.ts';
import { edit } from './commands.ts';
import type { Model } from './model.ts';

export function ProductQuestion({ model }: { readonly model: Model }) {
  const drawing = model.drawing.value;
  const open = drawing.boxes.filter(({ product }) => product);
  const box = open.find(({ id }) => id === model.current.value) ?? open.at(-1);
  if (!box?.product) return null;
  const { id, label, product } = box;
  const question = `Is “${label}” ${product.name} itself?`;
  const answer = (kind: string | null, title: string) => (
    <button
      key={title}
      type="button"
      class="board-button"
      onClick={() => {
        edit(model, { action: 'correct', id, kind });
        model.view.focus();
      }}
    >
      {title}
    </button>
  );
  return (
    <div class="board-checks board-question" role="group" aria-label={question}>
      <strong role="status">{question}</strong>
      {product.kinds.map((kind) => answer(kind, `Yes: ${kindTitle(drawing, kind)}`))}
      {answer(box.kind, `No: ${boxTitle(drawing, id)}`)}
    </div>
  );
}
