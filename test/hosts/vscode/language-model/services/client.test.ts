import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mock } from 'node:test';
import { ask } from '#hosts/vscode/language-model/ask.ts';
import { connectedModel } from '#hosts/vscode/language-model/connected-model.ts';
import type { Service } from '#hosts/vscode/language-model/connections.ts';
import type { ChatPrompt } from '#hosts/vscode/language-model/model.ts';
import { ServiceClient } from '#hosts/vscode/language-model/services/client.ts';
import { askOf, closeAll, problemOf, signal, start, TURN, vscode } from './asking.ts';
import { delta, event, failWith, KEY, SERVICES, streamOf, USAGE } from './stand-in.ts';

const WRONG_KEY = /^X rejected the API key\. Reason: ".+" Check that it is complete and still valid/u;
const LOST = /^The connection to X failed\..* Check that its server is running, and try again\.$/u;
const AT_LIMIT = 'X cut the reply off at the output limit. Try again, or choose another model.';
const TOO_SMALL = /^The context of "Large" is too small for the instructions and your text\. .*another model/u;

describe('a connected service', () => {
  afterEach(closeAll);

  for (const service of SERVICES)
    describe(service, () => {
      it('lists its chat models', async () => {
        const { models } = await new ServiceClient(vscode, (await start(service)).account).list(signal);
        const context = ['openai', 'responses'].includes(service) ? undefined : service === 'ollama' ? 32_768 : 131_072;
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

      it('explains a wrong key, and writes nothing to the console', async () => {
        const standIn = await start(service);
        const logged = [mock.method(console, 'error'), mock.method(console, 'warn'), mock.method(console, 'log')];
        await askOf(standIn, { reasoning: 'low' });
        standIn.key = 'another';
        assert.match(await problemOf(standIn), WRONG_KEY);
        await assert.rejects(new ServiceClient(vscode, standIn.account).list(signal), { kind: 'key' });
        const calls = logged.flatMap((each) => each.mock.calls);
        mock.restoreAll();
        assert.deepEqual(calls, []);
      });

      it('takes no half reply for a whole one, however the connection ends', async () => {
        const standIn = await start(service);
        for (const ending of ['end', 'destroy'] as const) {
          standIn.replies.push((response) => standIn.begin(response, ['We do'], () => response[ending]()));
          assert.match(await problemOf(standIn), LOST, ending);
        }
        standIn.close();
        assert.match(await problemOf(standIn), LOST);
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

  describe('ends a reply', () => {
    for (const service of ['compatible', 'openrouter'] as const) {
      it(`at ${service} whole, if the stream ends properly or another word for "stop" ends it`, async () => {
        const standIn = await start(service);
        for (const reason of [null, '', 'eos', 'end_turn', 'STOP']) {
          standIn.replies.push(streamOf(delta('Whole', reason), '[DONE]'));
          assert.equal(await askOf(standIn), 'Whole', String(reason));
        }
      });

      it(`at ${service} in a failure, for any other reason`, async () => {
        const standIn = await start(service);
        for (const reason of ['insufficient_system_resource', 'content_filter', 'error', 'abort', 'tool_calls']) {
          standIn.replies.push(streamOf(delta('Half a sen'), delta('', reason), '[DONE]'));
          const expected = `X ended the reply early. Reason: "${reason}." Try again, or choose another model.`;
          assert.equal(await problemOf(standIn), expected);
        }
        standIn.replies.push(streamOf(delta('It sends\ndata: [DONE]')));
        assert.match(await problemOf(standIn), LOST);
      });
    }

    it('by the same rules in the other protocols', async () => {
      const stop = event({ type: 'message_stop' });
      const endings = [
        ['messages', stop],
        [
          'anthropic',
          event({ type: 'message_delta', delta: { stop_reason: 'tired' }, usage: { output_tokens: 1 } }) + stop,
        ],
        ['google', 'data: {"candidates":[{"finishReason":"OTHER"}]}\n\n'],
        ['ollama', '{"message":{"content":""},"done":true,"done_reason":"unload"}\n'],
        ['ollama', '{"message":{"content":""},"done":true}\n'],
      ] as const;
      const results: string[] = [];
      for (const [service, ending] of endings) {
        const standIn = await start(service);
        standIn.replies.push((response) => (standIn.begin(response, ['Whole']), response.end(ending)));
        results.push(
          await askOf(standIn).catch(({ message }) => /early\. Reason: "(\w+)/u.exec(message)?.[1] ?? message),
        );
      }
      assert.deepEqual(results, ['Whole', 'tired', 'OTHER', 'unload', 'Whole']);
    });
  });

  describe('is asked for reasoning', () => {
    async function bodiesFor(service: Service, model = {}) {
      const standIn = await start(service);
      standIn.refuse = ({ path }) =>
        path.includes(':stream') &&
        streamOf({ candidates: [{ content: { parts: [{ text: 'Hi' }] }, finishReason: 'STOP' }] });
      for (const reasoning of ['low', 'high', undefined]) await askOf(standIn, { reasoning }, model);
      return standIn.requests.flatMap(({ body }) => body || []);
    }

    it('in the words of its protocol', async () => {
      const cases = [
        ['openai', 'gpt-5', (body) => body.reasoning?.effort],
        ['anthropic', 'claude-opus-4-8', (body) => body.output_config?.effort],
        ['messages', 'us.anthropic.claude-opus-4-8', (body) => body.output_config?.effort],
        ['google', 'gemini-3-flash-preview', (body) => body.generationConfig?.thinkingConfig?.thinkingLevel],
        ['openrouter', 'large', (body) => body.reasoning?.effort],
        ['compatible', 'large', (body) => body.reasoning_effort],
      ] as const;
      for (const [service, id, effortIn] of cases)
        assert.deepEqual((await bodiesFor(service, { id })).map(effortIn), ['low', 'high', undefined], service);
    });

    it('without a summary, which OpenAI gives only to verified organizations', async () => {
      assert.deepEqual((await bodiesFor('openai', { id: 'gpt-5' }))[0].reasoning, { effort: 'low' });
    });

    it("only on feedback, if it's a Claude that doesn't think by default", async () => {
      for (const id of ['claude-haiku-4-5', 'us.anthropic.claude-haiku-4-5-20251001-v1:0'])
        assert.deepEqual(
          (await bodiesFor('messages', { id })).map(({ thinking }) => thinking?.type),
          [undefined, 'enabled', undefined],
        );
    });

    it('only with a value that the model has in Ollama', async () => {
      const thinkFor = async (thinking) => (await bodiesFor('ollama', { thinking })).map(({ think }) => think);
      assert.deepEqual(await thinkFor(['low', 'medium', 'high']), ['low', 'high', undefined]);
      assert.deepEqual(await thinkFor(undefined), [false, undefined, undefined]);
      assert.deepEqual(await thinkFor([true]), [undefined, undefined, undefined]);
    });
  });

  describe('that refuses an optional parameter', () => {
    const extra = (name: string) =>
      failWith(422, { object: 'error', message: { detail: [{ type: 'extra_forbidden', loc: ['body', name] }] } });

    it('is asked again without it, and from then on', async () => {
      const standIn = await start('compatible');
      const names = ['stream_options', 'reasoning_effort'];
      const sentIn = ({ body }) => names.filter((name) => name in (body || {}));
      standIn.refuse = (request) => sentIn(request).length > 0 && extra(sentIn(request)[0]);
      const model = connectedModel(vscode, standIn.account, { id: 'large', name: 'Large' });
      for (let turn = 0; turn < 2; turn++) await ask(vscode, model, { prompts: [TURN], reasoning: 'low', signal });
      assert.deepEqual(standIn.requests.filter(({ body }) => body).map(sentIn), [names, [names[1]], [], []]);
    });

    it('is quoted if that does not help', async () => {
      const standIn = await start('compatible');
      standIn.replies.push(extra('stream_options'), extra('stream_options'));
      assert.match(await problemOf(standIn), /Reason: "body\.stream_options: extra_forbidden\."/u);
      assert.equal(standIn.chats.length, 2);
    });

    it('gets no cache breakpoints, if it refuses those', async () => {
      const standIn = await start('messages');
      standIn.refuse = ({ body }) => JSON.stringify(body).includes('cache_control') && extra('cache_control');
      assert.equal(await askOf(standIn), 'Ready');
    });
  });

  it("asks OpenRouter for providers that don't collect data, and for a reply that fits", async () => {
    const standIn = await start('openrouter');
    for (const model of [{}, { allowsDataCollection: true, maxOutput: 4000 }, { context: 8192 }])
      await askOf(standIn, {}, model);
    assert.deepEqual(
      standIn.chats.map(({ body }) => [body.provider.data_collection, body.max_tokens]),
      [
        ['deny', 16_384],
        ['allow', 4000],
        ['deny', 7885],
      ],
    );
  });

  it("doesn't send a local model's request through fetch, which gives up after five minutes", async () => {
    const fetchLocal = fetch;
    mock.method(globalThis, 'fetch', (url, init) => (assert.notEqual(init.method, 'POST'), fetchLocal(url, init)));
    for (const service of ['ollama', 'lm-studio', 'compatible'] as const)
      assert.equal(await askOf(await start(service)), 'Ready');
  });

  it("doesn't call one of Ollama's cloud models local", () => {
    const account = { service: 'ollama', address: 'http://127.0.0.1:11434', key: '' } as const;
    assert.deepEqual(
      ['large', 'large:120b-cloud'].map((id) => connectedModel(vscode, account, { id, name: id }).destination),
      ['Ollama at 127.0.0.1:11434', 'ollama.com'],
    );
  });

  it("lists no model that can't chat", async () => {
    const standIn = await start('openai');
    const chat = ['gpt-5', 'llama-3.3-70b-instruct', 'olive-7b', 'gemini-3-pro'];
    const others = [
      'sora-2',
      'davinci-002',
      'gpt-3.5-turbo-instruct',
      'lyria-3',
      'o3-deep-research',
      'computer-use-preview',
      'veo-3',
      'llama-guard-4',
    ];
    standIn.refuse = () => failWith(200, { data: [...chat, ...others].map((id) => ({ id })) });
    const { models } = await new ServiceClient(vscode, standIn.account).list(signal);
    assert.deepEqual(
      models.map(({ id }) => id),
      chat,
    );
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
      const { messages, transforms, plugins } = await bodyFor('openrouter');
      assert.deepEqual(messages[0], { role: 'system', content: [cached('The guide.')] });
      assert.deepEqual(
        messages.slice(-2).map(({ content }) => content),
        [[cached('With the load.')], TURN[3].text],
      );
      assert.deepEqual([transforms, plugins], [[], [{ id: 'context-compression', enabled: false }]]);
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

    const tooLong = failWith(400, { error: { code: 'context_length_exceeded', message: 'Too long.' } });

    it('gets a request of 12,000 tokens whole in a context of 16,384', async () => {
      const standIn = await start('ollama');
      await askOf(standIn, { prompts: [ofLength(48_000), ofLength(9)] }, { context: 16_384 });
      assert.equal(standIn.chats[0].body.messages[0].content.length, 48_000);
    });

    it('gets the shortest version, however little shorter that is, before it is called too small', async () => {
      const standIn = await start('openai');
      standIn.replies.push(tooLong, tooLong);
      const problem = await problemOf(standIn, { prompts: [4000, 3950, 3900].map(ofLength) });
      assert.match(problem, TOO_SMALL);
      assert.match(problem, /Reason: "Too long\."/u);
      assert.equal(standIn.chats.length, 2);
    });

    it("gets a shorter version if one request exceeds a minute's tokens", async () => {
      const standIn = await start('compatible');
      standIn.replies.push(failWith(413, { error: { code: 'rate_limit_exceeded' } }, { 'retry-after': '16' }));
      assert.equal(await askOf(standIn, { prompts: [4000, 2000].map(ofLength) }), 'Ready');
    });

    it('is loaded with the context of a round in LM Studio, once', async () => {
      const standIn = await start('lm-studio');
      for (let turn = 0; turn < 2; turn++) await askOf(standIn, {}, { id: 'small' });
      assert.deepEqual(
        standIn.requests.filter(({ path }) => path.endsWith('/load')).map(({ body }) => body),
        [{ model: 'small', context_length: 32_768 }],
      );
    });

    it('has its reply withdrawn if its counts show that it has dropped text', async () => {
      const counting = (read: number, written: number) =>
        streamOf(delta('Hire.', 'stop'), { choices: [], usage: { prompt_tokens: read, completion_tokens: written } });
      for (const [service, id, reply] of [
        ['compatible', 'unlisted', counting(4096, 10)],
        ['lm-studio', 'large', counting(14_000, 3000)],
      ] as const) {
        const standIn = await start(service);
        standIn.context = 16_384;
        standIn.replies.push(reply, counting(11_000, 10));
        const texts: string[] = [];
        const request = { prompts: [ofLength(48_000)], onText: (text) => texts.push(text) };
        assert.match(await problemOf(standIn, request, { id }), TOO_SMALL);
        assert.deepEqual(texts, ['Hire.', '']);
        assert.equal(await askOf(standIn, request, { id }), 'Hire.');
      }
    });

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
      standIn.replies.push(tooLong);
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
