/**
 * A language model as the interviewer of a behavioral round. After each answer it says what it has heard, and asks the
 * next follow-up. A finding counts only with the candidate's own words.
 */
import * as v from 'valibot';
import { ABOUT_QUOTES, quoted } from '../interview/material.ts';
import { Words } from '../interview/quotes.ts';
import { extractJsonObjects } from '../interview/replies.ts';
import { POINTS } from './points.ts';
import { followUpsOn } from './round.ts';
import { STAR, starOf } from './stories.ts';
import { textOf, type Heard, type BehavioralRound } from './work.ts';

const MAX_FOLLOW_UPS = 4;

const Text = v.fallback(v.pipe(v.string(), v.trim()), '');
const Point = v.object({
  point: v.pipe(v.union([v.number(), v.string()]), v.transform(Number)),
  verdict: v.pipe(v.string(), v.toLowerCase(), v.picklist(['shown', 'missing', 'retracted'])),
  quote: Text,
  note: Text,
});
const Reply = v.object({ points: v.array(v.fallback(v.nullable(Point), null)), next: Text });

/** All that the model gets: one question, the story, and the follow-ups so far with their answers. */
export function followUpPrompt(round: BehavioralRound, question: number): string {
  const { question: asked, title, evidence } = round.asked[question]!;
  const star = starOf(round, `${question}/`);
  const exchanges = exchangesOn(round, question);
  const next =
    exchanges.length < MAX_FOLLOW_UPS
      ? '"next" is your next follow-up: one short question about the biggest gap or doubt, tied to what they said. Never ask what they have answered, and give no feedback. After two follow-ups, leave it empty if no gap is left.'
      : 'Leave "next" empty, because the time for this question is up.';
  return `You interview a senior software engineer about their past work. You are friendly, and hard to impress. ${ABOUT_QUOTES}

You asked: ${asked}
You listen for "${title}": ${evidence}

${[
  quoted(STAR.map(({ id, label }) => `${label}: ${star[id]}`).join('\n')),
  ...exchanges.map(({ ask, answer }) => `You asked: ${ask}\n${quoted(answer || '(no answer)')}`),
].join('\n\n')}

Report on each of these points:
${POINTS.map(({ title }, index) => `${index + 1}. ${title}`).join('\n')}

Reply with one JSON object and nothing else: {"points": [{"point": 1, "verdict": "shown", "quote": "…", "note": "…"}], "next": "…"}
- "verdict" is "shown" if they are concrete about it, "missing" if they are vague or silent, and "retracted" if a later answer takes it back or contradicts it.
- "quote" has the words that you go by, at least three, letter by letter. Leave it empty if the point is missing.
- "note" tells the candidate in one short sentence what is good, or what to do about it.
- ${next}`;
}

/** What the model has heard of a question, with its next follow-up. Undefined if the reply has no use. */
export function readFollowUp(round: BehavioralRound, question: number, reply: string): Heard | undefined {
  const { success, output } = v.safeParse(Reply, extractJsonObjects(reply).at(-1));
  if (!success) return undefined;
  const exchanges = exchangesOn(round, question);
  const story = new Words(Object.values(starOf(round, `${question}/`)));
  const answers = new Words(exchanges.map(({ answer }) => answer));
  const findings = POINTS.flatMap(({ title }, index): Heard['findings'] => {
    const { verdict, quote = '', note = '' } = output.points.findLast((each) => each?.point === index + 1) ?? {};
    if (verdict === 'missing') return [{ title, outcome: 'missing', quote: '', note }];
    const told = story.find(quote);
    const said = told ?? answers.find(quote);
    if (said === undefined) return [];
    return [{ title, outcome: verdict === 'retracted' ? verdict : told ? 'told' : 'when-asked', quote: said, note }];
  });
  const next = output.next !== '' && exchanges.length < MAX_FOLLOW_UPS ? [output.next] : [];
  return { followUps: [...exchanges.map(({ ask }) => ask), ...next], findings };
}

function exchangesOn(round: BehavioralRound, question: number): { ask: string; answer: string }[] {
  const followUps = round.heard?.[question] ? followUpsOn(round, question) : [];
  return followUps.map(({ ask, field }) => ({ ask, answer: textOf(round, field) }));
}
