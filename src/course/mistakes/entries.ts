/** What the page "Before the Interview" says about a learner's mistakes, stories and lessons, in plain text. */
import { groupBy } from '../../shared/util/group-by.ts';
import { isComplete, starOf, titleOf, type Principle } from '../experience/stories.ts';
import type { Story } from '../experience/work.ts';
import { drillTitle, isDrill } from '../pack/drills.ts';
import { sectionsOf } from '../pack/markdown.ts';
import type { Question, SimulationScene } from '../pack/model.ts';
import type { Mistake } from './mistake.ts';

const INTERVIEW_ANSWER = 'how to say it in an interview';

export interface Entry {
  readonly title: string;
  /** Where it comes from. */
  readonly source?: string;
  readonly text?: string;
  readonly fix?: string | undefined;
}

export interface Section {
  readonly title: string;
  /** How many of its entries are printed for one of an ordinary section, if they don't all fit. */
  readonly weight: number;
  /** The most important first. */
  readonly entries: readonly Entry[];
}

export interface Material {
  /** The latest first. */
  readonly mistakes: readonly Mistake[];
  /** Why each puzzle can be won, and what prevents that. */
  readonly explanations: ReadonlyMap<SimulationScene, string>;
  readonly stories: readonly Story[];
  readonly principles: readonly Principle[];
  readonly lessons: readonly { readonly title: string; readonly markdown: string }[];
}

const SECTIONS = {
  challenge: 'Mistakes in your mocks',
  estimate: 'Numbers that you missed',
  // A question that we misread isn't one that they forgot, so the title doesn't say so.
  unasked: 'Questions to remember to ask',
  course: 'Mistakes in the course',
} as const;

/** Those that have entries. */
export function sectionsFor({ mistakes, explanations, stories, principles, lessons }: Material): Section[] {
  const times = (mistake: Mistake): number => (mistake.kind === 'unasked' ? mistake.times : 0);
  const grouped = groupBy(
    mistakes.toSorted((one, other) => times(other) - times(one)),
    sectionOf,
  );
  return [
    ...Object.values(SECTIONS).map((title) => ({
      title,
      weight: title === SECTIONS.challenge ? 3 : 1,
      entries: (grouped.get(title) ?? []).map((mistake) => entryOf(mistake, explanations)),
    })),
    {
      title: 'Your stories',
      weight: 1.5,
      entries: stories.filter(isComplete).map((story) => entryOfStory(story, principles)),
    },
    { title: 'How to say it', weight: 0.1, entries: lessons.flatMap(entryOfLesson) },
  ].filter(({ entries }) => entries.length > 0);
}

function sectionOf({ kind, practice }: Mistake): string {
  if (kind === 'question' && practice.question.kind === 'number') return SECTIONS.estimate;
  return kind === 'challenge' || kind === 'estimate' || kind === 'unasked' ? SECTIONS[kind] : SECTIONS.course;
}

function entryOf(mistake: Mistake, explanations: Material['explanations']): Entry {
  switch (mistake.kind) {
    case 'challenge':
      return { title: mistake.title, source: mistake.mock, text: mistake.wrong.join(' '), fix: mistake.fix };
    case 'estimate':
      return { title: mistake.ask, source: mistake.mock, text: `You said ${mistake.given}.`, fix: mistake.because };
    case 'unasked': {
      const { question, times, mock } = mistake;
      return { title: question, source: times > 1 ? `You didn't find this out in ${times} mocks` : mock };
    }
    case 'question': {
      const { topic, question } = mistake.practice;
      const title = isDrill(question) ? drillTitle(question) : topic.title;
      return { title, text: paragraphsIn(question.prompt).join(' '), fix: answerTo(question) };
    }
    case 'puzzle':
      return { title: mistake.scene.title, source: mistake.topic.title, fix: explanations.get(mistake.scene) };
    case 'exercise': {
      const { exercise, failed } = mistake;
      const fix = paragraphsIn(failed.hints?.at(-1) ?? failed.description).join(' ');
      return { title: exercise.title, text: `Your code fails “${failed.title}”.`, fix };
    }
  }
}

/** The right answer where it's short, and otherwise the beginning of the solution. */
function answerTo(question: Question): string {
  const [beginning = ''] = paragraphsIn(question.solution);
  if (question.kind === 'number')
    return `${`${question.answer.toLocaleString('en')} ${question.unit}`.trim()}. ${beginning}`;
  if (question.kind !== 'choice') return beginning;
  return question.options.flatMap(({ text, right }) => (right ? paragraphsIn(text) : [])).join(' • ');
}

function entryOfStory(story: Story, principles: readonly Principle[]): Entry {
  const shown = principles.filter(({ id }) => story.principles.includes(id)).map(({ title }) => title);
  return { title: titleOf(story), source: shown.join(', '), text: starOf(story).result };
}

function entryOfLesson({ title, markdown }: Material['lessons'][number]): Entry | [] {
  const section = sectionsOf(markdown).find(({ heading }) => heading.trim().toLowerCase() === INTERVIEW_ANSWER);
  return section ? { title, text: section.text.trim() } : [];
}

function paragraphsIn(markdown: string): string[] {
  return sectionsOf(markdown).flatMap(({ text }) => text.split('\n').filter(Boolean));
}
