import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import type { DistributedSystemsTopic } from '../../../src/course/pack/model.ts';
import { nodeFiles } from '../../../src/course/pack/node-files.ts';
import { entriesOf, SearchIndex } from '../../../src/course/pack/search.ts';
import { CORE, corePack } from './loaded.ts';

interface Asked {
  readonly query: string;
  readonly topic: string;
}

/** 114 of 120 and 54 of 60 were found when the second file was first tried. Any lesson's new words can move a close one. */
const MIN_FOUND = { 'symptoms.yaml': 110, 'symptoms-unseen.yaml': 51 };

describe('the search for a symptom in the built-in course', () => {
  let index: SearchIndex;
  let topics: readonly DistributedSystemsTopic[];

  before(async () => {
    const pack = await corePack();
    topics = pack.modules.flatMap((module) => module.topics);
    index = await SearchIndex.of(await entriesOf(pack, nodeFiles(CORE)));
  });

  const isFound = (query: string, topic: string): boolean =>
    index
      .find(query)
      .slice(0, 3)
      .some(({ entry }) => entry.topicId === topic);

  it('finds a design scenario by the product that it is known as', () => {
    assert.equal(index.find('eBay')[0]?.entry.itemId, 'online-auction');
  });

  it('finds every topic by each of its own symptoms, among the first three', () => {
    for (const { topicId, symptoms } of topics) {
      assert.ok(symptoms, `${topicId} has no symptoms.`);
      for (const symptom of symptoms) assert.ok(isFound(symptom, topicId), symptom);
    }
  });

  for (const [file, fewest] of Object.entries(MIN_FOUND))
    it(`finds the topic of most public questions among the first three: ${file}`, () => {
      const asked = parse(readFileSync(path.join(import.meta.dirname, file), 'utf8')) as readonly Asked[];
      const missed = asked.filter(({ query, topic }) => !isFound(query, topic)).map(({ query }) => query);
      assert.ok(asked.length - missed.length >= fewest, `Not found:\n${missed.join('\n')}`);
    });
});
