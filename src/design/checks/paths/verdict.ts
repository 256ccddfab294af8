/** The verdict on a drawing that comes without an interview: its architecture, its flow, and what neither check covers. */
import type { Conditions } from '../../../shared/contract/conditions.ts';
import { passes, type FlowReport } from '../../../shared/contract/flow-report.ts';
import type { Confirmations, Judgment } from '../../../shared/contract/judgment.ts';
import { examineTask, runnablesIn } from '../../flow/examine.ts';
import { isRunChallenge, type Challenge } from '../challenges/challenge.ts';
import { playUnattended, type PlayedChallenge } from '../challenges/unattended.ts';
import { modelOf } from '../../drawing/model/read-model.ts';
import { isUnconfirmedImport } from '../../drawing/reading/checks.ts';
import type { Interpretation } from '../../drawing/reading/read-design.ts';
import { judgeModel } from './judge.ts';

export interface Verdict extends Judgment {
  /** Missing if the drawing has no flow. */
  readonly flow?: FlowReport;
  /** Its loads and incidents. Missing if the question has none. */
  readonly challenges?: readonly PlayedChallenge[];
  /** What the outcome says nothing about, one sentence each. */
  readonly notChecked: readonly string[];
}

export interface VerdictOptions {
  readonly confirmed: Confirmations;
  /** Whether the outcome stays open until the drawing has the flow that the question asks for. */
  readonly requireFlows: boolean;
  readonly challenges?: readonly Challenge[];
}

type Outcome = Pick<Judgment, 'outcome' | 'reason'>;

const LABELS = 'Whether each box really does what its label or your answer says.';

const UNCONFIRMED: Outcome = {
  outcome: 'open',
  reason: 'We may have misread the imported drawing. Confirm the items to check, and delete their comments.',
};

const FLOW_REQUIRED: Outcome = {
  outcome: 'open',
  reason: 'The drawing has no flow. Add its steps between "%% flow" and "%% end flow".',
};

const FLOW_UNCHECKED: Outcome = {
  outcome: 'sound',
  reason: "Every responsibility has a box. Without a flow, we can't tell whether it survives races and retries.",
};

export function verdictOn(
  text: string,
  interpretation: Interpretation,
  conditions: Conditions,
  { confirmed, requireFlows, challenges = [] }: VerdictOptions,
): Verdict {
  const task = conditions.flow;
  const flow = examineHandedIn(text, task, interpretation);
  const isDecided = passes(flow) || flow.verdict === 'unsafe';
  const judgment = judgeModel(modelOf(interpretation), isDecided ? withoutReplaced(conditions) : conditions, confirmed);
  const isDrawing = judgment.operations.length + judgment.questions.length > 0;
  const played = (isDrawing ? challenges : [])
    .filter(isRunChallenge)
    .map((challenge) => playUnattended(text, challenge, confirmed.answers));
  const outcome = afterChallenges(
    played,
    outcomeWith(flow, judgment, task && (requireFlows ? FLOW_REQUIRED : FLOW_UNCHECKED)),
  );
  const dives = challenges.flatMap(({ kind, title }) =>
    kind === 'dive' ? `The deep dive "${title}", which needs an interview.` : [],
  );
  const unchecked = task
    ? `The flow that the question asks for: "${task.ask.trim()}"`
    : 'What happens when requests race, crash or are retried.';
  return {
    ...judgment,
    ...(outcome.outcome === 'flawed' && isUnconfirmedImport(text) ? UNCONFIRMED : outcome),
    ...(flow.verdict !== 'missing' && { flow }),
    ...(played.length > 0 && { challenges: played }),
    notChecked: [...dives, LABELS, ...(isDecided ? [] : [unchecked])],
  };
}

/** A drawing may be older than its question's tables. Its shorthand can't pass, but can still break the records' rules. */
function examineHandedIn(text: string, task: Conditions['flow'], { reading }: Interpretation): FlowReport {
  const report = examineTask(text, task, reading);
  if (report.verdict !== 'invalid' || task?.given === undefined) return report;
  const { given: _, ...rules } = task;
  const isShorthand = runnablesIn(text, rules).some(({ origins }) => origins.size > 0);
  const byRules = isShorthand ? examineTask(text, rules, reading) : report;
  return byRules.verdict === 'unsafe' ? byRules : report;
}

/** A drawing may have an answer that we can't read, so a broken run is only a flaw once its author has confirmed it. */
function afterChallenges(
  played: readonly PlayedChallenge[],
  before: Pick<Judgment, 'outcome' | 'reason'>,
): Pick<Judgment, 'outcome' | 'reason'> {
  if (before.outcome === 'flawed') return before;
  const broken = played.find(({ outcome, isConfirmed }) => outcome === 'broke' && isConfirmed);
  if (broken) return { outcome: 'flawed', reason: `It breaks in the challenge "${broken.title}".` };
  const open = played.find(({ outcome }) => outcome !== 'held');
  return open ? { outcome: 'open', reason: `The drawing shows no answer to the challenge "${open.title}".` } : before;
}

/** Once the checker has decided a responsibility, no label can earn or lose it. */
export function withoutReplaced(conditions: Conditions): Conditions {
  const { flow, responsibilities } = conditions;
  if (!flow || !responsibilities) return conditions;
  return { ...conditions, responsibilities: responsibilities.filter(({ id }) => !flow.replaces.includes(id)) };
}

/** @param ifMissing for a complete architecture without the flow that its question asks for */
function outcomeWith(flow: FlowReport, { outcome, reason }: Outcome, ifMissing: Outcome | undefined): Outcome {
  if (flow.verdict === 'unsafe' && outcome !== 'flawed')
    return { outcome: 'flawed', reason: `The flow is unsafe. ${flow.summary}` };
  if (outcome !== 'sound' || passes(flow)) return { outcome, reason };
  if (flow.verdict !== 'missing') return { outcome: 'open', reason: "We couldn't check the flow." };
  return ifMissing ?? { outcome, reason };
}
