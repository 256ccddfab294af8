/** Judges whatever a candidate has drawn, and carries their confirmations over to the next version of it. */
import type { Conditions } from '../../shared/contract/conditions.ts';
import { NOTHING_CONFIRMED, type Confirmations, type Judgment } from '../../shared/contract/judgment.ts';
import { UserError } from '../../shared/util/user-error.ts';
import { ownConditions } from '../../simulation/designs/general-conditions.ts';
import { judgeDesign, judgeModel } from '../../simulation/designs/judge/judge.ts';
import { runnable, type DesignModel } from '../../simulation/designs/model/model.ts';
import { readModel } from '../../simulation/designs/model/read-model.ts';

export type Judged =
  | { readonly judgment: Judgment; readonly conditions: Conditions }
  | { readonly judgment?: undefined; readonly why: string };

/** @param asked undefined if the drawing states its own load and goals */
export function judgeDrawing(design: string, asked: Conditions | undefined, confirmed = NOTHING_CONFIRMED): Judged {
  return tryJudgeModel(readModel(design), asked, confirmed);
}

function tryJudgeModel(model: DesignModel, asked: Conditions | undefined, confirmed: Confirmations): Judged {
  try {
    const conditions = asked ?? ownConditions(runnable(model));
    return { judgment: judgeModel(model, conditions, confirmed), conditions };
  } catch (error) {
    if (error instanceof UserError) return { why: error.message };
    throw error;
  }
}

/** A confirmation holds unless the new drawing says something else about its subject than the old one did. */
export function stillConfirmed(
  { paths, answers }: Confirmations,
  before: string,
  now: string,
  conditions: Conditions | undefined,
): Confirmations {
  if (before === now) return { paths, answers };
  const models = [readModel(before), readModel(now)] as const;
  const [was, is] = models.map((model) => tryJudgeModel(model, conditions, { paths: {}, answers }).judgment);
  if (!was || !is) return NOTHING_CONFIRMED;
  const [oldBoxes, boxes] = [boxesIn(models[0]), boxesIn(models[1])];
  const hasNewBox = boxes.some((id) => !oldBoxes.includes(id));
  const [said, says] = models.map((model) => tryJudgeModel(model, conditions, { paths, answers: {} }).judgment);

  const keptPaths = Object.entries(paths).filter(
    ([name, path]) => pathOf(was, name) === pathOf(is, name) && path.every((id) => boxes.includes(id)),
  );
  const keptAnswers = Object.entries(answers).filter(([id, option]) => {
    const [old, question] = [said, says].map((judgment) => judgment?.questions.find((each) => each.id === id));
    // "No box does that" doesn't outlast a new box.
    const isOutdated =
      hasNewBox && !boxes.includes(option) && question?.options.some((each) => boxes.includes(each.id));
    return old?.answer?.option === question?.answer?.option && !isOutdated;
  });
  return { paths: Object.fromEntries(keptPaths), answers: Object.fromEntries(keptAnswers) };
}

/** Whether the candidate has named a box for most responsibilities without the drawing showing that any does it. */
export function isUnlabeled(design: string, conditions: Conditions, { findings }: Judgment): boolean {
  const ids = (conditions.responsibilities ?? []).map(({ id }) => id);
  const drawn = judgeDesign(design, conditions, NOTHING_CONFIRMED);
  const hasGap = (among: Judgment['findings'], id: string): boolean =>
    among.some((finding) => finding.id === `gap ${id}`);
  const isShown = (id: string): boolean =>
    drawn.questions.some((question) => question.id === id && question.answer) && !hasGap(drawn.findings, id);
  return 2 * ids.filter((id) => !isShown(id) && !hasGap(findings, id)).length > ids.length;
}

function pathOf({ operations }: Judgment, name: string): string | undefined {
  return operations.find((each) => each.name === name)?.path.join();
}

function boxesIn({ components }: DesignModel): readonly string[] {
  return [...components.keys()];
}
