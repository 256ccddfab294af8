// @tag slow
/** The cards that the scenes and guides of the course name. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import * as v from 'valibot';
import { Card, withOwnCards } from '#shared/contract/simulation/cards.ts';
import { buildSavedSession } from '#simulation/scenario/session.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { createSession, restoreSession } from '#harness/sessions.ts';
import { sceneOfFile } from '#harness/scenes.ts';

const topics = new URL('../../../exercises/core/topics/', import.meta.url);
const read = (file: string): string => readFileSync(new URL(file, topics), 'utf8');

describe('cards', () => {
  it('are named by kind, chart or property', () => {
    const names = ['verdict', 'chart:Copies moved', 'violation:consistent', 'chart', 'chart:', 'Verdict', 'verdicts'];
    assert.deepEqual(
      names.filter((name) => v.is(Card, name)),
      names.slice(0, 3),
    );
  });

  it('include the key ranges only if those are named', async () => {
    const view = await createSession('dynamodb').seek({ step: 1 });
    const shown = (card: string) => withOwnCards({ ...view, cards: [card] }).elements.ranges.length;
    assert.deepEqual([shown('ranges'), shown('tables')], [1, 0]);
  });

  it('that a scene of the course names appear in its run', async () => {
    let checked = 0;
    for (const topic of readdirSync(topics)) {
      const { scenes = [] } = JSON.parse(read(`${topic}/topic.json`)) as {
        scenes?: { id: string; cards?: string[] }[];
      };
      for (const { id, cards = [] } of scenes) {
        const named = cards.filter((card) => card.includes(':'));
        if (named.length === 0) continue;
        const scene = sceneOfFile(new URL(`${topic}/scenarios/${id}.dsim`, topics));
        const played = carryOut(scene, scene.seeds.first);
        const end = await restoreSession(buildSavedSession(scene, scene.seeds.first, played)).seek({
          step: played.run.steps,
        });
        for (const card of named) {
          const { elements, violations } = withOwnCards({ ...end, cards: [card] });
          assert.ok(elements.series.length + violations.length > 0, `${topic}/${id} never shows ${card}`);
          checked++;
        }
      }
    }
    assert.ok(checked > 0);
  });
});
