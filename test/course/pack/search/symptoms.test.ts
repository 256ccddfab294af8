// @tag second-half
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import type { DistributedSystemsTopic } from '#course/pack/model.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { loadSearchEntries } from '#course/pack/search/entries.ts';
import { SearchIndex } from '#course/pack/search/search.ts';
import { questionList } from '#course/practice/question-list.ts';
import { searchRows } from '#course/practice/question-search.ts';
import { NO_PROGRESS } from '#course/progress/progress.ts';
import { CORE, corePack } from '../loaded.ts';

interface Asked {
  readonly query: string;
  readonly topic: string;
}

const askedIn = (file: string) => parse(readFileSync(path.join(import.meta.dirname, file), 'utf8')) as readonly Asked[];

describe('the search in the built-in course', () => {
  let index: SearchIndex;
  let ofSymptoms: SearchIndex;
  let topics: readonly DistributedSystemsTopic[];

  before(async () => {
    const pack = await corePack();
    topics = pack.modules.flatMap((module) => module.topics);
    const entries = await loadSearchEntries(pack, nodeFiles(CORE));
    index = await SearchIndex.of(entries);
    ofSymptoms = await SearchIndex.of(entries.flatMap((entry) => (entry.symptoms ? { ...entry, text: '' } : [])));
  });

  const isFound = (query: string, topic: string, among = index): boolean =>
    among
      .find(query)
      .slice(0, 3)
      .some(({ entry }) => entry.topicId === topic);

  it('finds a design scenario by the product that it is known as', () => {
    assert.equal(index.find('eBay')[0]?.entry.itemId, 'online-auction');
  });

  for (const [query, name] of [
    ['Figure 8', 'core/raft/why-figure-8'],
    ['why is Paxos safe', 'core/paxos/why-paxos-is-safe'],
  ])
    it(`finds an argument first among the interview questions for "${query}"`, async () => {
      const { rows } = questionList([await corePack()], NO_PROGRESS, []);
      assert.equal(searchRows(index, rows, query)[0]?.name, name);
    });

  const unseen = askedIn('symptoms-unseen.yaml');
  // Any lesson's new words can change a close ranking, so each floor is a little below what the search finds.
  for (const [kind, fewest, asked] of [
    ['questions', 41, askedIn('pasted-questions.yaml')],
    ['typed symptoms', 13, askedIn('typed-symptoms.yaml')],
    ['unseen symptoms', 43, unseen],
    ['unseen symptoms that ask why', 43, unseen.map((each) => ({ ...each, query: `Why ${each.query}?` }))],
    ['short keywords', 44, askedIn('keywords.yaml')],
  ] as const)
    it(`starts with a fitting topic for most ${kind}`, () => {
      const missed = asked.flatMap(({ query, topic, topics: fitting = [topic] }) => {
        const first = index.find(query)[0]?.entry.topicId;
        return fitting.includes(first) ? [] : `${query} → ${first}`;
      });
      assert.ok(asked.length - missed.length >= fewest, `These start with another topic:\n${missed.join('\n')}`);
    });

  it('finds every topic by each of its own symptoms, among the first three', () => {
    for (const { topicId, symptoms } of topics) {
      assert.ok(symptoms, `${topicId} has no symptoms.`);
      for (const symptom of symptoms) assert.ok(isFound(symptom, topicId), symptom);
    }
  });

  const expectFound = (fewest: number, asked: readonly Asked[], among: SearchIndex): void => {
    const missed = asked.filter(({ query, topic }) => !isFound(query, topic, among)).map(({ query }) => query);
    assert.ok(
      asked.length - missed.length >= fewest,
      `Improve the ranking, the synonyms or the topics' symptoms, and leave the lessons alone. Not found:\n${missed.join('\n')}`,
    );
  };

  // These questions shaped the symptoms and the synonyms, so they test those alone. No lesson's wording can change a
  // question's rank.
  it('finds the topic of most public questions among the first three, by its symptoms', () =>
    expectFound(112, askedIn('symptoms.yaml'), ofSymptoms));

  // Any lesson's new words can change a close ranking, so the floor is well below what the search finds.
  it('finds the topic of most unseen questions among the first three, in the whole course', () =>
    expectFound(51, unseen, index));
});
