// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { followUpsOf, isInterviewQuestion } from '#course/pack/interview-questions.ts';
import { loadPack } from '#course/pack/loading/load-pack.ts';
import { renderLesson } from '#course/pack/markdown/markdown.ts';
import type { CourseModule, DistributedSystemsTopic, Question } from '#course/pack/model.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { answeredInRound, resultsOf } from '#course/progress/assessment.ts';
import { checkOwn } from '#simulation/catalog/check-own.ts';
import { evaluateClaims } from '#simulation/scenario/outcomes.ts';
import { answering } from '../practice/topics.ts';
import { CORE, packOf } from './loaded.ts';
import { BUILT_IN } from './packs.ts';

describe('the built-in pack', () => {
  let topics: readonly DistributedSystemsTopic[] = [];
  let modules: readonly CourseModule[] = [];

  before(async () => {
    const result = await loadPack(nodeFiles(CORE), BUILT_IN, { checkOwn });
    assert.deepEqual(result.problems, []);
    ({ modules } = packOf(result));
    topics = modules.flatMap((module) => module.topics);
  });

  it('has complete topics', () => {
    const read = (file: string) =>
      JSON.parse(readFileSync(path.join(CORE, file), 'utf8')) as Partial<Record<string, unknown[]>>;
    const promised = (read('pack.json')['modules'] as readonly { readonly topics: readonly string[] }[])
      .flatMap((module) => module.topics)
      .map((id) => {
        const { examples = [], scenes = [], exercises = [] } = read(`topics/${id}/topic.json`);
        return [id, examples.length + scenes.length, exercises];
      });
    const found = topics.map((each) => [
      each.topicId,
      each.examples.length,
      each.exercises.map((one) => one.exerciseId),
    ]);
    assert.deepEqual(found, promised);
    for (const { topicId, questions } of topics) {
      // Whole designs take 45 minutes each, estimation is about numbers, and failure drills are about what is in a
      // chart or a log.
      const isInterview = [
        'estimation',
        'design-scenarios',
        'design-levels',
        'amazon-designs',
        'common-designs',
        'unfamiliar-questions',
        'failure-drills',
      ].includes(topicId);
      assert.ok(questions.length >= (isInterview ? 3 : 5), topicId);
      assert.ok(isInterview || new Set(questions.map(({ kind }) => kind)).size >= 4, topicId);
    }
  });

  it("has two assessments for each module, and those of Amazon's module are a course target", () => {
    const goals = modules.map(({ moduleId, assessment }) =>
      [moduleId, assessment?.questions.length, assessment?.goal].join(' ').trim(),
    );
    assert.deepEqual(goals, ['fundamentals 10', 'consensus 10', 'patterns 10', 'amazon 10 0.85', 'interview 10']);
    const difficulties = (questions: readonly Question[] = []): string[] =>
      questions.map(({ kind, difficulty }) => `${kind} ${difficulty}`).sort();
    for (const { assessment } of modules) {
      const all = [...(assessment?.questions ?? []), ...(assessment?.retest ?? [])];
      assert.ok(all.every(({ references, difficulty }) => references.length > 0 && difficulty !== 'beginner'));
      // Stored rounds depend on the first list, so later topics only add to the second.
      assert.deepEqual(difficulties(assessment?.retest?.slice(0, 10)), difficulties(assessment?.questions));
    }
  });

  it('keeps the results of assessments that were finished when each round had ten questions', () => {
    for (const { moduleId, assessment } of modules) {
      assert.ok(assessment?.retest, moduleId);
      const earlier = {
        ...assessment,
        questions: assessment.questions.slice(0, 10),
        retest: assessment.retest.slice(0, 10),
      };
      // The first versions stored only the answers, and not where a round ended.
      const first = answering(earlier, '++++------', 1);
      const both = earlier.retest.reduce(
        (progress, question, index) => answeredInRound(progress, earlier, question, index < 9, 100),
        first,
      );
      assert.deepEqual(resultsOf(first, assessment), [0.4], moduleId);
      assert.deepEqual(resultsOf(both, assessment), [0.4, 0.9], moduleId);
    }
  });

  it('begins each interview answer with a short answer, and has a sketch for those to learn first', () => {
    for (const { questionId, core, learnFirst, sketch } of topics.flatMap(({ questions }) =>
      questions.filter(isInterviewQuestion).filter(({ unfamiliar }) => !unfamiliar),
    )) {
      assert.ok(core, `${questionId} has no short answer.`);
      assert.ok(sketch || !learnFirst, `${questionId} has no sketch.`);
    }
  });

  it('has full lessons, with diagrams and links', () => {
    for (const { packId, topicId, lesson } of topics) {
      assert.ok(lesson, topicId);
      const source = readFileSync(path.join(CORE, lesson), 'utf8');
      // Scenarios are there to be run.
      const words = source.replace(/^```dsim$.*?^```$/gms, '').split(/\s+/).length;
      assert.ok(words >= 900, `${topicId} has ${words} words`);
      const folder = path.posix.dirname(lesson);
      const { diagrams, links } = renderLesson(source, { packId, topicId, folder, imageUrl: (image) => image });
      assert.ok(diagrams.length > 0 && links.some(({ link }) => link.kind === 'questions'), topicId);
    }
  });

  it('has exactly one true outcome in each question about what happens next', () => {
    const asked = topics.flatMap(({ questions }) => questions).filter(({ kind }) => kind === 'what-happens-next');
    assert.ok(asked.length > 0, 'The course has no such question.');
    for (const question of asked) {
      const held = evaluateClaims(
        question.scenario,
        question.outcomes.map(({ claim }) => claim),
      );
      assert.equal(held.filter(Boolean).length, 1, `${question.questionId}: ${held.join(', ')}`);
    }
  });

  it('never follows "This is wrong." with "Perhaps."', () => {
    for (const question of topics.flatMap(({ questions }) => questions))
      for (const { note } of 'options' in question ? question.options : [])
        assert.doesNotMatch(note, /^(Perhaps|Maybe|Possibly)\./, question.questionId);
  });

  it('has no Markdown in plain texts', () => {
    for (const { questions } of topics) {
      for (const question of questions) {
        const texts = [
          ...followUpsOf(question).flatMap((each) => [each.question, each.answer]),
          ...question.mistakes.flatMap(({ answer, why }) => [answer, why]),
          ...('options' in question ? question.options.map(({ note }) => note) : []),
          ...('rubric' in question ? question.rubric : []),
        ];
        for (const text of texts) assert.doesNotMatch(text, /[`*]|\]\(/, question.questionId);
      }
    }
  });
});
