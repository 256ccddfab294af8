/** The fields that the whiteboard offers while a load or an incident tests its drawing. */
import * as v from 'valibot';
import { Target, type DesignEdit } from './design.ts';

/** The name of an arrow's switch "The caller waits", which isn't a setting. */
export const WAITS = 'waits';

export const FieldRef = v.object({ target: Target, name: v.string() });
export type FieldRef = v.InferOutput<typeof FieldRef>;

const Field = v.object({
  ...FieldRef.entries,
  /** The value that the run takes. It is missing where the field shows the drawing's value. */
  value: v.exactOptional(v.union([v.string(), v.boolean()])),
});

export const TestFields = v.object({
  offered: v.array(Field),
  /** For each box, a sentence on what the test fixes about it. */
  givens: v.array(v.object({ id: v.string(), text: v.string() })),
});
export type TestFields = v.InferOutput<typeof TestFields>;

export function isSameTarget(one: Target, other: Target): boolean {
  if (typeof one === 'string' || typeof other === 'string') return one === other;
  return one.from === other.from && one.to === other.to;
}

export function findField<Each extends FieldRef>(
  fields: readonly Each[],
  { target, name }: FieldRef,
): Each | undefined {
  return fields.find((each) => each.name === name && isSameTarget(each.target, target));
}

/** The field that an edit sets, if it sets one. */
export function findEditedField(edit: DesignEdit): FieldRef | undefined {
  const set = (edit.action === 'several' ? edit.edits : [edit]).find((each) => each.action === 'set');
  return set && { target: set.target, name: set.name };
}
