import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mock } from 'node:test';
import { inspect } from 'node:util';
import { ask } from '#hosts/vscode/language-model/ask.ts';
import { connectedModel } from '#hosts/vscode/language-model/connected-model.ts';
import { recipientOf, type Service } from '#hosts/vscode/language-model/connections.ts';
import type { ChatPrompt } from '#hosts/vscode/language-model/model.ts';
import { ServiceClient } from '#hosts/vscode/language-model/services/client.ts';
import { createFake } from '../../fake.ts';
import { event, failWith, KEY, SERVICES, startStandIn, USAGE, type StandIn } from './stand-in.ts';

const { vscode } = createFake();
const { signal } = new AbortController();

const TURN: ChatPrompt = [
  { role: 'system', text: 'The guide.' },
  { role: 'assistant', text: 'Where do you start?' },
  { role: 'user', text: 'With the load.' },
  { role: 'user', text: '(12 minutes are left.)' },
];

const started: StandIn[] = [];
async function start(service: Service): Promise<StandIn> {
  started.push(await startStandIn(service));
  return started.at(-1);
}

async function askOf({ account }: Pick<StandIn, 'account'>, request = {}, model = {}): Promise<string> {
  const large = connectedModel(vscode, account, { id: 'large', name: 'Large', ...model });
  return (await ask(vscode, large, { prompts: [TURN], signal, ...request })).text;
}

/** The message of the failure, with "X" for the service. Nothing in the error may have the key. */
async function problemOf(standIn: Pick<StandIn, 'account'>, request = {}, model = {}): Promise<string> {
  const error = await askOf(standIn, request, model).then(
    (text) => assert.fail(`It answered "${text}".`),
    (thrown: Error) => thrown,
  );
  assert.ok(!inspect(error, { depth: null, showHidden: true }).includes(KEY), 'The error contains the key.');
  return error.message.replaceAll(recipientOf(standIn.account), 'X');
}

const WRONG_KEY = 'X rejected the API key. Check that it is complete and still valid, and enter it again.';
const NO_BALANCE = 'Your balance at X is used up. Add credit there, and try again.';
const RATE_LIMIT = 'You have reached a rate limit of X. Try again in a minute.';
const OVERLOADED = 'X is overloaded or down. Try again, or use another model.';
const LOST = 'The connection to X failed. Check that its server is running, and try again.';
const AT_LIMIT = 'X cut the reply off at the output limit. Try again, or use another model.';
const TOO_SMALL = /^The context of "Large" is too small for the instructions and your text\. .* 32,768 tokens/u;

const openAi = (status: number, code: string, message: string) =>
  failWith(status, { error: { message, type: code, code } });
const anthropic = (status: number, type: string, message: string) =>
  failWith(status, { type: 'error', error: { type, message } });
const google = (code: number, status: string, message: string) => failWith(code, { error: { code, message, status } });
const numbered = (code: number, message: string) => failWith(code, { error: { code, message } });

