/** A failing run of the learner's nodes as a sequence diagram, with the events that show the failure marked. */
import { labelOfMessage } from '../../../engine/sim/plain-message.ts';
import type { RunRecord } from '../../../engine/sim/recorded-process.ts';
import type { SequenceView } from '../../../shared/contract/views/sequence.ts';
import type { PicturedMoment } from '../../catalog/kit/definition.ts';
import { sequenceOf, type Occasion, type Wording } from '../../catalog/kit/views/sequence.ts';
import { describeNode } from '../../catalog/program/appearance.ts';

/** As many as fit beside the code. */
const MAX_LANES = 6;

export function drawFailingRun(moment: PicturedMoment<unknown>, { names, failure }: RunRecord): SequenceView {
  const evidence = failure?.evidence ?? [];
  const involvedFirst = new Set([...evidence.map(({ node }) => node), ...names.keys()]);
  /** Numbered like the marks in the code. */
  const markEvidence = (_: unknown, { event, node }: Occasion): Wording => {
    const step = moment.trace.stepOf(event);
    const position = evidence.findIndex((each) => each.step === step && each.node === node);
    if (position < 0) return undefined;
    return { text: `(${position + 1}) ${evidence[position]?.value ?? ''}`.trim(), tone: 'warning' };
  };
  return sequenceOf(moment, {
    lanes: [...involvedFirst]
      .filter((node) => node in names)
      .slice(0, MAX_LANES)
      .sort((one, other) => one - other),
    messages: labelOfMessage,
    arrivals: markEvidence,
    timers: markEvidence,
    commands: markEvidence,
    status(node) {
      const { role, summary } = describeNode(node);
      return [...new Set([role, summary])].filter(Boolean).join(', ') || undefined;
    },
    damage: failure ? [{ step: failure.step, text: 'The test fails here' }] : [],
  });
}
