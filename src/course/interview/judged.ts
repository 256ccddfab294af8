/** Judges whatever a candidate has drawn. */
import type { Conditions } from '../../shared/contract/conditions.ts';
import { NOTHING_CONFIRMED, type Judgment } from '../../shared/contract/judgment.ts';
import { UserError } from '../../shared/util/user-error.ts';
import { ownConditions } from '../../design/checks/general-conditions.ts';
import { judgeModel } from '../../design/checks/paths/judge.ts';
import { runnable } from '../../design/drawing/model/model.ts';
import { readModel } from '../../design/drawing/model/read-model.ts';

export type Judged =
  | { readonly judgment: Judgment; readonly conditions: Conditions }
  | { readonly judgment?: undefined; readonly why: string };

/**
 * The judgment of a drawing, or why there is none.
 * @param asked undefined if the drawing states its own load and goals
 */
export function judgeDrawing(design: string, asked: Conditions | undefined, confirmed = NOTHING_CONFIRMED): Judged {
  const model = readModel(design);
  try {
    const conditions = asked ?? ownConditions(runnable(model));
    return { judgment: judgeModel(model, conditions, confirmed), conditions };
  } catch (error) {
    if (error instanceof UserError) return { why: error.message };
    throw error;
  }
}
