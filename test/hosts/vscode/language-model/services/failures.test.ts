import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { recipientOf, type Service } from '#hosts/vscode/language-model/connections.ts';
import { ServiceClient } from '#hosts/vscode/language-model/services/client.ts';
import { expectText } from '#harness/expected.ts';
import { closeAll, problemOf, signal, start, vscode } from './asking.ts';
import { event, failWith, KEY, streamOf } from './stand-in.ts';

type Reply = ReturnType<typeof failWith>;

const openAi = (status: number, code: string, message: string, headers = {}) =>
  failWith(status, { error: { message, type: code, code } }, headers);
const anthropic = (status: number, type: string, message: string, headers = {}) =>
  failWith(status, { type: 'error', error: { type, message } }, headers);
const google = (code: number, status: string, message: string, ...details: object[]) =>
  failWith(code, { error: { code, message, status, details } });
const numbered = (code: number, message: string, metadata?: object) =>
  failWith(code, { error: { code, message, metadata } });
const document =
  (status: number, body: string): Reply =>
  (response) =>
    void response.writeHead(status, { 'content-type': 'text/html' }).end(body);
const quota = (quotaId: string) => ({ violations: [{ quotaId }] });

/** Each service's errors, in its own format. */
const OF_CHATS: [Service, Reply][] = [
  ['openai', openAi(429, 'insufficient_quota', 'You exceeded your current quota, please check your plan.')],
  ['openai', openAi(429, 'rate_limit_exceeded', 'Rate limit reached for requests.')],
  ['openai', openAi(429, 'rate_limit_exceeded', 'Slow down.', { 'retry-after-ms': '400' })],
  ['openai', openAi(429, 'rate_limit_exceeded', 'Request too large on tokens per min: Limit 10000, Requested 13000.')],
  ['openai', openAi(400, 'context_length_exceeded', 'Your input exceeds the window of this model.')],
  ['openai', openAi(503, 'server_error', 'Busy.')],
  ['openai', openAi(403, 'model_not_found', 'This project has no access.')],
  ['openai', openAi(401, 'invalid_request_error', 'Missing scopes: api.responses.write.')],
  ['anthropic', anthropic(400, 'invalid_request_error', 'Your credit balance is too low to access the API.')],
  ['anthropic', anthropic(429, 'rate_limit_error', 'Too many tokens per minute.', { 'retry-after': '600' })],
  ['anthropic', anthropic(400, 'invalid_request_error', 'prompt is too long: 210000 tokens > 200000 maximum')],
  ['anthropic', anthropic(529, 'overloaded_error', 'Overloaded')],
  ['anthropic', anthropic(401, 'authentication_error', 'This organization refuses CORS requests.')],
  ['google', google(429, 'RESOURCE_EXHAUSTED', 'Over quota for free_tier_requests, limit: 0', { retryDelay: '9s' })],
  [
    'google',
    google(429, 'RESOURCE_EXHAUSTED', 'Over quota, limit: 20', quota('RequestsPerDay-FreeTier'), { retryDelay: '9s' }),
  ],
  [
    'google',
    google(429, 'RESOURCE_EXHAUSTED', 'Over quota, limit: 5', quota('RequestsPerMinute'), { retryDelay: '9s' }),
  ],
  ['google', google(429, 'RESOURCE_EXHAUSTED', 'Your prepayment credits are depleted.')],
  ['google', google(400, 'INVALID_ARGUMENT', 'The input token count exceeds the maximum number of tokens allowed.')],
  ['openrouter', numbered(402, 'Your credit covers 30104 of 65536 output tokens. Lower max_tokens.')],
  ['openrouter', numbered(429, 'Rate limit exceeded: free-models-per-day.')],
  ['openrouter', numbered(404, 'No endpoints found matching your data policy.')],
  ['openrouter', numbered(400, "This endpoint's maximum context length is 4096 tokens.")],
  ['openrouter', numbered(502, 'Provider returned error.', { raw: '{"error":{"message":"No capacity."}}' })],
  [
    'compatible',
    openAi(413, 'rate_limit_exceeded', 'This has 10012 tokens, and a minute has 8000.', { 'retry-after': '16' }),
  ],
  ['compatible', failWith(429, {}, { 'retry-after': '20' })],
  [
    'compatible',
    failWith(503, {}, { date: 'Mon, 01 Feb 2027 10:00:00 GMT', 'retry-after': 'Mon, 01 Feb 2027 13:00:00 GMT' }),
  ],
  ['compatible', numbered(500, `No route for ${KEY}.`)],
  ['compatible', failWith(400, { detail: 'System role not supported' })],
  ['compatible', failWith(400, [{ error: { message: 'In a list.' } }])],
  ['compatible', failWith(400, { fault: `No member is known, and ${KEY} is in one.` })],
  ['compatible', failWith(200, { error: 'Unexpected endpoint or method.' })],
  ['compatible', streamOf({ error: 'The worker has died.' })],
  ['compatible', document(403, '<html><style>p {}</style><h1>Blocked</h1><p>by your firewall</p></html>')],
  ['compatible', document(200, '<html>Sign in to the guest network</html>')],
  ['compatible', document(407, 'Who are you?')],
  ['messages', failWith(403, { Message: 'The model is not enabled in this region.' })],
  ['lm-studio', failWith(400, { error: 'The model is loaded with context length of only 4096 tokens.' })],
  ['ollama', failWith(400, { error: 'the input length exceeds the context length' })],
  ['ollama', failWith(404, { error: 'model not found' })],
];

