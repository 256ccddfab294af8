/** The controls with which a learner changes a drill's design, besides drawing. */
import type { Settings } from '../../../shared/contract/drill.ts';
import { Binding } from '../../../design/checks/challenges/binding.ts';
import type { RunChallenge } from '../../../design/checks/challenges/challenge.ts';
import { buildTestFields } from '../../../design/checks/challenges/fields.ts';
import { setUpChallenge } from '../../../design/checks/challenges/setup.ts';
import type { DrillDesign } from '../../pack/design-drills/drill.ts';
import { listPathChoices } from './paths.ts';

export function listSettings(challenge: RunChallenge, { text, approach }: DrillDesign): Settings {
  const binding = new Binding({ text, challenge, variant: 0, approach });
  const { questions, mechanisms, givens } = setUpChallenge(binding.input);
  // Behind a queue, a limit applies to every operation that waits there.
  const isQueued = binding.stops.some(({ buffer }) => buffer);
  return {
    approach,
    fields: buildTestFields(binding),
    reading: givens,
    paths: listPathChoices(binding),
    questions: questions.map(({ id, text: asked, options, unit, answer }) => ({
      id,
      text: asked,
      options,
      answer: answer?.value ?? '',
      ...(unit !== undefined && { unit }),
    })),
    mechanisms: mechanisms.flatMap(({ id, label, where, boxes: all, unit, operation }) => {
      const boxes = all.filter((box) => binding.isEffective(id, binding.model.components.get(box.id)!));
      const title = operation === undefined || isQueued ? label : `${label} for “${operation}”`;
      return boxes.length === 0 ? [] : { id, label: title, where, boxes, ...(unit !== undefined && { unit }) };
    }),
  };
}
