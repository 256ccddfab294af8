/** A student's run of the visible cases has to say what the instructor's run says. */
import assert from 'node:assert/strict';
import { decode } from '#shared/util/decode.ts';
import { inProject } from '#scripts/lib/project.ts';
import { buildStudentsEdition } from '#authoring/publish/students-edition.ts';
import { python } from '#course/grader/languages/language.ts';
import { renderLesson } from '#course/pack/markdown/markdown.ts';
import { findExercise } from '#hosts/cli/grade/exercise.ts';
import { needs } from '../../course/grader/languages/needs.ts';
import { file, PATIENT, sourceGrader, timeless } from '../../course/grader/support.ts';
import { Disk } from '../../transcripts/kit/disk.ts';
import { asPack, assemblePack, COUNTER } from './every-feature.ts';

const RIGHT = `export class Counter {
  constructor(store) { this.store = store; }
  async add(amount) {
    const sum = (this.store.get('sum') ?? 0) + amount;
    this.store.set('sum', sum);
    await this.store.sync();
    return sum;
  }
  report() { return { sum: this.store.get('sum') ?? 0 }; }
}
export class Announcer {
  constructor(node) { this.node = node; }
  onStart() { if (this.node.id === 0) this.node.send(1, 'hello'); }
  onMessage() { this.state = 'heard'; }
  inspect() { return this.state; }
}`;

const IN_PYTHON = `class Counter:
    def __init__(self, store): pass
    def add(self, amount): return amount
    def report(self): pass
`;

const changed = (from: string, to: string) => ({ sources: [file('counter.ts', RIGHT.replace(from, to))] });

/** Each solution, with the beginning of its first failure. */
const SOLUTIONS = {
  'is right': [changed('', ''), undefined],
  'returns nothing': [changed('report() { return', 'report() { void'), 'report() has to return an object with sum'],
  'never syncs': [changed('await this.store.sync();', ''), 'The sum survives.'],
  'loses an update': [changed("this.store.set('sum', sum);", 'await this.store.sync(); $&'), 'Every add()'],
  'sends nothing': [changed("this.node.send(1, 'hello')", "console.log('hello')"), 'Node 1 hears'],
  throws: [changed('return sum;', 'return sum.value.value;'), 'TypeError'],
  'lacks its export': [changed('export class Counter', 'class Counter'), 'counter.ts has to export Counter'],
  'returns None': [{ language: python, sources: [file('solution.py', IN_PYTHON)] }, 'report() has to return'],
};

describe("the instructor's and the students' edition", () => {
  const grader = sourceGrader({ reuse: true });
  const disk = new Disk();
  const editions = {};
  before(needs(python));
  before(async () => {
    editions.instructor = await assemblePack();
    editions.students = (await buildStudentsEdition(asPack(editions.instructor))).files;
    for (const [name, files] of Object.entries(editions)) disk.write(Object.fromEntries(files), name);
  });
  after(() => {
    grader.dispose();
    disk.remove();
  });
  const exerciseOf = (edition: string) => findExercise(disk.at(edition, COUNTER), inProject('exercises/core'));

  /** The verdict of the visible cases, with their accounts, and all events that lead to it. */
  async function grade(edition: string, code: object) {
    const { request } = await exerciseOf(edition);
    const { cases } = (await exerciseOf('students')).request;
    const limits = { ...request.limits, seconds: PATIENT };
    const events = [];
    const verdict = await grader.grade(
      { ...request, ...code, cases, limits },
      { onEvent: (event) => event.kind === 'output' && events.push(event) },
    );
    return timeless({ ...verdict, events });
  }

  for (const [what, [code, failure]] of Object.entries(SOLUTIONS))
    it(`say the same about a solution that ${what}`, async () => {
      const expected = await grade('instructor', code);
      const message = expected.cases.find(({ state }) => state !== 'passed')?.message;
      assert.equal(message?.slice(0, failure?.length), failure);
      assert.deepEqual(await grade('students', code), expected);
    });

  it('have the same starters', async () => {
    const startersOf = async (edition: string) => {
      const { starter, inLanguages } = await exerciseOf(edition);
      return [starter, ...[...inLanguages.values()].map((given) => given.starter)];
    };
    assert.deepEqual(await startersOf('students'), await startersOf('instructor'));
  });

  it('show the same instructions, with their pictures', () => {
    const shownBy = (files, name: string): string => {
      const imageUrl = (path: string): string => (files.has(path) ? decode(files.get(path)) : `no ${path}`);
      const text = decode(files.get(`${COUNTER}/${name}`)).split('\n## More tests')[0];
      return renderLesson(text, { packId: '', topicId: '', folder: COUNTER, imageUrl }).html;
    };
    for (const name of ['README.md', 'steps/2.md', 'languages/go/README.md']) {
      assert.match(shownBy(editions.instructor, name), /<img src="&lt;svg/);
      assert.equal(shownBy(editions.students, name), shownBy(editions.instructor, name));
    }
  });
});
