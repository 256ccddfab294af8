/** What the interviewer can do besides talking. An action is JSON at the end of a reply, so it needs no tool calls. */
import * as v from 'valibot';
import { FLOW_FAULTS } from '../../../shared/contract/flow/flow.ts';
import { extractJsonObjects } from '../replies.ts';
import { Situation } from './situation.ts';

const InterviewerAction = v.variant('do', [
  ...Situation.options,
  v.object({ do: v.picklist(['rerun', 'correct', 'show']), run: v.number() }),
  v.object({ do: v.literal('end') }),
]);
export type InterviewerAction = v.InferOutput<typeof InterviewerAction>;

/** The examples are from a library, which no scenario is about. */
export const ABOUT_ACTIONS = `# How to act

To act, end your reply with one JSON object on a line of its own. The candidate doesn't see it. Before a run, say one short sentence at most, such as "Let's see." Ask nothing, and promise no run: you get the result, or the reason why there is none, and speak again right away.

You write only the situation. A translator who doesn't know your brief writes down the design, from the candidate's own words and their board, which may be empty. So they must have said how it works, step by step. Nothing that you say becomes a part of their design.

- One of the brief's tests: {"do": "test", "id": "…"}. For a race, you may add "operations" and "faults" to run only those, and "promise" with the number of the one that you asked about.
- A race of your own:
{"do": "race", "title": "Two readers, one copy", "topic": "isolation", "tables": [{"name": "book", "columns": ["id", "copies"], "rows": [[1, 1]]}, {"name": "loan", "columns": ["book_id", "reader"]}], "requests": ["lend x2"], "promises": [{"holds": "count(loan) <= 1", "harm": "Two readers get the last copy."}], "faults": ["race"]}
  - Use the candidate's own tables, columns and states, and only those that matter. A column "id" is the primary key. For Redis, give "keys": [{"name": "copies", "value": 1}].
  - "requests" are operations that the candidate has described: "lend x2", "bid(amount = 10 | 20)", "renew(user = 'Kim')", "sweep, afterward". Their consumers, polling workers and reconciliation jobs join by themselves, so don't list those. Name calls to outside services in "calls": ["charge"]. Put what happens outside their design into "others": [{"heading": "recall", "statements": ["update book set copies = 0 where id = 1"]}].
  - A promise has to hold at the end. Its terms are count(t where …), sum(t.column), t[1].column, get(key), succeeded(lend), failed(lend), calls(charge) and charged, with comparisons, and, or, not and "A only if B". Put the one that you asked about first.
  - Faults: ${FLOW_FAULTS.join(', ')}. With "lock expiry", a lease or a hold may run out at any moment, and "failover" strikes a store with a replica or a standby.
- A load or an outage of your own, which lasts a minute or two:
{"do": "load", "title": "The catalog gets slow", "topic": "circuit-breaker", "boxes": [{"id": "catalog", "is": "the catalog provider", "seconds": 0.2}, {"id": "loans", "is": "the store of loans", "servers": 1, "rate": 5000}], "requests": [{"name": "lend", "does": "writes", "rate": 300, "reaches": ["loans"], "promise": {"errors": 0.01, "p99": 1}}, {"name": "search", "does": "reads", "rate": 200, "reaches": ["catalog"], "waits": true}], "threads": 400, "fault": {"box": "catalog", "is": "slow", "seconds": 8}}
  - "is" names a box in a few words. A box has only the limits that you give it: "seconds" for a call, "rate" for each of its "servers" (leave those out to use the candidate's count), "key" for the rate on one key, and "quota". Tell the candidate those numbers first, or else add "assumed": true, so that a break is only a remark.
  - List the most urgent request first, and name each in one or two words. "hot" is its share on one key. "cacheable" is the share that any cache on its path will answer, so give it only if they cache this very data. "waits" says that it may be delayed or shed. A "promise" has a share of "errors", seconds for "p99" or until the work is "done", a "rate" that has to succeed, or "kept": true for confirmed writes.
  - A fault is "slow" (each call takes so many seconds), "down" or a "failover" (for so many seconds). It's optional, and so are the "threads" of each service.
- After a fix, repeat a run's situation: {"do": "rerun", "run": 1}. If the candidate says that a run misread them, replace it: {"do": "correct", "run": 1}.
- Play a run on their board, along with your words: {"do": "show", "run": 1}.
- When they ask for their feedback, or the time is up and they have summed up: {"do": "end"}. Say only a word of thanks with it. You are then asked for the feedback.

"topic" is the id of the topic that teaches a what-if. Keep a what-if's title when you repeat it with changes.`;

/** Where an object with a quoted key begins, along with the code fence that models like to put before it. */
const DATA = /(?:```\w*\s*)?\{\s*["“]\w+["”]\s*:/gu;
/** The same while it's still arriving. */
const PARTIAL_DATA = /(?:`{1,3}\w*\s*)?(?:\{\s*(?:["“]\w*["”]?\s*)?)?$/u;

export interface InterviewerReply {
  /** What the candidate hears. */
  readonly words: string;
  /** The object at its end, if it has one with the wanted key. */
  readonly data: Readonly<Record<string, unknown>> | undefined;
}

/** Separates a reply's words from its data. Other JSON, such as an example of a request's body, is a part of the words. */
export function splitReply(reply: string, key: string): InterviewerReply {
  for (const { index } of reply.matchAll(DATA)) {
    const [data] = extractJsonObjects(reply.slice(index));
    if (data && key in data) return { words: reply.slice(0, index).trim(), data };
  }
  return { words: reply.trim(), data: undefined };
}

/** The words of a reply that is still arriving. They end at any JSON, because its keys aren't known yet. */
export function wordsSoFar(partial: string): string {
  const start = partial.search(DATA);
  return (start === -1 ? partial.replace(PARTIAL_DATA, '') : partial.slice(0, start)).trim();
}

/** Returns the action, or what is wrong with it. */
export function parseAction(data: unknown): InterviewerAction | string {
  const { success, output, issues } = v.safeParse(InterviewerAction, data);
  return success ? output : issues.map((issue) => `${v.getDotPath(issue) ?? 'do'}: ${issue.message}`).join(' ');
}
