/** Parameters as forms show them. */
import * as v from 'valibot';

const parameter = {
  name: v.string(),
  label: v.string(),
  description: v.string(),
  value: v.number(),
  /**
   * The parameter only matters while another one, which must be a choice, has one of these values; always by default.
   */
  onlyWith: v.optional(v.object({ parameter: v.string(), values: v.array(v.number()) })),
};

/** A number. Durations are in microseconds, probabilities in [0, 1]. */
export const NumberParameterView = v.object({
  ...parameter,
  unit: v.picklist(['count', 'duration', 'probability', 'seed']),
  minimum: v.number(),
  maximum: v.number(),
  step: v.number(),
});
export type NumberParameterView = v.InferOutput<typeof NumberParameterView>;

/** One of several options. The value is the index of the chosen one, counted from 0. */
export const ChoiceParameterView = v.object({
  ...parameter,
  unit: v.literal('choice'),
  choices: v.pipe(v.array(v.object({ label: v.string(), description: v.string() })), v.minLength(2)),
});
export type ChoiceParameterView = v.InferOutput<typeof ChoiceParameterView>;

/** A parameter's definition with its present value. */
export const ParameterView = v.variant('unit', [NumberParameterView, ChoiceParameterView]);
export type ParameterView = v.InferOutput<typeof ParameterView>;
