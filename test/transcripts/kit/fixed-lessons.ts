/**
 * The built-in course with lessons of fixed lengths, so that no expected plan changes when a lesson gains a paragraph.
 * test/course/plan/core-plan.test.ts checks the plans with the real lengths.
 */
import { coreIndex, corePack } from '../../course/pack/loaded.ts';
import LESSON_WORDS from './lesson-words.json' with { type: 'json' };

/** The length of a lesson that lesson-words.json doesn't list. */
const USUAL_WORDS = 1200;

function withFixedLessons(pack) {
  const fix = (topic) => (topic.lesson ? { ...topic, lessonWords: LESSON_WORDS[topic.topicId] ?? USUAL_WORDS } : topic);
  return { ...pack, modules: pack.modules.map((module) => ({ ...module, topics: module.topics.map(fix) })) };
}

export const fixedCorePack = async () => withFixedLessons(await corePack());

let fixedIndex: Promise<string> | undefined;

export const fixedCoreIndex = (): Promise<string> =>
  (fixedIndex ??= coreIndex().then((text) => {
    const index = JSON.parse(text);
    return JSON.stringify({ ...index, result: { ...index.result, pack: withFixedLessons(index.result.pack) } });
  }));
