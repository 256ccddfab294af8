/** Some boxes treat their arrows in a way that the author may not have in mind. This finds those arrows. */
import type { Guess } from './directions.ts';
import type { Edge } from './flowchart.ts';
import type { Graph } from './graph.ts';
import { isCheck, isOnward, oneLine, withoutNumber, wordsOf } from './labels.ts';

/** A condition, a path, or one of several conversions. */
const CASE = /^(?:(?:if|when|else|otherwise|unless)\b|\/\w|\S+ ?→ ?\S+$)/i;
const NOW_AND_THEN = /\b(?:aggregates|batche[sd]|periodic|hourly|nightly|disable)/i;
const OPTIONAL = /\boptional\b/i;
const METHOD = /^(?:GET|POST|PUT|PATCH|DELETE)\b/;

const LIST_THEM = 'list the arrows of each kind of request in a "%% request" comment.';

const READ_THROUGH: Guess = {
  takenFor: 'the call after a cache miss',
  remedy: 'If the service reads the cache, turn the arrow around. Otherwise, label it "miss".',
};
const ONLY_SOME: Guess = {
  takenFor: 'part of every request',
  remedy: `To leave out a rare call, draw it as --x. To choose between calls, ${LIST_THEM}`,
  isAboutWays: true,
};
const SAME_REQUESTS: Guess = {
  takenFor: 'one kind of request, which makes all calls of that service',
  remedy: `To tell your requests apart, ${LIST_THEM}`,
  isAboutWays: true,
};
const EVERY_COPY: Guess = {
  takenFor: 'calls that each request makes',
  remedy: 'If a request goes to only one of the copies, draw them as one box, such as "Worker x3".',
  isAboutWays: true,
};
const JOIN: Guess = {
  takenFor: 'separate calls',
  remedy: 'If they are steps that join, keep only one of these arrows.',
};

/** @param isQuestion whether its label asks for something, as "miss" does */
export function guessAbout(edge: Edge, graph: Graph, isQuestion: boolean): Guess | undefined {
  const { from, to, link } = edge;
  if (graph.kind(from) === 'cache' && graph.kind(to) === 'service')
    return link.stroke === 'dotted' || isQuestion ? undefined : READ_THROUGH;
  if (['balancer', 'gateway'].includes(graph.kind(from))) return guessAtRouter(edge, graph);
  if (hasSeveralMethods(edge, graph)) return SAME_REQUESTS;
  return graph.behavior(from) === 'server' ? guessAtServer(edge, graph) : undefined;
}

const besides = ({ from, to }: Edge, graph: Graph): readonly string[] =>
  graph.outOf(from).flatMap((other) => (other.to === to ? [] : [other.to]));

function guessAtRouter(edge: Edge, graph: Graph): Guess | undefined {
  const others = besides(edge, graph);
  const leadsOn = (id: string): boolean => isOnward(graph.label(id));
  const isAside = isCheck(edge.link) || (!leadsOn(edge.to) && others.some(leadsOn));
  const remedy = `If each request makes this call and then goes on, add: %% ${edge.from}: service`;
  return isAside && others.length > 0 ? { takenFor: 'one of the ways that a request can take', remedy } : undefined;
}

function guessAtServer(edge: Edge, graph: Graph): Guess | undefined {
  const { to, link } = edge;
  const others = besides(edge, graph);
  if (NOW_AND_THEN.test(link.label) || (others.length > 0 && isAlternative(edge, graph))) return ONLY_SOME;
  if (graph.behavior(to) !== 'server') return undefined;
  if (others.some((other) => areCopies(graph.label(other), graph.label(to)))) return EVERY_COPY;
  return isJoin(to, graph) ? JOIN : undefined;
}

function isAlternative({ to, link }: Edge, graph: Graph): boolean {
  const target = oneLine(graph.label(to));
  const isOptional = graph.behavior(to) === 'server' && OPTIONAL.test(`${link.label} ${target}`);
  return CASE.test(link.label) || isOptional || (graph.kind(to) === 'service' && / endpoint$/i.test(target));
}

const areCopies = (one: string, other: string): boolean =>
  one !== other && withoutNumber(wordsOf(one)) === withoutNumber(wordsOf(other));

/** Whether a GET and a POST, for example, both lead to a service that has a choice of calls. */
function hasSeveralMethods({ from, to, link }: Edge, graph: Graph): boolean {
  const methodOf = (label: string): string | undefined => METHOD.exec(label)?.[0];
  const methods = new Set(graph.into(to).flatMap((other) => (other.from === from && methodOf(other.link.label)) || []));
  return METHOD.test(link.label) && methods.size > 1 && graph.kind(to) === 'service' && graph.outOf(to).length > 2;
}

/** Whether several boxes that may be mere steps lead to a service. */
function isJoin(id: string, graph: Graph): boolean {
  const mayBeStep = (box: string): boolean => graph.kind(box) === 'service' && graph.roles.get(box)!.isGuess;
  return (
    graph.kind(id) === 'service' && graph.into(id).length > 2 && graph.into(id).every(({ from }) => mayBeStep(from))
  );
}
