// @tag slow
import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { packagedFiles } from '#scripts/build/shipped.ts';
import { PACK_MEMBERS_PAGE, packMembersPage } from '#scripts/lib/pack-members.ts';
import { inProject, root } from '#scripts/lib/project.ts';
import { loadPack } from '#course/pack/loading/load-pack.ts';
import { AUTHORS_GUIDE, pageFor, pagePath } from '#hosts/vscode/course/documentation.ts';
import { gradeInProcess } from '../grader/in-process.ts';
import { request, sourceGrader } from '../grader/support.ts';
import { BUILT_IN, memoryFiles } from './packs.ts';

const page = (file: string): string => readFileSync(inProject(file), 'utf8');

describe('the documentation of the pack format', () => {
  it('lists the members that the schemas have (else: npm run generate)', () =>
    assert.equal(page(PACK_MEMBERS_PAGE), packMembersPage()));

  it('has an example that loads', async () => {
    const section = (name: string, file = 'pack-format.md') => {
      const text = page(pagePath(file)).split(`## ${name}\n`)[1] ?? '';
      return /```(?:json|yaml)\n(.*?)```/s.exec(text)?.[1] ?? '';
    };
    const members = [section('Scenes', 'lessons.md'), section('Symptoms', 'lessons.md')];
    const topic = { ...JSON.parse(section('topic.json')), ...JSON.parse(`{ ${members.join()} }`) };
    const designQuestions = section('Design questions', 'interview-format.md').replace('questions:\n', '');
    const exercise = 'topics/backlog/exercises/bounded-queue';
    const files = {
      'pack.json': section('pack.json'),
      'glossary.yaml': section('glossary.yaml', 'lessons.md'),
      'simulators.yaml': section('simulators.yaml', 'simulators.md'),
      'simulators/backlog/one-consumer.dsim': '',
      'topics/backlog/topic.json': JSON.stringify(topic),
      'topics/backlog/interview-questions.yaml': section('interview-questions.yaml', 'interview-format.md'),
      'topics/backlog/questions.yaml': section('questions.yaml', 'quizzes.md') + designQuestions,
      'deep-dives/backlogs.yaml': section('deep-dives/', 'interview-format.md'),
      'assessments/basics.yaml': section('assessments/', 'quizzes.md'),
      'topics/backlog/scenarios/lost-vote.dsim': '',
      [`${exercise}/exercise.json`]: section('exercise.json'),
      [`${exercise}/debrief.yaml`]: section('debrief.yaml'),
      [`${exercise}/README.md`]: 'Build it.',
      [`${exercise}/starter/queue.ts`]: '',
      [`${exercise}/solution/queue.ts`]: '',
      [`${exercise}/tests/index.ts`]: '',
      [`${exercise}/mutants/grows/queue.ts`]: '',
    };
    const result = await loadPack(memoryFiles(files), BUILT_IN, {});
    assert.deepEqual(result.problems, []);
  });
});

describe('the documentation of exercises’ tests', () => {
  const examples = [...page('docs/teaching/exercise-tests.md').matchAll(/^```ts\n(.*?)^```$/gms)].map(
    ([, text = '']) => text,
  );
  const [first = ''] = examples;
  const nodes = examples.find((text) => text.includes("'everybody-hears'")) ?? '';

  it('begins with the tests of a new exercise', () => {
    assert.equal(first, page('samples/pack/topics/my-topic/exercises/durable-counter/tests/index.ts'));
  });

  it('has an example of t.histories that passes the new exercise’s solution and fails its mutant', async () => {
    const example = examples.find((text) => text.includes('t.histories'));
    const grader = sourceGrader();
    const grade = async (folder: string) => {
      const verdict = await grader.grade({
        exerciseId: 'counter',
        entry: 'index.ts',
        exports: ['Counter'],
        limits: { seconds: 100, memory: 128 },
        cases: ['keeps-confirmed-adds'],
        sources: [
          {
            path: 'index.ts',
            text: page(`samples/pack/topics/my-topic/exercises/durable-counter/${folder}/counter.ts`),
          },
        ],
        tests: [
          { path: 'tests/index.ts', text: `import { cases } from 'dsim/grading'; export default cases({${example}});` },
        ],
      });
      return verdict.cases.map(({ state, message }) => `${state} ${message ?? ''}`).join();
    };
    try {
      assert.match(await grade('solution'), /^passed/);
      assert.match(await grade('mutants/never-syncs'), /^failed.*is part of the sum/s);
    } finally {
      grader.dispose();
    }
  });

  it('has an example of evidence that marks the lost write of the new exercise’s mutant', async () => {
    const example = examples.find((text) => text.includes('evidence:'));
    const grade = async (folder: string) => {
      const code = page(`samples/pack/topics/my-topic/exercises/durable-counter/${folder}/counter.ts`);
      return (await gradeInProcess(request(code, example, { cases: ['saves-before-it-returns'] }))).cases[0];
    };
    assert.equal((await grade('solution')).state, 'passed');
    const { events } = (await grade('mutants/never-syncs')).account;
    assert.deepEqual(
      events.flatMap(({ finding }) => finding?.remark ?? []),
      ['never reached the disk', 'confirmed the add'],
    );
  });

  it('has an example with several nodes that accepts right solutions and rejects wrong ones', async () => {
    const learner = (resends: boolean) => `
      import type { Context, NodeId } from 'dsim';
      export class Gossip {
        private news: string | undefined;
        private readonly context: Context<string>;
        constructor(context: Context<string>) { this.context = context; this.news = context.store.get('news'); }
        onStart() { this.context.setTimer(50, 'tell'); }
        onRestart() { this.context.setTimer(50, 'tell'); }
        onCommand(news: string) { return this.learn(news); }
        onMessage(_from: NodeId, news: string) { return this.learn(news); }
        onTimer() { ${resends ? "this.tell(); this.context.setTimer(50, 'tell');" : ''} }
        inspect() { return this.news; }
        private tell() { for (const peer of this.context.peers) if (this.news !== undefined) this.context.send(peer, this.news); }
        private async learn(news: string) {
          if (this.news === news) return;
          this.news = news; this.context.store.set('news', news); await this.context.store.sync(); this.tell();
        }
      }`;
    const grader = sourceGrader();
    const grade = async (resends: boolean) => {
      const verdict = await grader.grade({
        exerciseId: 'gossip',
        entry: 'index.ts',
        exports: ['Gossip'],
        limits: { seconds: 100, memory: 128 },
        cases: ['everybody-hears'],
        sources: [{ path: 'index.ts', text: learner(resends) }],
        tests: [{ path: 'tests/index.ts', text: nodes }],
      });
      return verdict.cases.map(({ state, message }) => `${state} ${message ?? ''}`);
    };
    try {
      assert.match((await grade(true)).join(), /^passed/);
      assert.match((await grade(false)).join(), /^failed.*never heard the news/s);
    } finally {
      grader.dispose();
    }
  });
});

