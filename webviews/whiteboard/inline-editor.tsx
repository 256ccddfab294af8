/** The field on the canvas in which a name, a label or a note is typed. */
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { buildLabelEdit } from './commands.ts';
import { TITLE_HEIGHT } from './figures.ts';
import { centerOf } from '../kit/pictures/geometry.ts';
import type { Model, Typing } from './model.ts';
import { applyLeftOver, applyTyped, keepTyped, type Typed } from './unconfirmed.ts';

export function InlineEditor({ model }: { readonly model: Model }) {
  const [typing, canEdit] = [model.typing.value, model.canEdit.value];
  useEffect(() => void (canEdit && applyLeftOver(model)), [canEdit]);
  return typing && <Editor key={'id' in typing ? typing.id : ''} model={model} typing={typing} />;
}

function Editor({ model, typing }: { readonly model: Model; readonly typing: Typing }) {
  const { scene, view } = model;
  const field = useRef<HTMLTextAreaElement>(null);
  const id = 'id' in typing ? typing.id : undefined;
  const figure = scene.figure(id);
  const text = (figure ?? scene.connectors.value.find((each) => each.id === id))?.text ?? '';
  const isNote = id === undefined || figure?.type === 'note';
  const rect =
    'noteAt' in typing
      ? { ...typing.noteAt, width: 0, height: 0 }
      : (scene.rects.value.get(typing.id) ?? scene.routes.value.get(typing.id)?.label);
  useLayoutEffect(() => {
    field.current?.focus({ preventScroll: true });
    field.current?.select();
    return () => keepTyped(undefined);
  }, []);
  if (!rect) return null;

  const read = (): Typed | undefined => {
    const typed = field.current!.value.trim();
    if (typed === text) return undefined;
    return 'noteAt' in typing ? { note: typed, at: typing.noteAt } : { edit: buildLabelEdit(model, typing.id, typed) };
  };
  const end = (keeps: boolean): void => {
    if (model.typing.value !== typing) return;
    const typed = read();
    model.typing.value = null;
    if (keeps && typed) applyTyped(model, typed);
  };
  const isCentered = !isNote && figure?.type !== 'frame';
  const { x, y } = isCentered ? centerOf(rect) : rect;
  return (
    <textarea
      ref={field}
      class={`board-editor nodrag nopan nowheel nokey${isCentered ? ' centered' : ''}`}
      style={{ left: x, top: y, minHeight: TITLE_HEIGHT, minWidth: isNote ? Math.max(160, rect.width) : 110 }}
      aria-label={isNote ? 'Note' : figure ? 'Name' : 'Label'}
      spellcheck={false}
      defaultValue={text}
      onInput={() => keepTyped(read())}
      onBlur={() => end(true)}
      onKeyDown={(event) => {
        const isLineBreak = isNote && event.shiftKey;
        if (event.isComposing || (event.key !== 'Escape' && (event.key !== 'Enter' || isLineBreak))) return;
        event.preventDefault();
        event.stopPropagation();
        end(event.key === 'Enter');
        view.focus();
      }}
    />
  );
}
