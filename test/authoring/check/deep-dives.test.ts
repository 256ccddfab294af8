// @tag slow
import assert from 'node:assert/strict';
import { checkDeepDives, findFlaws, findGiveaways } from '#authoring/check/deep-dives.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { choice, DIVE, sampleDive } from '../../course/pack/deep-dives/sample.ts';
import { CORE, corePack } from '../../course/pack/loaded.ts';

describe('the check for deep dives that guessing passes', () => {
  const messagesWith = (...probes: readonly { readonly id: string }[]): string => {
    const kept = DIVE.probes.filter(({ id }) => !probes.some((probe) => probe.id === id));
    const giveaways = findGiveaways(sampleDive({}, { probes: [...kept, ...probes] }));
    return giveaways.map(({ message }) => message).join('\n');
  };

  it('finds approaches of very different lengths, but minds no length of a strong answer', () => {
    const approaches = DIVE.approaches.with(0, { ...DIVE.approaches[0], says: 'I queue all of them durably.' });
    assert.match(findGiveaways(sampleDive({}, { approaches }))[0].message, /approaches differ too much/);
    assert.equal(messagesWith(choice('a', 'A much longer answer than the others.')), '');
  });

  it('allows an approach without a sum, but no question that contains its answer', () => {
    assert.equal(messagesWith(choice('backlog')), '');
    const printed = { id: 'backlog', ask: 'Of {rate}?', number: 'rate', hint: 'All.', because: 'So.' };
    assert.match(messagesWith(printed), /contains its answer/);
  });

  it('tries the numbers that a retake can draw', () => {
    const flawsWith = (use: object) =>
      findFlaws(sampleDive(use))
        .map(({ message }) => message)
        .join('\n');
    const varied = { vary: { rate: [50, 200] }, goals: { 'buffer/backlog': 6000 } };
    assert.match(flawsWith(varied), /comes to 12,000, but the goal is at most 6,000/);
    assert.doesNotMatch(flawsWith({ ...varied, unfit: { buffer: 'Too slow.' } }), /the goal/);
    assert.match(flawsWith({ vary: { rate: [0, 50] } }), /no positive result/);
  });

  it('finds nothing in the built-in course', async () => {
    const pack = await corePack();
    assert.ok(pack.deepDives);
    const messages = [];
    await checkDeepDives(nodeFiles(CORE), pack, (_file, _at, message) => void messages.push(message));
    assert.deepEqual(messages, []);
  });
});
