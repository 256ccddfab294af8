// @tag slow
import assert from 'node:assert/strict';
import type { Question } from '#course/pack/model.ts';
import { corePack } from '../pack/loaded.ts';

interface SingleChoice {
  readonly name: string;
  readonly options: readonly string[];
  readonly right: number;
}

describe('the single-choice questions of the built-in pack', () => {
  let all: readonly { readonly topicId: string; readonly question: Question }[] = [];
  let questions: readonly SingleChoice[] = [];

  before(async () => {
    all = (await corePack()).modules
      .flatMap(({ topics, assessment }) => [
        ...topics,
        ...(assessment ? [assessment, { ...assessment, questions: assessment.retest ?? [] }] : []),
      ])
      .flatMap(({ topicId, questions: each }) => each.map((question) => ({ topicId, question })));
    questions = all.flatMap(({ topicId, question }) => {
      if (question.kind !== 'choice' || question.options.filter(({ right }) => right).length !== 1) return [];
      const options = question.options.map(({ text }) => text);
      return [
        { name: `${topicId}/${question.questionId}`, options, right: question.options.findIndex(({ right }) => right) },
      ];
    });
    assert.ok(questions.length > 0);
  });

  /** Fails if the right option has a trait of one option in each question more often than a random option would. */
  function assertByChance(
    trait: string,
    candidates: readonly SingleChoice[],
    hasTrait: (question: SingleChoice) => boolean,
  ): void {
    const chances = candidates.map(({ options }) => 1 / options.length);
    const expected = chances.reduce((sum, chance) => sum + chance, 0);
    const deviation = Math.sqrt(chances.reduce((sum, chance) => sum + chance * (1 - chance), 0));
    const found = candidates.filter(hasTrait).map(({ name }) => name);
    assert.ok(
      found.length <= expected + 2 * deviation,
      `The right option is ${trait} in ${found.length} of ${candidates.length} questions; chance gives about ${Math.round(expected)}. Change some of these:\n${found.join('\n')}`,
    );
  }

  /** There are few assessments, so problems in them could get lost among all others. */
  const groups = () => [questions, questions.filter(({ name }) => name.startsWith('assessments/'))];

  it("don't give the right option away by its length", () => {
    const othersThan = ({ options, right }: SingleChoice) =>
      options.filter((_, index) => index !== right).map(({ length }) => length);
    const lengthOf = ({ options, right }: SingleChoice) => options[right]?.length ?? 0;
    for (const group of groups()) {
      assertByChance('the longest', group, (question) => lengthOf(question) > Math.max(...othersThan(question)));
      assertByChance('the shortest', group, (question) => lengthOf(question) < Math.min(...othersThan(question)));
    }
  });

  it("don't give the right option away by its position", () => {
    for (const group of groups()) {
      const positions = Math.max(...group.map(({ options }) => options.length));
      for (let position = 0; position < positions; position++) {
        const candidates = group.filter(({ options }) => position < options.length);
        assertByChance(`number ${position + 1}`, candidates, ({ right }) => right === position);
      }
    }
  });

  it('have no option that only repeats a part of another', () => {
    const words = (text: string) => ` ${text.toLowerCase().replace(/[.,:](?=\s|$)/g, '')} `;
    for (const { name, options } of questions) {
      for (const [index, option] of options.entries()) {
        const whole = options.find((other, otherIndex) => otherIndex !== index && words(other).includes(words(option)));
        assert.equal(whole, undefined, `${name}: "${option}" is a piece of "${whole}"`);
      }
    }
  });

  it('are asked once, in assessments and elsewhere', () => {
    // Questions are compared by the four-word sequences that they share. Numbers differ between versions of a question.
    const runs = all.map(({ topicId, question }) => {
      const { questionId, prompt, solution } = question;
      const options = question.kind === 'choice' ? question.options.map(({ text }) => text) : [];
      const text = [prompt, ...options, ...(question.kind === 'order' ? question.items : []), solution].join(' ');
      const words = text.toLowerCase().match(/[a-z]+/g) ?? [];
      const ofFour = words.slice(3).map((_, start) => words.slice(start, start + 4).join(' '));
      return { name: `${topicId}/${questionId}`, runs: new Set(ofFour) };
    });
    const alike = runs.flatMap((one, index) =>
      runs.slice(index + 1).flatMap((other) => {
        const shared = one.runs.intersection(other.runs).size;
        return shared > 0.1 * Math.min(one.runs.size, other.runs.size) ? [`${one.name} and ${other.name}`] : [];
      }),
    );
    assert.deepEqual(alike, []);
  });
});
