/** Where an interview stands, for the language model that leads or reviews it. */
import type { Situation } from './briefing.ts';
import { transcriptOf } from './conversation.ts';
import { quoted, type Answered } from './material.ts';
import { ownWordsIn } from './probing/probing.ts';
import { recordInWords } from './walkthrough/design-record.ts';
import type { Interview } from './interview.ts';
import { recordOf } from './walkthrough/walkthroughs.ts';

const MINUTE = 60_000;

export function situationOf(interview: Interview): Situation {
  const { dives, endsAt } = interview.set;
  const minutesLeft = Math.ceil(((endsAt ?? 0) - interview.context.now) / MINUTE);
  const [entry] = interview.entries;
  if (!entry?.design) return { minutesLeft, dives, findings: undefined };
  const paths = Object.entries(interview.state.walkthroughs[entry.id]?.confirmed.paths ?? {}).map(
    ([name, path]) => `Confirmed path of "${name}": ${path.join(' → ')}`,
  );
  return { minutesLeft, dives, findings: [findingsIn(interview), ...paths].join('\n') };
}

/** What our checks have shown so far. */
export function findingsIn(interview: Interview): string {
  const depth = interview.challenges.map(({ title, standing, fact }) => `${title}: ${standing}. ${fact}`);
  return [recordInWords(recordOf(interview.state.walkthroughs, interview.drawn)), ...depth].join('\n');
}

/** The written answers, for somebody who reviews them. What was typed in the deep dives belongs to the scenario's. */
export function writtenIn(interview: Interview): Answered[] {
  const { entries } = interview;
  const { conversation, probing, walkthroughs } = interview.state;
  const inDives = probing ? ownWordsIn(probing) : '';
  const spoken = conversation && transcriptOf(conversation.said) + (inDives && `\n\n${quoted(inDives)}`);
  return interview.answers.written(spoken).map((step, place) => {
    const design = entries.find(({ id }) => id === step.id)?.design;
    const hasDives = inDives !== '' && (place === 0 || step.transcript !== undefined);
    const isChecked = place === 0 && (step.id in walkthroughs || interview.challenges.length > 0);
    return {
      ...step,
      ...(hasDives && { answer: `${step.answer}\n\n${inDives}` }),
      ...(design && { design, ...(isChecked && { happened: findingsIn(interview) }) }),
    };
  });
}