/** Each service's errors, in its own format. */
const ERRORS: Record<Service, [ReturnType<typeof failWith>, string | RegExp][]> = {
  openai: [
    [openAi(429, 'insufficient_quota', 'You exceeded your current quota, please check your plan.'), NO_BALANCE],
    [openAi(429, 'rate_limit_exceeded', 'Rate limit reached for requests.'), RATE_LIMIT],
    [openAi(400, 'context_length_exceeded', 'Your input exceeds the window of this model.'), TOO_SMALL],
    [openAi(503, 'server_error', 'Slow down.'), OVERLOADED],
    [openAi(403, 'model_not_found', 'No access.'), 'X refused access: "No access." Check what your key may use.'],
  ],
  anthropic: [
    [anthropic(400, 'invalid_request_error', 'Your credit balance is too low to access the API.'), NO_BALANCE],
    [anthropic(402, 'billing_error', 'There is an issue with your billing.'), NO_BALANCE],
    [anthropic(429, 'rate_limit_error', 'Too many tokens per minute.'), RATE_LIMIT],
    [anthropic(400, 'invalid_request_error', 'prompt is too long: 210000 tokens > 200000 maximum'), TOO_SMALL],
    [anthropic(529, 'overloaded_error', 'Overloaded'), OVERLOADED],
  ],
  google: [
    [google(429, 'RESOURCE_EXHAUSTED', 'You exceeded your current quota, please check your plan.'), RATE_LIMIT],
    [google(429, 'RESOURCE_EXHAUSTED', 'Your prepayment credits are depleted.'), NO_BALANCE],
    [google(400, 'INVALID_ARGUMENT', 'The input token count exceeds the maximum number of tokens allowed.'), TOO_SMALL],
    [google(503, 'UNAVAILABLE', 'Please try again later.'), OVERLOADED],
  ],
  openrouter: [
    [numbered(402, 'Insufficient credits.'), NO_BALANCE],
    [numbered(429, 'Too many requests.'), RATE_LIMIT],
    [numbered(400, "This endpoint's maximum context length is 4096 tokens."), TOO_SMALL],
    [numbered(502, 'Provider returned error'), OVERLOADED],
  ],
  compatible: [
    [failWith(429, {}, { 'retry-after': '20' }), 'You have reached a rate limit of X. Try again in 20 seconds.'],
    [numbered(402, 'Insufficient Balance'), NO_BALANCE],
    [openAi(400, 'exceed_context_size_error', 'the request exceeds the available size'), TOO_SMALL],
    [numbered(500, `No route for ${KEY}.`), 'X reported an error: "No route for …." Try again, or use another model.'],
  ],
  'lm-studio': [[failWith(400, { error: 'The model is loaded with context length of only 4096 tokens.' }), TOO_SMALL]],
  ollama: [
    [failWith(400, { error: 'the input length exceeds the context length' }), TOO_SMALL],
    [
      failWith(404, { error: 'model not found' }),
      'X reported an error: "model not found." Try again, or use another model.',
    ],
    [failWith(503, { error: 'server busy' }), OVERLOADED],
  ],
};

