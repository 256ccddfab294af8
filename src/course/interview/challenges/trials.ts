/** The challenges that code decides, behind one interface: loads and incidents, races, and the check of the boxes. */
import type { TrialResult, TrialView } from '../../../shared/contract/challenge-step.ts';
import type { Approach, ChallengeQuestion, ChallengeSetup } from '../../../shared/contract/challenge.ts';
import type { Conditions } from '../../../shared/contract/conditions.ts';
import { passes, type FlowReport } from '../../../shared/contract/flow-report.ts';
import type { FlowTask } from '../../../shared/contract/flow.ts';
import { counts, type DesignQuestion } from '../../../shared/contract/judgment.ts';
import type { Playback } from '../../../shared/contract/live.ts';
import { variantsOf, type RunChallenge } from '../../../design/checks/challenges/challenge.ts';
import { setUpChallenge } from '../../../design/checks/challenges/setup.ts';
import type { WorkerPool } from '../../../simulation/workers/worker-pool.ts';
import { judgeDrawing } from '../judged.ts';
import { BOXES, type Heading } from './record.ts';

export interface TrialInput {
  readonly text: string;
  readonly variant: number;
  readonly approach: Approach;
}

export type TrialPool = Pick<WorkerPool, 'playChallenge' | 'examineFlow'>;
export type PlayedTrial = TrialResult & { readonly playback?: Playback };

export interface Trial extends Heading {
  readonly kind: TrialView['kind'];
  /** How many sets of numbers it has. */
  readonly variants: number;
  readonly hint?: string | undefined;
  readonly cost?: string | undefined;
  /** The id of the deep dive that "Something else" leads to. */
  readonly dive?: string | undefined;
  setUp(input: TrialInput): ChallengeSetup;
  /** Gives undefined if the pool was stopped. */
  play(input: TrialInput, pool: TrialPool): Promise<PlayedTrial | undefined>;
}

const NOTHING_TO_SET = { goals: [], questions: [], paths: [], givens: [], mechanisms: [] };

export function trialOfRun(challenge: RunChallenge): Trial {
  return {
    ...challenge,
    variants: variantsOf(challenge),
    setUp: (input) => setUpChallenge({ ...input, challenge }),
    play: (input, pool) => pool.playChallenge({ ...input, challenge }),
  };
}

export function trialOfRace(race: Heading & Pick<Trial, 'hint' | 'cost'>, task: FlowTask): Trial {
  return {
    ...race,
    kind: 'race',
    variants: 1,
    setUp: () => ({ ...NOTHING_TO_SET, situation: task.ask }),
    async play({ text }, pool) {
      const report = await pool.examineFlow(text, task);
      return report && resultOfSearch(report);
    },
  };
}

export function resultOfSearch(report: FlowReport): TrialResult {
  const outcome = passes(report) ? 'held' : report.failure ? 'broke' : 'unchecked';
  return { outcome, fact: report.summary, notes: [], costs: [], report };
}

/**
 * "Which box does it?", for a scenario without challenges. It rests on the candidate's word, so it can break but never hold.
 * @param conditions undefined if the drawing states its own load and goals
 */
export function trialOfBoxes(conditions: Conditions | undefined): Trial {
  const setup = { ...NOTHING_TO_SET, situation: 'Walk me through your design. Which box does what?' };
  return {
    ...BOXES,
    variants: 1,
    setUp({ text, approach }) {
      const judged = judgeDrawing(text, conditions, approach);
      if (!judged.judgment) return { ...setup, obstacle: judged.why };
      const { questions, operations, sizes, outcome, reason } = judged.judgment;
      return {
        ...setup,
        questions: questions.map(asChallengeQuestion),
        paths: operations.map(({ name, rate, path, hops }) => ({
          operation: name,
          rate,
          path,
          hops: hops.map((hop) => ({ ...hop, waits: true })),
        })),
        givens: sizes,
        ...(outcome === 'open' && { obstacle: reason }),
        ...(questions.some(({ answer }) => !answer) && { obstacle: 'Answer the questions first.' }),
      };
    },
    async play({ text, approach }) {
      const findings = judgeDrawing(text, conditions, approach).judgment?.findings ?? [];
      const [flaw, ...notes] = findings.filter(counts).map(({ statement }) => statement);
      const fact = flaw ?? "We took your word for what each box does, and didn't run the design.";
      return { outcome: flaw ? 'broke' : 'unchecked', fact, notes, costs: [] };
    },
  };
}

function asChallengeQuestion({ id, text, options, answer }: DesignQuestion): ChallengeQuestion {
  return {
    id,
    kind: 'choice',
    text,
    options,
    ...(answer && { answer: { value: answer.option, source: answer.source } }),
  };
}
