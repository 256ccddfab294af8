// @tag slow
/** Design rounds in stages, as a candidate reads them, without a language model. */
import { inProject } from '#scripts/lib/project.ts';
import { linesOf } from '#harness/expected.ts';
import { coreDives, expertMove, toldReport } from '../course/interview/interviewee.ts';
import { challenges } from './kit/candidates.ts';
import { inEditor, type Editor } from './kit/editor.ts';
import { transcripts } from './kit/transcript.ts';

const DESIGN = `flowchart LR
  users[Users] --> cdn[CDN] --> api["Link service<br/>in both regions"]
  api -- "GET /{code}" --> cache[(Redis)]
  api --> db[("DynamoDB global table<br/>random code, conditional write")]
  %% flow
  %%   shorten:
  %%     PutItem link {code: uuid(), url: :url}
  %% end flow`;

const WORK = {
  requirements: {
    text: 'Create and redirect, with 100 reads for each write. Links never change, so copies are never stale.',
  },
  estimates: {
    text: '100M a month / 2.6M s = 40/s, so one database takes the writes.',
    numbers: ['40', '10k', '20', '200'],
  },
  design: {
    text: 'The CDN caches each redirect. A miss reaches the service in the same region, which reads its replica of the table. A new code is seven random characters, written only if absent.',
    design: DESIGN,
    notes: {
      api: 'POST /links {url} -> 201 {code}\nGET /{code} -> 302\nGET /links/{code}/clicks -> 200 {count}',
      'data-model': 'links(code PK, url, owner_id, created_at)',
    },
  },
  'wrap-up': {
    text: 'We accept rough click counts from the logs of the CDN. Creation is rate-limited by account against spam.',
  },
};
const QUESTIONS = [
  'How many new links do we get per day? And do they ever expire?',
  "What's the latency target for a redirect?",
  'Is this global or one region?',
  'Which programming language should I use?',
];
const CHANGES = [
  { text: 'The CDN takes most of it, and the table is partitioned by code.', numbers: ['100k', '6000'] },
  { text: 'The caches did, so each copy gets a TTL that ends with the link.', numbers: [] },
];

const plain = (html: string): string =>
  html
    .replaceAll(/<[^>]+>/g, '')
    .replaceAll('&quot;', '"')
    .replaceAll(/\s+/g, ' ')
    .trim();

/** Names products, finds no approach in the list, answers 1 if a number is asked for, and is honest about the rest. */
const bluff: typeof expertMove = ({ kind }) => {
  if (kind === 'number') return { kind, text: '1' };
  if (kind === 'points') return { kind: 'mark', points: [] };
  if (kind === 'open') return { kind: 'say', text: 'Kafka, Redis and microservices.' };
  return kind === 'draw' ? { kind: 'pass' } : { kind: 'pick', id: kind === 'compare' ? 'missed' : 'something else' };
};

async function* round(editor: Editor, format, changes = {}, moveAt = expertMove): AsyncIterable<string> {
  const state = () => editor.waitsUntil(() => true);
  const ask = async (method: string, params: unknown = null): Promise<string[]> =>
    (await linesOf(editor.asks(method, params))).filter((line) => line.includes('refused: '));
  await editor.install(inProject('exercises/core'));
  await linesOf(editor.choosesInterview('Design a URL shortener'));
  const dives = await coreDives('url-shortener');
  yield* await ask('begin', format);
  for (let { stages } = await state(); stages.stage; { stages } = await state()) {
    const { stage, feedback, opening } = stages;
    if ((await state()).challenge) {
      yield* challenges(editor, { says: { links: 'db' }, inDive: (step) => moveAt(step, dives) });
    } else if (feedback) {
      yield* feedback.observations.map(({ outcome, text }) => `  ${outcome}: ${text}`);
      yield `  model answer: ${plain(feedback.model).slice(0, 90)}…`;
      yield* await ask('goOn');
    } else if (stage === 'deep-dives') {
      const { questions, current } = await state();
      yield `interviewer: ${plain(questions[current].prompt)}`;
      yield `candidate: ${CHANGES[current - 1].text}`;
      yield* await ask('answer', { kind: 'text', ...CHANGES[current - 1] });
    } else {
      yield `## ${stage}`;
      yield* stages.outlook;
      if (stage === 'requirements') {
        yield `interviewer: ${opening}`;
        for (const question of QUESTIONS) yield* await ask('ask', { question });
        for (const { question, answer } of (await state()).stages.asked)
          yield* [`candidate: ${question}`, `interviewer: ${answer}`];
      }
      const work = { ...WORK[stage], ...changes[stage] };
      yield* work.text.split('\n').map((line) => `candidate: ${line}`);
      yield* await ask('endStage', { stage, ...work });
      // Every stage has to survive this.
      await linesOf(editor.reloads());
    }
  }
  const { report, stages } = await state();
  yield '## review';
  yield* toldReport(report);
  yield* stages.unasked.filter(({ isEssential }) => isEssential).map(({ question }) => `not given: ${question}`);
}

const SCRIPTS = {
  mock: (editor) => round(editor, { mode: 'mock', minutes: 45 }),
  bluffer: (editor) => round(editor, { mode: 'mock', minutes: 45 }, {}, bluff),
  guided: (editor) =>
    round(editor, { mode: 'guided', minutes: 35 }, { estimates: { numbers: ['4000', '', '20', ''] } }),
};

transcripts('./design-round', Object.keys(SCRIPTS), (name) => inEditor(SCRIPTS[name]));