describe('a connected service', function () {
  // The first request loads a provider.
  this.timeout(30_000);
  afterEach(() => {
    mock.restoreAll();
    for (const each of started.splice(0)) each.close();
  });

  for (const service of SERVICES)
    describe(service, () => {
      it('lists its chat models', async () => {
        const { models } = await new ServiceClient(vscode, (await start(service)).account).list(signal);
        const context = service === 'openai' ? undefined : service === 'ollama' ? 32_768 : 131_072;
        assert.deepEqual(
          models,
          ['large', 'small'].map((id) => ({ id, name: id, context })),
        );
      });

      it('streams the words without the thoughts, and reports the usage', async () => {
        const standIn = await start(service);
        standIn.replies.push(['How many ', 'riders?']);
        const texts = new Set<string>();
        const usages: unknown[] = [];
        const request = { onText: (text) => text && texts.add(text), onSend: (usage) => usages.push(usage) };
        assert.equal(await askOf(standIn, request), 'How many riders?');
        assert.deepEqual([...texts], ['How many ', 'How many riders?']);
        assert.deepEqual(usages, [service === 'ollama' ? { tokens: USAGE.tokens, output: USAGE.output } : USAGE]);
        assert.ok(!JSON.stringify(standIn.requests.map(({ path, body }) => [path, body])).includes(KEY));
      });

      it('explains its errors, asks only once, and writes nothing to the console', async () => {
        const standIn = await start(service);
        const logged = mock.method(console, 'error');
        for (const [reply, expected] of ERRORS[service]) {
          standIn.replies.push(reply);
          const problem = await problemOf(standIn);
          if (typeof expected === 'string') assert.equal(problem, expected);
          else assert.match(problem, expected);
        }
        assert.equal(standIn.chats.length, ERRORS[service].length);
        standIn.key = 'another';
        assert.equal(await problemOf(standIn), WRONG_KEY);
        await assert.rejects(new ServiceClient(vscode, standIn.account).list(signal), { kind: 'key' });
        assert.equal(logged.mock.callCount(), 0);
      });

      it('takes no half reply for a whole one, however the connection ends', async () => {
        const standIn = await start(service);
        for (const ending of ['end', 'destroy'] as const) {
          standIn.replies.push((response) => standIn.begin(response, ['We do'], () => response[ending]()));
          assert.equal(await problemOf(standIn), LOST, ending);
        }
        standIn.close();
        assert.equal(await problemOf(standIn), LOST);
      });

      it('takes no reply for a whole one that ends at the output limit, and counts its request', async () => {
        const standIn = await start(service);
        const onSend = mock.fn();
        for (const pieces of [['We do'], []]) {
          standIn.replies.push((response) => standIn.reachLimit(response, pieces));
          assert.equal(await problemOf(standIn, { onSend, prompts: [TURN, TURN.slice(2)] }), AT_LIMIT);
        }
        assert.deepEqual([standIn.chats.length, onSend.mock.callCount()], [2, 2]);
      });

      it('follows no redirect', async () => {
        const standIn = await start(service);
        const elsewhere = await start(service);
        standIn.replies.push((response, { path }) =>
          failWith(307, {}, { location: `http://${elsewhere.host}${path}` })(response),
        );
        assert.match(await problemOf(standIn), /^X redirects to another address/u);
        assert.deepEqual(elsewhere.requests, []);
      });

      it('closes the connection when it is stopped', async () => {
        const standIn = await start(service);
        const stop = new AbortController();
        let closed: Promise<unknown>;
        standIn.replies.push((response) => ((closed = once(response, 'close')), standIn.begin(response, ['We'])));
        const request = { signal: stop.signal, onText: (text) => text && stop.abort() };
        await assert.rejects(askOf(standIn, request), { name: 'Canceled' });
        await closed;
      });
    });

  it('explains an error in the middle of a stream', async () => {
    const lines = {
      anthropic: event({ type: 'error', error: { type: 'overloaded_error', message: 'Overloaded' } }),
      openai: event({
        type: 'error',
        sequence_number: 9,
        error: { type: 'insufficient_quota', code: 'insufficient_quota', message: 'No.' },
      }),
      openrouter:
        'data: {"error":{"code":429,"message":"Slow down."},"choices":[{"delta":{},"finish_reason":"error"}]}\n\n',
      ollama: '{"error":"out of memory"}\n',
    };
    const problems: string[] = [];
    for (const [service, line] of Object.entries(lines)) {
      const standIn = await start(service as Service);
      standIn.replies.push((response) => (standIn.begin(response, ['We do']), response.end(line)));
      problems.push(await problemOf(standIn));
    }
    const unknown = 'X reported an error: "out of memory." Try again, or use another model.';
    assert.deepEqual(problems, [OVERLOADED, NO_BALANCE, RATE_LIMIT, unknown]);
  });

  describe('gets the guide as the system message', () => {
    async function bodyFor(service: Service, prompt = TURN) {
      const standIn = await start(service);
      await askOf(standIn, { prompts: [prompt] });
      return standIn.chats[0].body;
    }
    const OPENER = '(The conversation begins.)';
    const ALTERNATING = [
      { role: 'system', content: 'The guide.' },
      { role: 'user', content: OPENER },
      { role: 'assistant', content: 'Where do you start?' },
      { role: 'user', content: 'With the load.\n\n(12 minutes are left.)' },
    ];
    const cached = (text: string) => ({ type: 'text', text, cache_control: { type: 'ephemeral' } });

    it('at Anthropic, which caches all but the last message', async () => {
      const { system, messages } = await bodyFor('anthropic');
      assert.deepEqual(system, [cached('The guide.')]);
      assert.deepEqual(messages.at(-1).content, [cached('With the load.'), { type: 'text', text: TURN[3].text }]);
      assert.doesNotMatch(JSON.stringify(await bodyFor('anthropic', TURN.slice(2))), /cache_control/u);
    });

    it('at OpenRouter, which caches likewise, and must not shorten the prompt', async () => {
      const { messages, transforms } = await bodyFor('openrouter');
      assert.deepEqual(messages[0], { role: 'system', content: [cached('The guide.')] });
      assert.deepEqual(
        messages.slice(-2).map(({ content }) => content),
        [[cached('With the load.')], TURN[3].text],
      );
      assert.deepEqual(transforms, []);
    });

    it('at OpenAI, which gets a cache key, and must not store the response', async () => {
      const { input, store, prompt_cache_key: cacheKey } = await bodyFor('openai');
      assert.match(JSON.stringify(input[0]), /"role":"(?:system|developer)".*The guide/u);
      assert.deepEqual([store, cacheKey], [false, 'distributed-systems-mastery']);
    });

    it('at Google', async () => {
      const { systemInstruction, contents } = await bodyFor('google');
      assert.deepEqual(systemInstruction.parts, [{ text: 'The guide.' }]);
      assert.deepEqual(
        contents.map(({ role }) => role),
        ['user', 'model', 'user'],
      );
    });

    it('at any other address, in turns that alternate', async () => {
      assert.deepEqual((await bodyFor('compatible')).messages, ALTERNATING);
    });

    it('at Ollama, which is asked for the context of a round, and must drop nothing', async () => {
      const { messages, options, truncate, shift } = await bodyFor('ollama');
      assert.deepEqual([messages, options, truncate, shift], [ALTERNATING, { num_ctx: 32_768 }, false, false]);
    });
  });

  describe('with a small context', () => {
    const ofLength = (length: number): ChatPrompt => [{ role: 'system', text: 'x'.repeat(length) }, TURN[2]];

    it('gets nothing that it would cut, until it is loaded with a larger one', async () => {
      const standIn = await start('lm-studio');
      const request = { prompts: [ofLength(21_000)] };
      standIn.context = 4096;
      assert.match(await problemOf(standIn, request, { context: 131_072 }), TOO_SMALL);
      assert.equal(standIn.chats.length, 0);
      standIn.context = 32_768;
      assert.equal(await askOf(standIn, request, { context: 4096 }), 'Ready');
    });

    it('gets a clearly shorter prompt after it has refused one', async () => {
      const standIn = await start('openai');
      standIn.replies.push(openAi(400, 'context_length_exceeded', 'Too long.'));
      await askOf(standIn, { prompts: [4000, 3900, 2000].map(ofLength) });
      assert.deepEqual(
        standIn.chats.map(({ body }) => /x{9,}/u.exec(JSON.stringify(body))[0].length),
        [4000, 2000],
      );
    });
  });

  it('is recognized at a typed address, with or without its path', async () => {
    for (const service of ['compatible', 'ollama', 'lm-studio'] as const)
      for (const path of ['', '/v1']) {
        const { account, host } = await start(service);
        const typed = new ServiceClient(vscode, { service: 'compatible', address: `http://${host}${path}`, key: KEY });
        assert.deepEqual((await typed.discover(signal)).account, account);
      }
  });

  it("is taken as typed if its path isn't one of Ollama's or LM Studio's", async () => {
    const standIn = await start('ollama');
    const account = { service: 'compatible', address: `http://${standIn.host}/proxy/v1`, key: KEY } as const;
    assert.deepEqual(await new ServiceClient(vscode, account).discover(signal), { account, models: [] });
    assert.deepEqual(
      standIn.requests.map(({ path }) => path),
      ['/proxy/v1/models'],
    );
  });

  it('gets no key from the environment, if the learner has entered none', async () => {
    const standIn = await start('compatible');
    standIn.key = '';
    mock.property(process, 'env', { ...process.env, OPENAI_API_KEY: KEY });
    await askOf({ account: { ...standIn.account, key: '' } });
    assert.deepEqual(
      standIn.requests.map(({ headers }) => headers.authorization),
      [undefined, undefined],
    );
  });
});
