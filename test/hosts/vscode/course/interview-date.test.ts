import assert from 'node:assert/strict';
import { interviewDate, withInterview } from '../../../../src/course/progress/progress.ts';
import { setInterviewDate } from '../../../../src/hosts/vscode/course/interview-date.ts';
import { ProgressService } from '../../../../src/hosts/vscode/course/progress-service.ts';
import { createFake, createMemento } from '../fake.ts';

/** Types these dates on January 2, 2027. @param button the answer to a warning */
async function enter(dates: string[], button?: string, stored?: string) {
  const { vscode } = createFake();
  const progress = new ProgressService(vscode, createMemento(), () => new Date(2027, 0, 2, 9).getTime());
  await progress.update((before, now) => withInterview(before, stored, now));
  const [filledIn, warnings] = [[], []];
  const window = {
    showInputBox: async ({ value }) => filledIn.push(value) && dates.shift(),
    showWarningMessage: async (text, _, ...buttons) => warnings.push(text) && buttons.find((each) => each === button),
    showQuickPick: async (items, { canPickMany }) => (canPickMany ? items : items[0]),
  };
  await setInterviewDate({ ...vscode, window }, progress, []);
  return { date: interviewDate(progress.current), filledIn, warnings };
}

describe('a distant interview date', () => {
  it('is one that is more than a year away', async () => {
    assert.deepEqual((await enter(['2028-01-02'])).warnings, []);
    assert.deepEqual((await enter(['2028-01-04'])).warnings, ['Is your interview on January 4, 2028?']);
  });

  it('is only stored if the learner confirms it', async () => {
    assert.equal((await enter(['2072-01-23'])).date, undefined);
    assert.equal((await enter(['2072-01-23'], 'Keep Date')).date, '2072-01-23');
  });

  it('can be corrected', async () => {
    const { date, filledIn } = await enter(['2072-01-23', '2027-01-23'], 'Change Date');
    assert.deepEqual([date, filledIn], ['2027-01-23', ['', '2072-01-23']]);
  });

  it('stays stored if the learner cancels', async () =>
    assert.equal((await enter(['2072-01-23'], undefined, '2072-01-23')).date, '2072-01-23'));
});
