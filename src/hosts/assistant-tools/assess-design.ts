/** Assesses a drawing, by itself or as the answer to a design question of the course. */
import * as v from 'valibot';
import { UserError } from '../../shared/util/user-error.ts';
import { checksOf } from '../../course/pack/design-checks.ts';
import type { DistributedSystemsTopic } from '../../course/pack/model.ts';
import { approachesFrom, refuseStrayAnswers } from '../../design/checks/answers.ts';
import { OWN_CHECKS, type Check } from '../../design/checks/check.ts';
import { judgmentIn, tellAssessment } from '../cli/assessment-report.ts';
import { withPool } from './scenarios.ts';
import { defineTool } from './tool.ts';

export const assessDesign = defineTool({
  name: 'dsim_assess_design',
  title: 'Assess a Design',
  description: `Gives the verdict on an architecture that is drawn as a Mermaid flowchart: the same one as a mock interview, the whiteboard and "dsim design". Use it whenever somebody asks whether a design is right.

By itself, the drawing runs at its own load against its own goals, and each of its flows (the steps between "%% flow" and "%% end flow") is searched for races. With "question", the id of one of the course's design questions such as "url-shortener", it has to meet that question's responsibilities, loads, incidents and race.

"Undecided" means that the drawing leaves something open. Ask the user, and call the tool again with "answers". Always pass on what is listed under "Not checked". dsim_describe_simulation with "design" explains how to draw.`,
  input: v.object({
    design: v.pipe(v.string(), v.description('The whole text of a Mermaid flowchart of an architecture.')),
    question: v.optional(v.pipe(v.string(), v.description('The id of a design question, or TOPIC/ID.'))),
    answers: v.optional(
      v.pipe(
        v.record(v.string(), v.string()),
        v.description(
          'The user\'s answers to open questions. For --answer "noon.stock=db", write {"noon.stock": "db"}.',
        ),
      ),
    ),
  }),
  run: async ({ design, question, answers = {} }, means, signal) => {
    if (question === undefined && Object.keys(answers).length > 0) throw new UserError('"answers" needs "question".');
    const checks = question === undefined ? OWN_CHECKS : checksNamed(question, await means.topics());
    const submission = { text: design, approaches: approachesFrom(answers, checks) };
    const assessment = await withPool(means, [], signal, (pool) => pool.assess(submission, checks));
    if (!assessment) return 'The time is up, so nothing was checked. Draw fewer boxes, or give the flow fewer steps.';
    const judgment = judgmentIn(assessment);
    if (judgment && judgment.operations.length + judgment.questions.length === 0)
      throw new UserError(`That isn’t a design. ${judgment.reason}`);
    refuseStrayAnswers(answers, checks, assessment.results);
    return tellAssessment(design, assessment);
  },
});

/** @throws UserError that lists the questions that there are */
function checksNamed(name: string, topics: readonly DistributedSystemsTopic[]): readonly Check[] {
  const all = topics.flatMap(({ topicId, questions }) =>
    questions.flatMap((question) => (question.kind === 'design' && question.conditions ? { topicId, question } : [])),
  );
  const names = ({ topicId, question: { questionId } }: (typeof all)[number]) => [
    questionId,
    `${topicId}/${questionId}`,
  ];
  const fitting = all.filter((each) => names(each).includes(name));
  if (fitting.length === 1) return checksOf(fitting[0]!.question);
  if (fitting.length > 1)
    throw new UserError(
      `Several topics have "${name}".`,
      `Name one: ${fitting.map((each) => names(each)[1]).join(', ')}.`,
    );
  throw new UserError(
    `There is no design question "${name}".`,
    `There are: ${all.map((each) => names(each)[0]).join(', ')}.`,
  );
}
