import assert from 'node:assert/strict';
import { focusOnStory } from '../../../../../webviews/simulation/views/network/still.ts';

const majority = { text: '2 of 3' };
const story = { steps: [{ arrows: [{ id: 1 }, { id: 2 }] }], majority };
const view = { story, nodes: [{ node: 0, tally: {} }], voters: {}, flights: [] };
const focus = (changes = {}) => focusOnStory({ ...view, ...changes });

describe('a still of the network view', () => {
  it('keeps only the story’s messages that are in flight, as dots', () => {
    const flights = [
      { id: 1, fate: 'arrived', weight: 'current' },
      { id: 2, fate: 'in flight', weight: 'current' },
      { id: 3, fate: 'in flight', weight: 'normal' },
    ];
    assert.deepEqual(focus({ flights }).flights, [{ id: 2, fate: 'in flight', weight: 'routine' }]);
    assert.deepEqual(focus({ flights, story: undefined }).flights, flights);
  });

  it('keeps a card only if it lasts or is a close-up', () => {
    const cards = [{ lines: [{}] }, { lines: [{}], isLasting: true }, { lines: [{}, { strips: [] }] }];
    assert.deepEqual(
      cards.map((reasoning) => 'reasoning' in focus({ reasoning })),
      [false, true, true],
    );
  });

  it('tells a majority once', () => {
    assert.deepEqual(focus(), { story, nodes: [{ node: 0 }], flights: [] });
    assert.equal(focus({ quorums: [null] }).story.majority, majority);
    assert.equal(focus({ quorums: [{}, null] }).story.majority, undefined);
    assert.deepEqual(focus({ story: { steps: [] } }).nodes, view.nodes);
  });
});
