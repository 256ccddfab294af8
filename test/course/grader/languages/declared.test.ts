/**
 * What dsim.py, Dsim.java and dsim.go declare, and what the manual advises, has to work. A program in `declared/` uses
 * all of it, and the same cases judge each language.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { go, java, python } from '#course/grader/languages/language.ts';
import { gradeIn } from './round-trip.ts';

const CASES = {
  sleeps: `t.expect.equal([t.learner.call('nap'), t.now], [50, 50], 'It sleeps in virtual time.');`,
  store: `t.learner.call('write', t.learner.store);
    t.crash();
    t.expect.equal(t.learner.call('read', t.learner.store), [7, 2, true], 'Synced writes survive.');`,
  'played-store': `const cells = new Map();
    const store = {
      get: t.callback((key) => cells.get(key)),
      set: t.callback((key, value) => void cells.set(key, value)),
      delete: t.callback((key) => void cells.delete(key)),
      sync: t.callback(() => t.after(3)),
    };
    t.learner.call('write', store);
    t.expect.equal([t.now, t.learner.call('read', store)], [3, [7, 2, true]], 'It works like a real one.');`,
  quorum: `const read = t.callback((replica, key) => t.after(30 - 10 * replica, key + replica));
    t.expect.equal([t.learner.call('quorum', read), t.now], [['k2', 'k1'], 20], 'It waits for two of three.');`,
  failure: `t.expect.equal(t.learner.call('failure', t.callback(() => t.failAfter(1, 'down'))), 'down', 'It is a RemoteError.');`,
  context: `let seen;
    t.simulate({ nodes: 2, process: 'Node', until: 200, check: ({ inspect }) => void (seen = inspect(0)) });
    t.expect.equal([seen[0], seen[1], seen[2], seen[3], seen[4], seen.length], ['ask', 5, true, 3, 1, 5], 'It gets a vote.');`,
};

const LANGUAGES = [
  {
    language: python,
    file: 'python/dsim.py',
    declaration: /^\s*(?:(?:async )?def |class )(\w+)|^ {4}(\w+): /gm,
    cases: {
      threads: `const versions = t.callback(() => t.after(1, [{ value: 'v' }]));
        t.expect.equal(t.learner.call('inThreads', t.learner.store, versions), 'vv', 'Threads wait through the loop.');
        t.expect.equal(t.now, 2_004, 'They wait in virtual time.');`,
      hour: `let ended;
        t.learner.start('hour', t.callback(() => void (ended = t.now)));
        t.advance(4_000_000);
        t.expect.equal(ended, 3_600_000, 'It sleeps for an hour.');`,
      keywords: `const book = t.callback((account, { amount }) => t.after(1, account.length + amount));
        t.expect.equal(t.learner.call('book', { book }, { amount: 5 }), 7, 'A declared method takes keywords.');`,
    },
    advice: [
      'await asyncio.sleep(3600)',
      'asyncio.create_task()',
      'asyncio.run_coroutine_threadsafe()',
      'asyncio.to_thread()',
      'ThreadPoolExecutor',
      'time.sleep()',
      'payment: Payment',
      'Callable[[str], Awaitable[list[Version]]]',
      'store.get(key, dict[Window, int])',
      'on_message(self, sender: int, message: RequestVote | Vote)',
    ],
  },
  {
    language: java,
    file: 'java/Dsim.java',
    // The public members of the class, and the methods of its interfaces before the driver's.
    declaration:
      /^ {2}public [^({]*?(\w+)(?:<T>)?(?:\(| \{| extends)|^ {4}(?!return|driver)[\w<][^(=]* (\w+)\(.*;$(?=[^]*interface Driver)/gm,
    cases: {
      json: `t.expect.equal(t.learner.call('convert', '{"name":"a","size":1}'), '[size]{"name":"a","size":1}', 'No field is lost.');`,
    },
    advice: [
      'store.sync()',
      'Dsim.sleep(50)',
      'getMap(key, String.class, Long.class)',
      'Dsim.toJson()',
      'Dsim.fromJson()',
      'Dsim.async(() -> read.apply(1, key))',
      'Dsim.await(() -> answers.size() >= 2)',
      'sealed interface Message permits RequestVote, Vote',
      'onMessage(int from, Message message)',
    ],
  },
  {
    language: go,
    file: 'go/dsim.go',
    declaration: /^(?:func (?:\(.*?\) )?|type )([A-Z]\w*)|^\t([A-Z]\w*) /gm,
    cases: { omits: `t.expect.equal(t.learner.call('decline'), { status: 402 }, 'An empty field is left out.');` },
    advice: [
      'store.Sync()',
      'Sleep(50)',
      'Await(func() bool { return answers >= 2 })',
      'func(key string) (string, error)',
      'json:"charge,omitempty"',
      'OnMessage(from int, message any)',
    ],
  },
];

const read = (file) => readFileSync(inProject(file), 'utf8');

for (const { language, file, declaration, cases, advice } of LANGUAGES)
  describe(`what is declared for ${language.title}`, () => {
    const grade = gradeIn(language);
    const program = read(`test/course/grader/languages/declared/${language.entry}`);

    it('is all used by the program', () => {
      const found = read(`src/course/grader/languages/${file}`).matchAll(declaration);
      const names = [...found].map(([, first, second]) => first ?? second);
      assert.ok(names.length > 15, `${file} is misread: ${names.join(', ')}`);
      assert.deepEqual(
        names.filter((name) => !new RegExp(`\\b${name}\\b`).test(program)),
        [],
      );
    });

    it("is used as in the manual's own code", () => {
      const manual = read('docs/reference/language-details.md');
      for (const code of advice) {
        assert.ok(manual.includes(`\`${code}\``), `The manual no longer has ${code}. Test what it says now.`);
        assert.ok(program.includes(code.replace(/\(\)$/, '(')), `The program doesn't use ${code}.`);
      }
    });

    it('works', async () => {
      const all = Object.entries({ ...CASES, ...cases });
      const results = await grade(program, all.map(([id, body]) => `'${id}': (t) => { ${body} },`).join('\n'));
      assert.deepEqual(results, Object.fromEntries(all.map(([id]) => [id, 'passed'])));
    });
  });
