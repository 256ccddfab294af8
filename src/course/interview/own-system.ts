/**
 * The question about a system that no pack knows, with the points that every design needs. Only interviews that an
 * earlier version stored use its prompt and its turns.
 */
import type { WrittenQuestion } from './material.ts';

/**
 * A design question about a system that the learner names.
 * @param typed such as `a parking app` or `Design a parking app.`
 */
export function ownSystem(typed: string): WrittenQuestion {
  // Markdown's marks would turn the name into something else.
  const words = typed.replaceAll(/[\\`*_[\]<>~\s]+/gu, ' ').trim();
  const name = words.replaceAll(/^(?:design|build) | (?=[,.:;!?] )|[ .!]+$/giu, '');
  return {
    questionId: 'own-system',
    kind: 'design',
    difficulty: 'advanced',
    prompt: `Design ${name}.

Choose the requirements and the numbers yourself. Your drawing is judged at the load that you give its users.`,
    rubric: [
      'Says what the system has to do and what it leaves out, or asks.',
      'Estimates the requests a second, on average and at the peak.',
      'Estimates how much data there is, and draws a conclusion from that.',
      'Names the hardest part of this system, and solves it.',
      'Says where the data lives, and by which key it is split.',
      'Says when a write is confirmed, and why it survives a crash from then on.',
      'Says what happens when a request is sent twice.',
      'Says which reads may be out of date, and what that buys.',
      'Names a failure, and what users notice.',
      'Names a measurement that would show that something is wrong.',
    ],
    essential: [2, 4, 6, 9],
    areas: {
      requirements: [1],
      estimation: [2, 3],
      'api-and-data': [5, 7],
      architecture: [4],
      failures: [6, 9, 10],
      'trade-offs': [8],
    },
    estimates: [],
    turns: [
      {
        prompt: 'Ten times as many people come. What gives way first, and what do you change?',
        estimates: [],
        rubric: ['Names the part that gives way first, and why.', "Says what to do where more servers don't help."],
        areas: { scaling: [1, 2] },
        solution:
          'Servers without state grow by adding more. Look for what exists only once: a primary, a hot key, a lock, the quota of a provider.',
      },
      {
        prompt: 'The store with your most important data is gone for a minute. Walk me through it.',
        estimates: [],
        rubric: ['Says what still works meanwhile.', 'Says how the system catches up without being overrun.'],
        areas: { failures: [1, 2] },
        solution:
          'Reads can come from a cache or a replica. Writes wait or fail, and users have to learn which. Afterward, retries need backoff and a limit, or they cause a second outage.',
      },
    ],
    solution:
      'There is no worked solution for a system of your own. A good answer settles the scope, lets the numbers choose the design, spends most of its time on the hardest part, and ends with how it fails.',
    references: [],
    mistakes: [],
    followUps: [],
  };
}
