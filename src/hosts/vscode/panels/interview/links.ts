/** The links of a mock that the learner's own assistant has led: reading one, and running its tests again. */
import * as v from 'valibot';
import { UserError } from '../../../../shared/util/user-error.ts';
import type { WrittenQuestion } from '../../../../course/interview/material.ts';
import type { ScenarioRef } from '../../../../course/interview/past.ts';
import { playInput, type RunInput } from '../../../../course/interview/talk/linked.ts';
import { decodeLink } from '../../../../simulation/workers/run-link.ts';
import { withPool } from '../questions/solution-picture.ts';
import type { LinkServices } from './services.ts';

/** @throws UserError if the link is damaged, or no loaded pack has its question */
export async function readLink<Linked extends { scenario: ScenarioRef }>(
  { vscode: { l10n }, course }: LinkServices,
  schema: v.GenericSchema<unknown, Linked>,
  query: string,
): Promise<{ readonly linked: Linked; readonly question: WrittenQuestion }> {
  const { success, output: linked } = v.safeParse(schema, decodeLink(query));
  if (!success) throw new UserError(l10n.t('The link is damaged, or it needs a newer version of the extension.'));
  const { questionId } = linked.scenario;
  const { topic } = (await course.catalog()).topic(linked.scenario) ?? {};
  const question = topic?.questions.find((each) => each.questionId === questionId);
  if (question?.kind !== 'design')
    throw new UserError(l10n.t('No loaded pack has the design question "{0}".', questionId));
  return { linked, question };
}

/** @throws CancellationError if the learner has cancelled it */
export async function playLinked(
  { vscode, runService }: LinkServices,
  inputs: readonly RunInput[],
  question: WrittenQuestion,
): Promise<Awaited<ReturnType<typeof playInput>>[]> {
  const { window, l10n, ProgressLocation, CancellationError } = vscode;
  const options = { location: ProgressLocation.Notification, title: l10n.t('Running your design'), cancellable: true };
  return window.withProgress(options, async (progress, token) => {
    const stopping = new AbortController();
    token.onCancellationRequested(() => stopping.abort());
    return withPool(runService, stopping.signal, async (open) => {
      const [pool, played] = [await open(), [] as Awaited<ReturnType<typeof playInput>>[]];
      for (const input of inputs) {
        played.push(await playInput(input, played.length + 1, question, pool));
        progress.report({ increment: 100 / inputs.length });
      }
      return played;
    }).catch((error: unknown) => {
      throw stopping.signal.aborted ? new CancellationError() : error;
    });
  });
}
