/** The `answer` blocks of a lesson. Each names an interview question, so that its answer is written only once. */
import { isInterviewQuestion, resolveItem } from '../interview-questions.ts';
import { answerBlocksIn } from './markdown.ts';
import type { DistributedSystemsTopic } from '../model.ts';

/** The lesson's Markdown with each block replaced by its question and answer. The loader reports unknown names. */
export function withSpokenAnswers(
  lesson: string,
  topic: DistributedSystemsTopic,
  all: readonly DistributedSystemsTopic[],
): string {
  const lines = lesson.split(/\r\n?|\n/);
  for (const { name, start, end } of answerBlocksIn(lesson).toReversed()) {
    const { packId, topicId, itemId } = resolveItem(name, topic);
    const question = all
      .find((each) => each.packId === packId && each.topicId === topicId)
      ?.questions.filter(isInterviewQuestion)
      .find(({ questionId }) => questionId === itemId);
    const parts = question
      ? [
          question.prompt.trim().replace(/^/gm, '> '),
          ...(question.core === undefined ? [] : [question.core.trim(), '> Tell me more.']),
          question.solution.trim(),
          `[Practice this question](question:${name})`,
        ]
      : [];
    lines.splice(start, end - start, '', parts.join('\n\n'), '');
  }
  return lines.join('\n');
}
