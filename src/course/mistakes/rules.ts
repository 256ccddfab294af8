/** What to remember from a mistake. It's always a text that was written for that very question, challenge or test. */
import { isInterviewQuestion } from '../pack/interview-questions.ts';
import { parseMarkdownSections } from '../pack/markdown.ts';
import type { DistributedSystemsTopic, DistributedSimulation } from '../pack/model.ts';
import type { Mistake } from './mistake.ts';

export interface Sources {
  /** Why each puzzle can be won, and what prevents that. */
  readonly explanations: ReadonlyMap<DistributedSimulation, string>;
  /** The Markdown of the lessons that teach the mistakes' topics. */
  readonly lessons: ReadonlyMap<DistributedSystemsTopic, string>;
}

export interface Rule {
  readonly subject: string;
  readonly text: string;
}

/**
 * Finds the rule to remember from a mistake. Returns undefined if the pack has none, for a skipped stage, and for a
 * question that wasn't asked.
 */
export function ruleFor(mistake: Mistake, { explanations }: Sources): Rule | undefined {
  const rule = (subject: string | undefined, text: string | undefined) =>
    subject && text ? { subject, text } : undefined;
  switch (mistake.kind) {
    case 'challenge':
      return rule(mistake.subject, mistake.fix);
    case 'estimate':
      return rule('Estimates', `${mistake.ask.replace(/(?<![.?:])$/, ':')} ${mistake.because}`);
    case 'question': {
      const { topic, question } = mistake.practice;
      const paragraphs = proseIn(question.solution);
      // The whole answer to an interview question is among the answers to rehearse.
      return rule(topic.title, isInterviewQuestion(question) ? paragraphs[0] : paragraphs.join(' '));
    }
    case 'puzzle':
      return rule(mistake.topic.title, explanations.get(mistake.scene));
    case 'exercise':
      return rule(
        mistake.exercise.title,
        proseIn(mistake.failed.hints?.at(-1) ?? mistake.failed.description).join(' '),
      );
    case 'drill':
      return rule(mistake.drill.problem, mistake.drill.fix);
    case 'stage':
    case 'unasked':
      return undefined;
  }
}

/** The paragraphs and list items of a lesson's section, as plain text. @param heading in lower case */
export function linesUnder(heading: string, markdown: string): string[] {
  const section = parseMarkdownSections(markdown).find((each) => each.heading.trim().toLowerCase() === heading);
  return section?.text.split('\n').filter(Boolean) ?? [];
}

/** The paragraphs of a text. A table's cells would make no sense in a row. */
export function proseIn(markdown: string): string[] {
  return parseMarkdownSections(markdown.replaceAll(/^\s*\|.*$/gmu, '')).flatMap(({ text }) =>
    text.split('\n').filter(Boolean),
  );
}