describe('the documentation', () => {
  const pages = globSync('{*.md,docs/**/*.md,{src,webviews}/**/README.md}', { cwd: root }).map((file) =>
    file.replaceAll('\\', '/'),
  );

  const shipped = packagedFiles();

  it('has working links and pictures, and pages that ship only link to files that ship', () => {
    // npm adds the README to its package.
    const shippedPages = ['README.md', ...shipped.filter((file) => pages.includes(file))];
    assert.ok(shippedPages.length >= 6);
    for (const file of pages) {
      const prose = page(file)
        .replace(/^(`{3,})\w*\n.*?^\1$/gms, '')
        .replace(/`[^`\n]*`/g, '');
      for (const [, target = ''] of prose.matchAll(/(?:\]\(|<img src=")([^)"\s]+)[)"]/g)) {
        if (/^https?:/.test(target)) continue;
        const [to = '', heading] = target.split('#');
        const goal = to === '' ? file : path.posix.join(path.posix.dirname(file), to);
        assert.ok(
          shippedPages.includes(file) ? [file, ...shipped].includes(goal) : existsSync(inProject(goal)),
          `${file} links to ${target}, which is not there.`,
        );
        if (heading !== undefined)
          assert.ok(
            headingsOf(page(goal)).includes(heading),
            `${file} links to ${target}, and there is no such heading.`,
          );
      }
    }
  });

  it('lists every page in its index', () => {
    const index =
      page('docs/README.md') +
      page('docs/reference/dsim-reference.md').replaceAll('(simulations/', '(reference/simulations/');
    const inFolders = pages.filter((file) => /^docs\/.+\//.test(file));
    assert.deepEqual(
      inFolders.filter((file) => !index.includes(`(${file.slice('docs/'.length)})`)),
      [],
    );
  });

  it('opens each page that released versions shipped, by its file name', () => {
    const names = `authors behavioral class command-line designs designs-reference dsim dsim-language dsim-reference
      exercise-tests flows histories interviews languages maelstrom pack-format pages published-numbers safety services
      simulations your-system`;
    for (const name of names.split(/\s+/)) assert.ok(shipped.includes(pagePath(`${name}.md`)), name);
  });

  it('has a page for each file of a pack that can have a mistake', () => {
    for (const file of [
      'pack.json',
      'glossary.yaml',
      'simulators.yaml',
      'assessments/basics.yaml',
      'deep-dives/backlogs.yaml',
      'simulations/rumor/simulation.json',
      ...[
        'topic.json',
        'lesson.md',
        'questions.yaml',
        'interview-questions.yaml',
        'designs/desk/solution.md',
        'scenarios/lost.dsim',
        'exercises/queue/exercise.json',
        'exercises/queue/tests/index.ts',
        'exercises/queue/mutants/grows.patch',
      ].map((name) => `topics/backlog/${name}`),
    ]) {
      const [name = '', heading] = pageFor(file).split('#');
      assert.notEqual(name, AUTHORS_GUIDE, file);
      assert.ok(heading === undefined || headingsOf(page(pagePath(name))).includes(heading), file);
    }
  });
});

/** Returns the anchors of a text's headings, as Markdown previews name them. */
function headingsOf(text: string): readonly string[] {
  return [...text.matchAll(/^#+ (.*)$/gm)].map(([, title = '']) =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, '')
      .trim()
      .replace(/\s/g, '-'),
  );
}
