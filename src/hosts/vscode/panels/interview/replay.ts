/** Shows the run behind a challenge of the review. */
import type { SolutionPicture } from '../../../../shared/contract/solution-picture.ts';
import { UserError } from '../../../../shared/util/user-error.ts';
import type { Interview } from '../../../../course/interview/interview.ts';
import type { InterviewServices } from './services.ts';

/** @throws UserError if the challenge has no run */
export async function replayChallenge(
  { vscode }: InterviewServices,
  interview: Interview,
  id: string,
  _signal: AbortSignal,
): Promise<SolutionPicture> {
  const record = interview.challenges.find((each) => each.id === id);
  if (record?.flow) return { kind: 'flow', title: record.title, report: record.flow.report };
  throw new UserError(vscode.l10n.t('There is no run yet.'));
}
