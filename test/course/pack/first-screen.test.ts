// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { coreOf } from '#course/pack/core.ts';
import { CORE, corePack } from './loaded.ts';

/** In a window of 1280 by 800, this many lines of text leave at least 200 pixels to the picture below them. */
const MAX_LINES = 16;
const CHARACTERS_PER_LINE = 80;

/** The lines of text above the first diagram or figure. The gap after a paragraph is half a line. */
function linesAbovePicture(lesson: string, scenes: readonly string[]): number {
  let lines = 0;
  for (const block of lesson.split('\n\n')) {
    if (block.startsWith('```mermaid')) return lines;
    const text = block.replaceAll(/\]\([^)]*\)|[[*]/g, '');
    const rows = /^(?:```|\||- |1\. )/.test(block) ? text.split('\n') : [text];
    for (const row of rows) lines += Math.ceil(row.length / CHARACTERS_PER_LINE);
    lines += block.startsWith('#') ? 2 : 0.5;
    if (scenes.some((id) => block.includes(`](simulation:${id})`))) return lines;
  }
  return Infinity;
}

describe('the built-in lessons', () => {
  it('have a diagram or a figure on their first screen', async () => {
    const topics = (await corePack()).modules.flatMap((module) => module.topics);
    const late = topics.flatMap((topic) => {
      const scenes = coreOf(topic).examples.map(({ simulationId }) => simulationId);
      const lines = linesAbovePicture(readFileSync(path.join(CORE, topic.lesson), 'utf8'), scenes);
      return lines > MAX_LINES ? [`${topic.topicId}: ${lines} lines`] : [];
    });
    assert.deepEqual(late, [], 'Move a diagram, or a link to a core scene, up to the opening story.');
  });

  it('play all their core scenes in place', async () => {
    const topics = (await corePack()).modules.flatMap((module) => module.topics);
    const unlinked = topics.flatMap((topic) => {
      const lesson = readFileSync(path.join(CORE, topic.lesson), 'utf8');
      return coreOf(topic)
        .examples.filter(({ simulationId }) => !lesson.includes(`](simulation:${simulationId})`))
        .map(({ simulationId }) => `${topic.topicId}/${simulationId}`);
    });
    assert.deepEqual(unlinked, [], 'Link to these scenes in their lessons.');
  });
});
