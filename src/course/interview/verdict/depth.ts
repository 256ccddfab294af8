/** What held up when the interviewer pushed back: how it limits the verdict, and its evidence for the scorecard. */
import type { DiveAnswer, DiveOutcome } from '../../../shared/contract/dives.ts';
import type { Level } from '../../../shared/contract/questions.ts';
import { listed } from '../../../shared/util/text.ts';
import { LEVELS } from '../../pack/deep-dives/dive.ts';
import { isSafe, type FlowCheck } from '../probing/flow-check.ts';
import type { Evidence, Limit, Probed } from './performance.ts';

const HELP: Readonly<Record<FlowCheck['help'], string>> = {
  none: 'unprompted',
  question: "after the interviewer's question",
  counterexample: 'after you saw how it fails',
};

const INDEPENDENCE: Readonly<Record<DiveOutcome['independence'], string>> = {
  unprompted: 'you needed no help',
  asked: 'you solved it when asked',
  hinted: 'you solved it with help',
  unsolved: 'it stayed unsolved',
};

export function* depthLimits({ flow, dives, hasClarified }: Probed, level: Level): Iterable<Limit> {
  if (flow) yield* flowLimits(flow, level);
  const weak = dives.filter(({ rating }) => rating === 'weak');
  const reason = `Your answers didn't hold up under follow-up questions: ${listed(weak.map(({ title }) => `“${title}”`))}.`;
  const hasStrong = dives.some(({ rating }) => rating === 'strong');
  // One solid dive can be luck, so only a strong one makes up for a weak one. A senior has to finish that one.
  const isForgivable = { mid: true, senior: weak.every(({ depth }) => depth === LEVELS), principal: false }[level];
  const allowed = isForgivable && hasStrong ? 1 : 0;
  if (weak.length > 0 && weak.length === dives.length) yield { grade: 'no-hire', reason };
  else if (weak.length > allowed) yield { grade: 'borderline', reason };
  else if (level === 'principal' && dives.length > 0 && !hasStrong)
    yield { grade: 'borderline', reason: 'This level takes a deep dive that you finish without any help.' };
  if (!hasClarified) yield { grade: 'borderline', reason: 'You began to design without asking a clarifying question.' };
}

export function* depthEvidence({ flow, drill, dives }: Probed): Iterable<Evidence> {
  if (flow) yield { ...ofFlow(flow), exercise: drill };
  yield* dives.map(ofDive);
}

/** What an offer rests on, besides the drawing and the numbers. */
export function depthInWords({ flow, dives }: Probed): string {
  const held = dives.filter(({ rating }) => rating !== 'weak').length;
  return [
    ...(flow ? [`Your flow passed ${HELP[flow.help]}.`] : []),
    ...(dives.length > 0 ? [`Your answers held up in ${held} of ${dives.length} deep dives.`] : []),
    "The verdict doesn't rest on your free text.",
  ].join(' ');
}

function* flowLimits(flow: FlowCheck, level: Level): Iterable<Limit> {
  if (!isSafe(flow))
    yield { grade: flow.report?.verdict === 'undecided' ? 'undecided' : 'no-hire', reason: lackOf(flow) };
  else if (level === 'principal' && flow.help === 'counterexample')
    yield { grade: 'borderline', reason: 'This level takes a flow that you fix before you see how it fails.' };
}

function lackOf({ report }: FlowCheck): string {
  if (report?.failure) return `Your flow is still unsafe: ${report.summary}`;
  if (report?.verdict === 'undecided') return 'Your flow is too large for the search to decide.';
  return 'You gave no steps that we could check for the critical operation.';
}

function ofFlow(flow: FlowCheck): Evidence {
  const { help, report, mistake } = flow;
  const practice = mistake ? `Your flow allowed this: ${mistake}` : 'Give the steps of the critical write.';
  const common = { area: 'failures', source: 'checked', practice } as const;
  if (!report || !isSafe(flow)) return { ...common, text: lackOf(flow), outcome: 'missed', isDecisive: true };
  const text = `Your flow passed ${HELP[help]}. ${report.summary}`;
  return { ...common, text, outcome: help === 'none' ? 'met' : 'partly' };
}

/** Whether the first attempt was wrong. One that followed a hint may have been right. */
function wasWrong({ result, said }: DiveAnswer): boolean {
  return said.length > (result === 'missed' ? 0 : 1);
}

function ofDive({ title, topic, rating, independence, answers, hints, mistake }: DiveOutcome): Evidence {
  const unaided = answers.filter(({ result }) => result === 'unaided').length;
  const help = hints.length === 0 ? '' : `, and had ${hints.length === 1 ? 'a hint' : `${hints.length} hints`}`;
  const last = rating === 'weak' ? answers.findLast(wasWrong) : answers.findLast(({ result }) => result === 'unaided');
  const quote = last ? ` Asked “${last.question}” you answered “${last.quote ?? last.said[0]}”` : '';
  return {
    area: 'trade-offs',
    source: 'checked',
    text: `${title}: ${INDEPENDENCE[independence]}. You answered ${unaided} of ${answers.length} follow-up questions unaided${help}.${quote}`,
    outcome: ({ strong: 'met', solid: 'partly', weak: 'missed' } as const)[rating],
    exercise: { kind: 'lesson', topicId: topic },
    isDecisive: rating === 'weak',
    ...(mistake !== undefined && { practice: `${title}: ${mistake}` }),
  };
}
