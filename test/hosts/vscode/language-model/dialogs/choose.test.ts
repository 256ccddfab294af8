import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { CONNECTIONS_SECRET, readConnections, type Service } from '#hosts/vscode/language-model/connections.ts';
import { findLocalServices } from '#hosts/vscode/language-model/dialogs/accounts.ts';
import { connectListed } from '#hosts/vscode/language-model/dialogs/connect.ts';
import { COPILOT_SETUP } from '#hosts/vscode/language-model/editor/editor-models.ts';
import { LanguageModels } from '#hosts/vscode/language-model/language-models.ts';
import { createMemento, createSecrets, fakeModel } from '../../fake.ts';
import { failWith, KEY, startStandIn, type StandIn } from '../services/stand-in.ts';
import { createUser } from './user.ts';

const REQUEST = { prompts: [[{ role: 'user', text: 'Hello' }]], signal: new AbortController().signal } as const;
const SERVICES = 'Which service is your key for? [OpenAI, Anthropic, Google, OpenRouter, Another service…]';
const rejected = (reason: string) =>
  `! X rejected the API key. Reason: "${reason}." Check that it is complete and still valid, and enter it again.`;

describe('connecting a model', () => {
  const started: StandIn[] = [];
  let standIn: StandIn;
  let user: ReturnType<typeof createUser>;
  let secrets: ReturnType<typeof createSecrets>;
  let state: ReturnType<typeof createMemento>;
  let models: LanguageModels;

  const start = async (service: Service): Promise<StandIn> => (
    started.push(await startStandIn(service)),
    started.at(-1)
  );
  /** Returns what the user has seen meanwhile, with "X" for the stand-in's host. */
  async function connect(way, ...answers: string[]): Promise<string[]> {
    user.answers.push(...answers);
    await models.connect(way);
    assert.deepEqual(user.answers, []);
    return user.seen.splice(0).map((line) => line.replaceAll(standIn.host, 'X'));
  }
  /** No request leaves the test, because the stand-in gets all of them, without the first part of a cloud's path. */
  async function startHosted(service: Service) {
    const hosted = await start(service);
    const fetchLocal = fetch;
    const fetched = mock.method(globalThis, 'fetch', (url: string, init) =>
      fetchLocal(`http://${hosted.host}${new URL(url).pathname.replace(/^\/(?:openai|anthropic)/u, '')}`, init),
    );
    return { hosted, fetched };
  }
  const names = () => models.names.map(({ name }) => name);

  beforeEach(async () => {
    standIn = await start('compatible');
    [user, secrets, state] = [createUser(), createSecrets(), createMemento()];
    models = new LanguageModels({ ...user.vscode, lm: undefined }, state, secrets);
    await models.listed();
  });
  afterEach(() => {
    mock.reset();
    for (const each of started.splice(0)) each.close();
  });

  it('takes an address, a key and a model, in an editor without language models, and stores the key only as a secret', async () => {
    assert.deepEqual([models.offer, standIn.requests], [{ connectWays: ['key', 'local'] }, []]);
    const seen = await connect('key', standIn.host, KEY, 'small');
    assert.deepEqual(seen, [
      SERVICES,
      'Your API key for X (hidden)',
      'Choose a model from X [large, small]',
      'small is connected. It answered a test request.',
    ]);
    assert.deepEqual(models.names, [
      { id: `http://${standIn.host}/v1::small`, name: 'small', recipient: standIn.host },
    ]);
    assert.deepEqual(
      standIn.chats.map(({ body }) => body.model),
      ['small'],
    );
    const elsewhere = [[...state.values], [...user.settings], user.logged, user.executed, models.names, seen];
    assert.ok(!JSON.stringify(elsewhere).includes(KEY));

    const afterReload = new LanguageModels(user.vscode, state, secrets);
    assert.equal(await afterReload.ask(models.names[0].id, REQUEST), 'Ready');
  });

  for (const [service, name, address] of [
    ['openai', 'OpenAI', 'https://api.openai.com/v1'],
    ['anthropic', 'Anthropic', 'https://api.anthropic.com/v1'],
    ['google', 'Google', 'https://generativelanguage.googleapis.com/v1beta'],
    ['openrouter', 'OpenRouter', 'https://openrouter.ai/api/v1'],
  ] as const)
    it(`takes a key for ${name}, and says where to get one if the box is empty`, async () => {
      const { fetched } = await startHosted(service);
      const seen = await connect('key', name, '', KEY, 'small');
      assert.equal(seen[1], `Your API key for ${name} (hidden)`);
      assert.match(seen[2], /^! Paste a key from \S+keys?$/u);
      assert.deepEqual(models.names, [{ id: `${address}::small`, name: 'small', recipient: name }]);
      assert.ok(fetched.mock.calls.every(({ arguments: [url] }) => (url as string).startsWith(`${address}/`)));
    });

  it('takes an empty key only for a server that needs none', async () => {
    assert.match(
      (await connect('key', standIn.host, '')).at(-1),
      /^! X requires an API key\..* Enter the key for it\.$/u,
    );
    standIn.key = '';
    await connect('key', standIn.host, '', 'large');
    assert.deepEqual(names(), ['large']);
  });

  it('ends without a model, whichever dialog the user closes', async () => {
    const answers = ['Use my API key or server', 'Another service…', standIn.host, KEY];
    for (let count = 0; count <= answers.length; count++) {
      user.answers.push(...answers.slice(0, count));
      assert.equal(await models.connect(), null);
      assert.deepEqual([user.seen.splice(0).length, secrets.values.size], [count + 1, 0]);
    }
  });

  it("describes a model by its ID if that isn't its name, and by its service if the list has several", async () => {
    const served = [
      { id: 'large-2', name: 'Large' },
      { id: 'small', name: 'small' },
    ];
    const listings = ['ollama', 'lm-studio'].map((service) => ({
      account: { ...standIn.account, service },
      models: served,
    }));
    for (const count of [1, 2]) await connectListed({ vscode: user.vscode, secrets }, listings.slice(0, count));
    assert.deepEqual(
      user.opened.map(({ items }) => items.map(({ description }) => description.replace(standIn.host, 'X'))),
      [
        ['large-2', ''],
        ['large-2 · Ollama at X', 'Ollama at X', 'large-2 · LM Studio at X', 'LM Studio at X'],
      ],
    );
  });

  it('asks again for a wrong key, and reads one as it is copied', async () => {
    const seen = await connect('key', standIn.host, 'wrong', 'two words', ` export OPENAI_API_KEY="${KEY}"\n`, 'large');
    assert.deepEqual(seen.slice(2, 4), [
      rejected('Invalid API Key'),
      '! An API key has no spaces or special characters. Copy it again.',
    ]);
    assert.deepEqual(names(), ['large']);
  });

  it('goes back to an address that does not answer, and keeps what the user has typed', async () => {
    const gone = await start('compatible');
    gone.close();
    const seen = await connect('key', 'Another service…', gone.host, KEY, standIn.host, KEY, 'large');
    assert.match(seen[4], /^! The connection to 127\S+ failed\./u);
    assert.deepEqual(
      user.opened.slice(1, 5).map(({ value }) => value),
      ['', '', `http://${gone.host}`, KEY],
    );
    assert.deepEqual(names(), ['large']);
  });

  it('takes the id of a model at an address without a list', async () => {
    const fetchLocal = fetch;
    mock.method(globalThis, 'fetch', (url: string, init) => fetchLocal(url.replace(/\/models$/u, '/none'), init));
    const seen = await connect('key', standIn.host, KEY, "Type a Model's ID", 'unlisted');
    assert.match(seen[2], /^http:\/\/X\/v1 lists no models\./u);
    assert.deepEqual(names(), ['unlisted']);
  });

  it('takes any id, also a part of a listed one, and from a service that lists only one model', async () => {
    standIn.refuse = ({ path }) => path === '/v1/models' && failWith(200, { data: [{ id: 'gpt-5-mini' }] });
    await connect('key', standIn.host, KEY);
    await connect(null, `Choose another model from ${standIn.host}`, 'gpt-5');
    assert.deepEqual(names(), ['gpt-5', 'gpt-5-mini']);
  });

  it('takes a typed id if the key may chat but not list', async () => {
    const { hosted } = await startHosted('openai');
    hosted.refuse = ({ path }) => path === '/v1/models' && failWith(403, { error: { message: 'No scope.' } });
    const seen = await connect('key', 'OpenAI', KEY, "Type a Model's ID", 'large');
    assert.match(seen[2], /^OpenAI didn't list its models\. \/ .*"No scope\."/u);
    await connect(null, 'Choose another model from OpenAI', "Type a Model's ID", 'small');
    assert.deepEqual(names(), ['small', 'large']);
  });

  it('offers another model if the key may not use the chosen one', async () => {
    for (const status of [401, 403]) {
      standIn.replies.push(failWith(status, { error: { message: 'This key is not allowed to use large.' } }));
      await connect('key', standIn.host, KEY, 'large', 'Choose Another Model', 'small');
    }
    assert.deepEqual(names(), ['small']);
  });

  it("tests with the roles of a turn, so that a server without a system role isn't connected", async () => {
    standIn.refuse = ({ body }) => body.messages?.[0].role === 'system' && failWith(400, { detail: 'No system role.' });
    assert.match((await connect('key', standIn.host, KEY, 'large')).at(-1), /didn't answer .*"No system role\."/u);
    assert.deepEqual(names(), []);
  });

  for (const [address, typed, service, path] of [
    [
      'r.openai.azure.com/openai/deployments/mine/chat/completions?api-version=1',
      [],
      'compatible',
      'openai/v1/chat/completions',
    ],
    ['r.openai.azure.com', ['mine'], 'compatible', 'openai/v1/chat/completions'],
    ['r.services.ai.azure.com/anthropic/v1/messages', ['mine'], 'messages', 'anthropic/v1/messages'],
    ['r.services.ai.azure.com', ['claude-opus'], 'messages', 'anthropic/v1/messages'],
    ['bedrock-runtime.us-east-1.amazonaws.com', ['us.anthropic.claude-opus'], 'messages', 'anthropic/v1/messages'],
  ] as const)
    it(`takes ${address} ${typed.join('')}`, async () => {
      const { hosted, fetched } = await startHosted(service);
      hosted.refuse = ({ path: asked }) => asked.endsWith('/models') && failWith(404, {});
      await connect('key', address, KEY, ...typed);
      assert.equal(await models.ask(models.names[0].id, REQUEST), 'Ready');
      assert.deepEqual(
        [fetched.mock.calls.at(-1).arguments[0], hosted.chats.at(-1).body.model],
        [`https://${address.split('/')[0]}/${path}`, typed[0] ?? 'mine'],
      );
    });

  for (const [step, answers] of [
    ['list', ['two words', 'wrkspc_1', 'large']],
    ['test', ['large', 'wrkspc_1']],
  ] as const)
    it(`asks for the workspace of an Anthropic key whose ${step} needs one`, async () => {
      const { hosted } = await startHosted('anthropic');
      hosted.refuse = ({ path, headers }) =>
        (step === 'list' || path.endsWith('/messages')) &&
        headers['anthropic-workspace-id'] !== 'wrkspc_1' &&
        failWith(400, { error: { message: 'anthropic-workspace-id is required.' } });
      assert.ok((await connect('key', 'Anthropic', KEY, ...answers)).includes('The ID of your workspace at Anthropic'));
      assert.equal(await models.ask(models.names[0].id, REQUEST), 'Ready');
    });

  it('lets OpenRouter use providers that collect data only for a model that the user allows it for', async () => {
    const { hosted } = await startHosted('openrouter');
    hosted.refuse = ({ body }) =>
      body.model === 'small' &&
      body.provider.data_collection === 'deny' &&
      failWith(404, { error: { message: 'No endpoints found matching your data policy.' } });
    const seen = await connect('key', 'OpenRouter', KEY, 'small', 'Allow for This Model');
    assert.match(seen[3], /^Use small with a provider that may collect your data\? \/ OpenRouter has no provider/u);
    await connect(null, 'Choose another model from OpenRouter', 'large');
    const [large, small] = models.names.map(({ id }) => id);
    for (const id of [large, small]) await models.ask(id, REQUEST);
    await connect(null, 'Stop allowing data collection for small');
    await assert.rejects(models.ask(small, REQUEST), { kind: 'privacy' });
    user.answers.push('Allow for This Model');
    await models.ask(small, { ...REQUEST, prompts: REQUEST.prompts.values() });
    assert.deepEqual(
      hosted.chats.map(({ body }) => `${body.model} ${body.provider.data_collection}`),
      ['small allow', 'large deny', 'large deny', 'small allow', 'small allow'],
    );
  });

  it('leaves unreadable connections alone, until the user sets them aside or deletes them', async () => {
    await secrets.store(CONNECTIONS_SECRET, 'damaged');
    assert.match((await connect('key'))[0], /^Your stored connections can't be read\./u);
    assert.equal(await secrets.get(CONNECTIONS_SECRET), 'damaged');
    await connect('key', 'Set Aside', standIn.host, KEY, 'large');
    assert.match(await secrets.get(CONNECTIONS_SECRET), /damaged/u);
    await connect(null, "Delete the connections that can't be read", 'Delete');
    assert.doesNotMatch(await secrets.get(CONNECTIONS_SECRET), /damaged/u);
    assert.deepEqual(names(), ['large']);
  });

  it('stores nothing until a model has answered', async () => {
    standIn.replies.push(failWith(402, {}), failWith(402, {}));
    const seen = await connect('key', standIn.host, KEY, 'large', 'Choose Another Model', 'small');
    assert.match(seen.at(-1), /^small didn't answer the test request\. \/ Your credit at X doesn't cover/u);
    assert.deepEqual([secrets.values.size, names()], [0, []]);
  });

  it('asks for the key again if only the test finds it wrong', async () => {
    standIn.replies.push(failWith(401, {}));
    assert.equal((await connect('key', standIn.host, KEY, 'small', KEY)).at(-2), rejected('HTTP 401 Unauthorized'));
    assert.equal(user.opened.at(-1).value, KEY);
    assert.deepEqual(names(), ['small']);
  });

  it('sends nothing unencrypted to another computer, unless the user agrees', async () => {
    // No request leaves the test.
    const fetched = mock.method(globalThis, 'fetch', async () => new Response('', { status: 401 }));
    const address = 'http://models.invalid/v1';
    assert.match((await connect('key', address)).at(-1), /isn't on this computer, and doesn't use encryption/u);
    assert.equal(fetched.mock.callCount(), 0);
    await connect('key', address, 'Send Unencrypted', KEY);
    assert.ok(fetched.mock.callCount() > 0);
  });

  it('sends each key only to its own address, even if a stored round names another', async () => {
    const other = await start('compatible');
    other.key = 'sk-other';
    await connect('key', standIn.host, KEY, 'large');
    await assert.rejects(models.ask(`http://${other.host}/v1::large`, REQUEST), /no longer available/u);
    assert.deepEqual(other.requests, []);
    await connect('key', other.host, other.key, 'large');
    for (const { id } of models.names) await models.ask(id, REQUEST);
    for (const { requests, key } of [standIn, other])
      assert.deepEqual(new Set(requests.map(({ headers }) => headers.authorization)), new Set([`Bearer ${key}`]));
  });

  it('adds models, replaces the key, and deletes it', async () => {
    await connect('key', standIn.host, KEY, 'large');
    assert.equal(
      (await connect(null, `Choose another model from ${standIn.host}`, 'small'))[0],
      'Choose a language model [large, Use my API key or server, Use a model on this computer, Choose another model from X, Enter a new key for X, Disconnect X]',
    );
    assert.deepEqual(names(), ['small', 'large']);
    await connect(null, 'large');
    assert.deepEqual(names(), ['large', 'small']);
    standIn.key = 'sk-new';
    await connect(null, `Enter a new key for ${standIn.host}`, 'sk-new');
    assert.deepEqual(
      (await readConnections(secrets)).map(({ key }) => key),
      ['sk-new'],
    );
    await connect(null, `Disconnect ${standIn.host}`);
    assert.deepEqual([secrets.values.size, names()], [0, []]);
  });

  it('is off with the setting, which still lets the user delete a key', async () => {
    await connect('key', standIn.host, KEY, 'large');
    const [{ id }] = models.names;
    standIn.requests.length = 0;
    user.settings.set('distributedSystemsMastery.useLanguageModel', false);
    await assert.rejects(models.ask(id, REQUEST), /has turned language models off/u);
    assert.deepEqual(await connect('key'), ['The setting Use Language Model has turned language models off.']);
    assert.deepEqual([models.names, models.offer, standIn.requests], [null, {}, []]);
    user.answers.push(standIn.host);
    await models.disconnect();
    assert.equal(secrets.values.size, 0);
  });

  it('warns of a context that is too small for a round', async () => {
    standIn.context = 4096;
    const seen = await connect('key', standIn.host, KEY, 'large');
    assert.match(
      seen.at(-1),
      /^large is connected\. Its context of 4,096 tokens is too small .* Load it with a context length of 32,768/u,
    );
  });

  it('learns from the test that a model begins with thoughts, and never shows those', async () => {
    standIn.replies.push(['They want a word.</think>Ready'], ['The flaw ', 'is a race.', '</think>\n', 'Go on.']);
    await connect('key', standIn.host, KEY, 'large');
    const texts = new Set<string>();
    await models.ask(models.names[0].id, { ...REQUEST, onText: (text) => texts.add(text) });
    assert.deepEqual([...texts], ['', 'Go on.']);
  });

  it('finds the local services that run, and says how to start one', async () => {
    const ollama = await start('ollama');
    const lmStudio = await start('lm-studio');
    [ollama.key, lmStudio.key] = ['', ''];
    const find = async () =>
      (await findLocalServices(user.vscode, [ollama.account, lmStudio.account])).map(({ account }) => account.service);
    assert.deepEqual(await find(), ['ollama', 'lm-studio']);
    ollama.close();
    assert.deepEqual(await find(), ['lm-studio']);
    lmStudio.close();
    user.answers.push('Look Again', 'Enter an Address', standIn.host, KEY);
    assert.deepEqual(await find(), ['compatible']);
    assert.match(
      user.seen[1],
      /^Neither Ollama nor LM Studio answered on this computer\. \/ Ollama \(ollama\.com\): start it/u,
    );
  });

  it('passes over a local service without a chat model, and says so if it is the only one', async () => {
    const ollama = await start('ollama');
    const lmStudio = await start('lm-studio');
    [ollama.key, lmStudio.key] = ['', ''];
    const fetchLocal = fetch;
    mock.method(globalThis, 'fetch', async (url: string, init) =>
      url.endsWith('/api/tags') ? Response.json({ models: [] }) : fetchLocal(url, init),
    );
    const find = async (...endpoints) =>
      (await findLocalServices(user.vscode, endpoints)).map(({ account }) => account.service);
    assert.deepEqual(await find(ollama.account, lmStudio.account), ['lm-studio']);
    assert.deepEqual(await find(ollama.account), []);
    assert.equal(user.seen[0].split(' / ')[0], `Ollama at ${ollama.host} is running, but has no chat model yet.`);
  });

  it("leads to Copilot's sign-in where the editor has it, and tests its model", async () => {
    const sent: unknown[] = [];
    const auto = {
      ...fakeModel((messages) => (sent.push(messages.at(-1).content), ['Ready']), 'Auto'),
      vendor: 'copilot',
    };
    user.vscode.commands.registerCommand(COPILOT_SETUP, () => undefined);
    mock.method(user.vscode.commands, 'executeCommand', async (id) => id === COPILOT_SETUP && user.models.push(auto));
    models = new LanguageModels(user.vscode, state, secrets);
    const others = 'Use my API key or server, Use a model on this computer';
    assert.deepEqual(await connect(null), [`Connect a language model [Sign in to GitHub Copilot, ${others}]`]);
    assert.equal(await models.connect('copilot'), 'copilot::auto');
    assert.deepEqual(user.seen, ['Auto is connected. It answered a test request.']);
    models = new LanguageModels(user.vscode, state, secrets);
    assert.equal((await connect(null)).at(-1), `Choose a language model [${names()[0]}, ${others}]`);
    assert.deepEqual(models.offer.connectWays, ['copilot', 'key', 'local']);
    // Auto keeps the model that it chooses for this request.
    assert.match(String(sent), /test of the connection[^]*senior system design interviews/u);
    user.settings.set('chat.disableAIFeatures', true);
    assert.deepEqual(models.offer.connectWays, ['key', 'local']);
  });
});