const IN_STREAMS: [Service, string][] = [
  ['anthropic', event({ type: 'error', error: { type: 'overloaded_error', message: 'Overloaded' } })],
  [
    'openai',
    event({
      type: 'error',
      sequence_number: 9,
      error: { type: 'insufficient_quota', code: 'insufficient_quota', message: 'No.' },
    }),
  ],
  [
    'openrouter',
    'data: {"error":{"code":429,"message":"Slow down."},"choices":[{"delta":{},"finish_reason":"error"}]}\n\n',
  ],
  ['google', 'data: {"error":{"code":503,"message":"High demand.","status":"UNAVAILABLE"}}\n\n'],
  ['ollama', '{"error":"out of memory"}\n'],
];

const OF_LISTS: [Service, Reply][] = [
  ['anthropic', anthropic(400, 'invalid_request_error', 'This key needs the header anthropic-workspace-id.')],
  ['openai', failWith(403, { error: { message: 'The key lacks the scope api.model.read.' } })],
  ['google', google(400, 'FAILED_PRECONDITION', 'User location is not supported.')],
  ['compatible', failWith(500, { detail: 'The database is locked.' })],
];

/** The causes that `fetch` gives. */
const OF_NETWORKS = [
  ['self-signed certificate in certificate chain', 'SELF_SIGNED_CERT_IN_CHAIN'],
  ['Proxy response (407) !== 200 when HTTP Tunneling', 'UND_ERR_ABORTED'],
  ['Headers Timeout Error', 'UND_ERR_HEADERS_TIMEOUT'],
  ['getaddrinfo ENOTFOUND models.invalid', 'ENOTFOUND'],
  ['Failed to fetch', undefined],
];

describe("a service's failure", () => {
  afterEach(closeAll);

  it('has its cause, the reason that the service gives, and a remedy, after one request', async () => {
    const lines = ['# Of a chat request'];
    for (const [service, reply] of OF_CHATS) {
      const standIn = await start(service);
      standIn.replies.push(reply);
      lines.push(`${service}: ${await problemOf(standIn)}`);
      assert.equal(standIn.chats.length, 1);
    }
    lines.push('', '# In the middle of a stream');
    for (const [service, line] of IN_STREAMS) {
      const standIn = await start(service);
      standIn.replies.push((response) => (standIn.begin(response, ['We do']), response.end(line)));
      lines.push(`${service}: ${await problemOf(standIn)}`);
    }
    lines.push('', '# Of the list of models');
    for (const [service, reply] of OF_LISTS) {
      const { account } = Object.assign(await start(service), { refuse: () => reply });
      const { message } = await new ServiceClient(vscode, account).list(signal).catch((error) => error);
      lines.push(`${service}: ${message.replaceAll(recipientOf(account), 'X')}`);
    }
    lines.push('', '# Of the network');
    // No request leaves the test. There is one mock, because restoring a mock of a mock leaves the first one behind.
    const fetched = mock.method(globalThis, 'fetch');
    for (const [message, code] of OF_NETWORKS) {
      const cause = Object.assign(new Error(message), { code });
      fetched.mock.mockImplementation(() => Promise.reject(new TypeError('fetch failed', { cause })));
      lines.push(await problemOf({ account: { service: 'openai', address: 'https://models.invalid/v1', key: KEY } }));
    }
    await expectText(new URL('./failures.txt', import.meta.url), lines);
  });
});
