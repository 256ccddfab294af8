/** The words for a run of shorthand steps. */
import { itemsOf } from '../engine/functions.ts';
import type { Translation } from '../runnable.ts';
import { tellValue } from '../wording.ts';
import type { Shorthand } from './compile.ts';
import { valueOf } from './observe.ts';
import { formatStep } from './step-text.ts';
import { isOutside, openTransaction } from './transactions.ts';
import { VOCABULARY } from './vocabulary.ts';

const ANSWERS: Readonly<Record<number, string>> = { 200: 'success', 202: 'pending' };

export function createTranslation({ origins, layout }: Shorthand): Translation {
  const { boxes } = layout.assembly;
  const steps = [...origins.values()].map(({ step }) => step);
  return {
    sourceOf(marker) {
      const { step, statements = [] } = origins.get(marker) ?? {};
      return (
        step && {
          text: formatStep(step, (id) => boxes.label(id)),
          meaning: VOCABULARY[step.action].meaning,
          statements,
        }
      );
    },
    resultOf({ step: marker, notes: [outcome = '', requests, held] }) {
      const step = origins.get(marker)?.step;
      if (!step || outcome !== 'done') return step && String(outcome);
      return tellValue(layout.recordOf(step)!.rule, valueOf(itemsOf(requests), itemsOf(held)), layout.units);
    },
    tellAnswer: (status) => ANSWERS[status] ?? 'refused',
    consistent: 'consistently',
    // People expect a rollback to undo everything between "begin" and "commit".
    explanations: steps.flatMap((step, index) => {
      const begin = openTransaction(steps.slice(0, index));
      return begin && isOutside(step, begin)
        ? `The transaction on ${boxes.label(begin.box)} doesn't include the step on ${boxes.label(step.box)}.`
        : [];
    }),
  };
}
