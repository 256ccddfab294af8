/** What a reviewer gets of an interview. */
import { tellStanding } from '../../shared/contract/report.ts';
import type { ChallengeRecord } from './challenges/record.ts';
import { ownWordsIn } from './challenges/round.ts';
import { quoted, type Answered } from './material.ts';
import type { Interview } from './interview.ts';
import { answerOf, transcriptOf } from './talk/conversation.ts';

/** The written answers, for somebody who reviews them. What was typed in the deep dives belongs to the scenario's. */
export function writtenIn(interview: Interview): Answered[] {
  const { entries, said, isSpoken, challenges } = interview;
  const inDives = ownWordsIn(interview.state);
  const transcript = isSpoken ? transcriptOf(said) + (inDives && `\n\n${quoted(inDives)}`) : undefined;
  return interview.answers.written(transcript).map((step, place) => {
    const design = place === 0 ? interview.design : entries.find(({ id }) => id === step.id)?.design;
    const answer = step.transcript === undefined ? step.answer : answerOf(said);
    const hasDives = inDives !== '' && (place === 0 || step.transcript !== undefined);
    return {
      ...step,
      answer: hasDives ? `${answer}\n\n${inDives}` : answer,
      ...(design && { design }),
      ...(place === 0 && challenges.length > 0 && { happened: challenges.map(tellChallenge).join('\n') }),
    };
  });
}

function tellChallenge({ title, standing, fact, mistake }: ChallengeRecord): string {
  const before = mistake === undefined || fact.includes(mistake) ? '' : ` What went wrong first: ${mistake}`;
  return `${title}: ${tellStanding(standing)}. ${fact}${before}`;
}
