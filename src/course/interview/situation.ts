/** Where an interview stands, for the language model that leads or reviews it. */
import type { Situation } from './briefing.ts';
import { ownWordsIn } from './challenges/round.ts';
import { transcriptOf } from './conversation.ts';
import { quoted, type Answered } from './material.ts';
import type { Interview } from './interview.ts';

const MINUTE = 60_000;

export function situationOf(interview: Interview): Situation {
  const { dives, endsAt } = interview.set;
  const minutesLeft = Math.ceil(((endsAt ?? 0) - interview.context.now) / MINUTE);
  return { minutesLeft, dives, findings: interview.design === '' ? undefined : findingsIn(interview) };
}

function findingsIn({ challenges }: Interview): string {
  const results = challenges.map(({ title, standing, fact }) => `${title}: ${standing}. ${fact}`);
  return results.join('\n') || 'Nothing has checked the drawing yet.';
}

/** The written answers, for somebody who reviews them. What was typed in the deep dives belongs to the scenario's. */
export function writtenIn(interview: Interview): Answered[] {
  const { entries } = interview;
  const { conversation } = interview.state;
  const inDives = ownWordsIn(interview.state);
  const spoken = conversation && transcriptOf(conversation.said) + (inDives && `\n\n${quoted(inDives)}`);
  return interview.answers.written(spoken).map((step, place) => {
    const design = place === 0 ? interview.design : entries.find(({ id }) => id === step.id)?.design;
    const hasDives = inDives !== '' && (place === 0 || step.transcript !== undefined);
    const isChecked = place === 0 && interview.challenges.length > 0;
    return {
      ...step,
      ...(hasDives && { answer: `${step.answer}\n\n${inDives}` }),
      ...(design && { design }),
      ...(isChecked && { happened: findingsIn(interview) }),
    };
  });
}
