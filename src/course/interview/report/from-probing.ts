/** The challenges of an interview, from its findings, its flow and its deep dives. */
import type { ChallengeRecord } from '../challenges/record.ts';
import type { Interview } from '../interview.ts';
import { isSafe } from '../probing/flow-check.ts';
import { recordOf } from '../walkthrough/walkthroughs.ts';

const BY_HELP = { none: 'held', question: 'fixed when asked', counterexample: 'fixed with a hint' } as const;
const BY_RATING = { strong: 'held', solid: 'fixed with a hint', weak: 'unsolved' } as const;

export function* recordsOf({ state, drawn }: Interview): Iterable<ChallengeRecord> {
  const named = (id: string, title: string) => ({ id, title, subject: title, defining: false, variant: 0 });
  for (const { id, statement } of recordOf(state.walkthroughs, drawn).problems)
    yield { ...named(id, 'Your drawing'), kind: 'incident', standing: 'unsolved', fact: statement };
  const { design = '', flow, unsafe, done = [] } = state.probing ?? {};
  if (flow) {
    const { report, help, mistake } = flow;
    const standing = isSafe(flow) ? BY_HELP[help] : report?.verdict === 'undecided' ? 'not checked' : 'unsolved';
    const fact = report?.summary ?? 'You gave no steps.';
    yield {
      ...named('flow', 'Races'),
      kind: 'race',
      standing,
      fact,
      mistake,
      unsafe,
      flow: report && { text: design, report },
    };
  }
  for (const { outcome: dive } of done) {
    const unaided = dive.answers.filter(({ result }) => result === 'unaided').length;
    const fact = `You answered ${unaided} of ${dive.answers.length} follow-up questions unaided.`;
    yield { ...named(dive.dive, dive.title), kind: 'dive', standing: BY_RATING[dive.rating], fact, dive };
  }
}
