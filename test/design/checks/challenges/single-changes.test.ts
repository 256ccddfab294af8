// @tag second-half
/**
 * Makes every single change to the design that breaks in each load and incident, and lists those that then hold. A new
 * line is a new way to pass, so accept it only if an interviewer would accept that change as a fix. The runs
 * are rough, so a number that is close to a limit may hold here, and still break in a mock.
 */
import assert from 'node:assert/strict';
import { designDrillsOf } from '#course/pack/design-drills/offered.ts';
import { AS_DRAWN } from '#shared/contract/design/challenge.ts';
import { corePack } from '../../../course/pack/loaded.ts';
import { expectText } from '#harness/expected.ts';
import { createPlayer, listChanges } from './single-changes.ts';

/** Further designs that break, by the challenge's name and their own. */
const OTHERS = {
  'notifications/campaign, with one queue': {
    drawing: 'flowchart LR\n teams[Clients] --> api[API] --> queue[[SQS FIFO]] --> sender[Worker] --> mail[SendGrid]',
    answers: { 'rate-limit queue': '1500' },
  },
  'notifications/campaign, without a queue': {
    drawing: 'flowchart LR\n teams[Clients] --> api[API] --> mail[SendGrid]',
  },
  'llm-chat/spike, with two queues': {
    drawing:
      'flowchart LR\n users[Users] --> chat[Chat service] --> paid[[Paid queue]] & free[[Free queue]] --> gpus[Inference worker, strict priority]',
    answers: { 'rate-limit free': 'none' },
  },
  'llm-chat/spike, without a queue': {
    drawing: 'flowchart LR\n users[Users] --> chat[Chat service] --> gpus[vLLM servers]',
  },
  'parcel-lockers/texts-down, with Pub/Sub': {
    drawing:
      'flowchart LR\n sites[Locker clients] --> api[Event service] --> bus[Redis Pub/Sub] --> sender[Worker] --> sms[Twilio]',
  },
  'recommendations/slow-ranking, without a fallback': {
    drawing: 'flowchart LR\n users[Shoppers] --> api[API] --> ranker[Ranking service]',
    answers: { 'timeout ranker': 'none' },
  },
};

function listStarts(pack) {
  const challenges = new Map(
    pack.modules
      .flatMap(({ topics }) => topics)
      .flatMap(({ questions }) => questions)
      .flatMap(({ questionId, challenges: own = [] }) =>
        own.filter(({ proofs }) => proofs).map((challenge) => [`${questionId}/${challenge.id}`, challenge]),
      ),
  );
  const startOf = (name, { drawing, ...approach }) => ({
    name,
    input: {
      challenge: challenges.get(name.split(',')[0]),
      text: drawing,
      approach: { ...AS_DRAWN, ...approach },
      variant: 0,
    },
  });
  return [
    ...[...challenges].map(([name, { proofs }]) => startOf(name, proofs.tempting)),
    ...Object.entries(OTHERS).map(([name, design]) => startOf(name, design)),
    ...designDrillsOf([pack])
      .filter(({ test }) => test.kind !== 'race')
      .map(({ drillId, test, given }) => ({
        name: `drill ${drillId}`,
        input: { ...given, challenge: test, variant: 0 },
        isDrill: true,
      })),
  ];
}

describe('the single changes to a design that breaks', () => {
  it('hold only where they are a fix', async () => {
    const lines = listStarts(await corePack()).flatMap(({ name, input, isDrill }) => {
      const holds = createPlayer();
      assert.ok(!holds(input), `${name} holds without any change.`);
      const fixes = listChanges(input, isDrill).flatMap(({ name: change, values, make }) => {
        const holding = values.filter((value) => holds(make(value)));
        return holding.length === 0 ? [] : `  ${[change, holding.join(', ')].filter(Boolean).join(': ')}`;
      });
      return [name, ...fixes];
    });
    await expectText(new URL('single-changes.txt', import.meta.url), lines);
  }).timeout(30 * 60_000);
});
