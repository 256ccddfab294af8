/** Records a mock that the learner's own assistant has led, once the learner agrees, and opens its review. */
import { UserError } from '../../../../shared/util/user-error.ts';
import { pastInterviews } from '../../../../course/interview/past.ts';
import { LinkedMock } from '../../../../course/interview/talk/linked.ts';
import { titleOf } from '../../../../course/practice/interview.ts';
import { playLinked, readLink } from './links.ts';
import { openSession } from './panel.ts';
import type { InterviewServices } from './services.ts';

/** The assistant may run on another computer, whose clock differs a little. */
const CLOCK_SKEW_MS = 3_600_000;

export async function recordLinkedMock(services: InterviewServices, query: string): Promise<void> {
  const { window, l10n } = services.vscode;
  const { linked: mock, question } = await readLink(services, LinkedMock, query);
  const { scenario, format, at } = mock;
  if (at + mock.took > services.progress.clock() + CLOCK_SKEW_MS)
    throw new UserError(l10n.t("The link's mock ends in the future. Check this computer's clock."));
  if (!pastInterviews(services.written.all).some((each) => each.at === at)) {
    const answer = l10n.t('Record Mock');
    const message = l10n.t('A link wants to record a mock interview on "{0}". Record it?', titleOf(question));
    const detail = l10n.t(
      "Its tests run again here. The mock then counts toward your plan, and what broke returns in Practice. The link contains your design and your assistant's verdict, but no program.",
    );
    if ((await window.showInformationMessage(message, { modal: true, detail }, answer)) !== answer) return;
    const runs = (await playLinked(services, mock.runs, question)).map(({ run }) => run);
    const session = await openSession(services, { interview: 'design', scenario, format }, () => {}, undefined, at);
    await session.dispatch({ kind: 'ledElsewhere', mock, runs }).finally(() => session.dispose());
  }
  await services.openInterview({ interview: 'design', past: at });
}
