/** Plays challenges on a drawing that comes without its author, with answers from the command line. */
import {
  MECHANISM_IDS,
  NO_BOX,
  type Approach,
  type ChallengeResult,
  type ChallengeSetup,
} from '../../../shared/contract/challenge.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import type { RunChallenge } from './challenge.ts';
import { playChallenge } from './play.ts';
import { setUpChallenge } from './setup.ts';

export interface PlayedChallenge
  extends
    Pick<RunChallenge, 'id' | 'title'>,
    Pick<ChallengeResult, 'outcome' | 'fact' | 'notes'>,
    Pick<ChallengeSetup, 'questions' | 'paths' | 'givens'> {
  /** Whether the boxes and choices are the author's answers, and not our reading. */
  readonly isConfirmed: boolean;
}

const PATH = 'path ';

/** Whether an answer's id, such as `noon.stock`, is meant for this challenge. */
export function isAnswerTo({ id }: { readonly id: string }, answerId: string): boolean {
  return answerId.startsWith(`${id}.`);
}

/**
 * Plays one challenge, and returns its result with what it rests on.
 * @param answers `ID.QUESTION`, `ID.MECHANISM BOX` or `ID.path OPERATION`, each with its value
 * @throws UserError for an answer that the challenge doesn't take
 */
export function playUnattended(
  text: string,
  challenge: RunChallenge,
  answers: Readonly<Record<string, string>>,
): PlayedChallenge {
  const { id, title } = challenge;
  const own = Object.entries(answers).flatMap(([key, value]) =>
    isAnswerTo(challenge, key) ? { key: key.slice(id.length + 1), value } : [],
  );
  const input = { text, challenge, variant: 0, approach: approachOf(own) };
  const setup = setUpChallenge(input);
  const { questions, paths, givens } = setup;
  const refused = own.find(({ key }) => !takes(setup, key));
  if (refused)
    throw new UserError(
      `The challenge "${id}" doesn’t take "${refused.key}=${refused.value}".`,
      'Run without it to see the open questions, and answer those first.',
    );
  const { outcome, fact, notes } = playChallenge(input);
  const isConfirmed =
    questions.every(({ answer }) => answer?.source === 'candidate') ||
    questions.some(({ answer }) => answer?.value === NO_BOX);
  return { id, title, outcome, fact, notes, questions, paths, givens, isConfirmed };
}

function approachOf(answers: readonly { readonly key: string; readonly value: string }[]): Approach {
  const paths = answers.filter(({ key }) => key.startsWith(PATH));
  return {
    answers: Object.fromEntries(answers.map(({ key, value }) => [key, value])),
    paths: Object.fromEntries(paths.map(({ key, value }) => [key.slice(PATH.length), value.split(/\s*,\s*/)])),
    mechanisms: answers.flatMap(({ key, value }) => {
      const [name, box] = key.split(' ');
      const mechanism = MECHANISM_IDS.find((each) => each === name);
      return mechanism && box && !['none', 'no', 'off'].includes(value) ? { mechanism, box, value } : [];
    }),
  };
}

function takes({ questions, paths, mechanisms }: ChallengeSetup, key: string): boolean {
  return (
    questions.some(({ id, answer }) => id === key && answer?.source === 'candidate') ||
    paths.some(({ operation }) => key === PATH + operation) ||
    mechanisms.some(({ id, boxes }) => boxes.some((box) => key === `${id} ${box.id}`))
  );
}
