/** The worked solutions that a plan has the learner read. */
import type { Pack } from '../pack/model.ts';
import { MINUTES } from '../practice/minutes.ts';
import { questionsNamed } from '../practice/syllabus.ts';
import { nameOf } from '../practice/topic-question.ts';
import { solutionReadAt } from '../progress/open-answers.ts';
import { questionKey, type Progress } from '../progress/progress.ts';
import type { Mocks } from './mocks.ts';
import type { Task } from './task.ts';

/** A solution would give its mock away, so the scenarios of the plan's mocks are left out. */
export function listSolutionTasks(progress: Progress, packs: readonly Pack[], mocks: Mocks): Task[] {
  const reserved = [...mocks.regular, mocks.rehearsalAfter(mocks.regular)].map(({ scenario }) => scenario?.question);
  return packs
    .flatMap((pack) => questionsNamed(pack, pack.interview?.solutions))
    .filter(({ question }) => !reserved.includes(question))
    .map((scenario) => ({
      id: `solution/${nameOf(scenario)}`,
      kind: 'solution',
      scenario,
      minutes: MINUTES.solution,
      doneAt: solutionReadAt(progress, questionKey(scenario.topic, scenario.question)),
    }));
}
