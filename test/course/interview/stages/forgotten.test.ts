import assert from 'node:assert/strict';
import { forgottenFacts } from '../../../../src/course/interview/stages/forgotten.ts';

describe('an essential fact that the candidate never asked for', () => {
  const facts = [
    { id: 'full', essential: true, about: [], words: ['overbook'], question: 'Can we overbook?', answer: 'No.' },
  ];

  it('is forgotten', () => assert.deepEqual(forgottenFacts(facts, [], 'Find a site.'), facts));

  it("isn't forgotten if it was offered beside the answer to another one", () =>
    assert.deepEqual(forgottenFacts(facts, [{ facts: ['other'], offered: ['Can we overbook?'] }]), []));

  it("isn't forgotten if a part of a longer question may have asked for it", () => {
    const ask = (question) => forgottenFacts(facts, [{ question, facts: ['other'] }]);
    assert.deepEqual(ask('How many sites, how many guests, and may we overbook?'), []);
    assert.deepEqual(ask('How many sites, and how many guests?'), facts);
  });

  it("isn't forgotten if their summary states it", () =>
    assert.deepEqual(forgottenFacts(facts, [], 'Find a site. Never overbook.'), []));
});
