/** Reads an API as people write it on a whiteboard, and makes its endpoints the operations of the walkthrough. */
import type { Conditions } from '../../../shared/contract/conditions.ts';
import type { ApiReading } from '../../../shared/contract/stages.ts';
import { affirms, clausesOf } from '../../../simulation/designs/model/mentions.ts';

type Request = Conditions['requests'][number];

interface Endpoint {
  /** Such as `GET /links/{code}` or `sendMessage()`. */
  readonly name: string;
  /** The whole line, which may say what it is for. */
  readonly line: string;
}

/** The walkthrough has to end in time. */
const MAX_EXTRA_OPERATIONS = 2;
const LONGEST_NAME = 60;

const HTTP = /\b(GET|POST|PUT|PATCH|DELETE|HEAD|WSS?)\b[\s:`*|]+(?:\w+:\/\/[^\s/]+)?(\/[^\s?,;"“”`|()]*)/iu;
/** A function or an RPC at the start of its line, perhaps after a bullet or a return type. */
const CALL = /^[\s\-*•`\d.)]*(?:(?:rpc|def|func|fn|function|[A-Za-z][\w<>[\]]*)\s+)??([A-Za-z_][\w.]*)\s?\(/u;
const READS = /^(?:GET|HEAD) |^(?:\w+\.)?(?:get|list|read|fetch|search|find|query|look|download|resolve|suggest)/iu;

function endpointsIn(text: string): Endpoint[] {
  const found = text.split(/\r\n?|\n/).flatMap((line) => {
    const [, method, path] = HTTP.exec(line) ?? [];
    const call = CALL.exec(line)?.[1];
    // A run's comments can't have a colon in a name.
    const name = path
      ? `${method!.toUpperCase()} ${path
          .replace(/[.:]+$/, '')
          .replaceAll(/:(\w+)/g, '{$1}')
          .replaceAll(':', '')}`
      : call && `${call}()`;
    return name ? { name: name.slice(0, LONGEST_NAME), line } : [];
  });
  return found.filter(({ name }, place) => found.findIndex((other) => other.name === name) === place);
}

/** For each operation, we propose the endpoint whose line says most about it. */
export function readApi(text: string, requests: readonly Request[]): ApiReading {
  const endpoints = endpointsIn(text);
  const pairs = requests
    .flatMap((request) => endpoints.map((endpoint) => ({ request, endpoint, fit: fitOf(request, endpoint) })))
    .filter(({ fit }) => fit > 0)
    .toSorted((one, other) => other.fit - one.fit);
  const served = new Map<string, string>();
  for (const { request, endpoint } of pairs)
    if (!served.has(request.name) && ![...served.values()].includes(endpoint.name))
      served.set(request.name, endpoint.name);
  return {
    endpoints: endpoints.map(({ name }) => name),
    operations: requests.map(({ name }) => ({ name, endpoint: served.get(name) ?? '' })),
  };
}

function fitOf({ name, words = [], does }: Request, endpoint: Endpoint): number {
  const [own, line] = [clausesOf(endpoint.name), clausesOf(endpoint.line)];
  const isSameKind = READS.test(endpoint.name) === (does === 'reads');
  const mentions = [name, ...words].filter((word) => affirms(line, [word])).length;
  return 3 * Number(affirms(own, [name])) + mentions + (isSameKind ? 1 : -2);
}

/**
 * Each operation gets its endpoint, which arrows may be labeled with. Other endpoints are walked through as well, but
 * with next to no load, because the question doesn't say how often they are called.
 * @param served by operation, as the candidate has confirmed it
 */
export function withEndpoints(
  conditions: Conditions,
  api: string,
  served: Readonly<Record<string, string>>,
): Conditions {
  const { load, requests } = conditions;
  const endpoints = endpointsIn(api).map(({ name }) => name);
  const own = requests.map((request): Request => {
    const endpoint = endpoints.find((name) => name === served[request.name]);
    return endpoint ? { ...request, endpoint, words: [...(request.words ?? []), endpoint] } : request;
  });
  const share = requests.reduce((sum, request) => sum + request.share, 0) / Math.max(load, 10_000);
  const extra = endpoints
    .filter((name) => !Object.values(served).includes(name))
    .slice(0, MAX_EXTRA_OPERATIONS)
    .map((name): Request => ({ name, endpoint: name, share, does: READS.test(name) ? 'reads' : 'writes' }));
  return { ...conditions, requests: [...own, ...extra] };
}
