/** What a language model says in its review, before any of it is checked. A bad field costs only that field. */
import * as v from 'valibot';
import { extractJsonObjects } from './replies.ts';

/** The ways in which models spell a verdict, without case, spaces and punctuation. */
const VERDICTS = new Map<string, 'met' | 'partly' | 'missed'>([
  ...['met', 'fullymet'].map((word) => [word, 'met'] as const),
  ...['partly', 'partlymet', 'partial', 'partially', 'partiallymet'].map((word) => [word, 'partly'] as const),
  ...['missed', 'missing', 'notmet', 'unmet'].map((word) => [word, 'missed'] as const),
]);
const DECISIONS = new Map([
  ...['true', 'yes', 'hire'].map((word) => [word, true] as const),
  ...['false', 'no', 'nohire'].map((word) => [word, false] as const),
]);

const meaningIn = <Meaning>(words: ReadonlyMap<string, Meaning>) =>
  v.pipe(
    v.union([v.string(), v.boolean()]),
    v.transform((word) => words.get(`${word}`.toLowerCase().replaceAll(/[^a-z]/gu, ''))),
  );
const Text = v.fallback(v.pipe(v.string(), v.trim()), '');

const ClaimedPoint = v.object({
  point: v.pipe(v.union([v.number(), v.string()]), v.transform(Number), v.integer()),
  verdict: v.pipe(meaningIn(VERDICTS), v.picklist(['met', 'partly', 'missed'])),
  quote: Text,
  note: Text,
});
export type ClaimedPoint = v.InferOutput<typeof ClaimedPoint>;

const Part = v.object({
  points: v.fallback(v.array(v.unknown()), []),
  hire: v.fallback(v.optional(meaningIn(DECISIONS)), undefined),
  practice: v.fallback(v.array(Text), []),
  summary: Text,
});

export interface ReviewClaims {
  /** The claimed points, by their numbers in the prompt. */
  readonly points: ReadonlyMap<number, ClaimedPoint>;
  readonly hire: boolean | undefined;
  readonly practice: readonly string[];
  readonly summary: string;
}

/** What a language model's replies claim. Where the model says something twice, its last word counts. */
export function claimsIn(replies: readonly string[]): ReviewClaims {
  const objects = replies.flatMap(extractJsonObjects);
  const parts = objects.map((object) => v.parse(Part, object));
  // After a stray brace, points stand outside of their list.
  const points = objects
    .flatMap((object, index) => [object, ...parts[index]!.points])
    .map((entry) => v.safeParse(ClaimedPoint, entry))
    .flatMap((result) => (result.success ? [result.output] : []));
  return {
    points: new Map(points.map((entry) => [entry.point, entry])),
    hire: parts.findLast(({ hire }) => hire !== undefined)?.hire,
    practice: parts.findLast(({ practice }) => practice.length > 0)?.practice ?? [],
    summary: parts.findLast(({ summary }) => summary !== '')?.summary ?? '',
  };
}
