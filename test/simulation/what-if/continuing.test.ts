// @tag second-half
/** A what-if goes on from exactly the moment on screen, in every simulator of the course. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { besideFile } from '#course/pack/files/files-beside.ts';
import { Random } from '#engine/sim/random.ts';
import { loadDefinition } from '#simulation/catalog/definitions.ts';
import { Playground } from '#simulation/playground/playground.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { openSession } from '#simulation/sessions/session.ts';
import { liveScript } from '#simulation/simulators/script.ts';
import { takeSteps } from '#simulation/what-if/carry-out.ts';
import { compileUntrusted } from '#simulation/what-if/compose.ts';
import { runAndRecountWhatIf } from '#simulation/what-if/recount.ts';
import { writeRunSoFar } from '#simulation/what-if/so-far.ts';
import { CORE } from '../../course/pack/loaded.ts';

const pause = async () => {};
const COMPARED = 300;

/** Crashes a node at the cursor, once by a what-if and once by a click, and compares the two runs. */
async function assertContinues(session, where: string): Promise<void> {
  const { cursor, nodes } = await session.snapshot();
  const victim = nodes.findIndex(({ status }) => status === 'up');
  const from = writeRunSoFar(session.save(), await session.cut());
  const { name } = session.definition.build(session.searched.values).nodes[victim];
  const steps = `crash '${name}'  wait until '${name}' is crashed within 1ms`;
  const { whatIf, account } = await takeSteps({ title: 'A crash', from, steps }, async (scene) =>
    runAndRecountWhatIf(scene, scene.seeds.first),
  );
  assert.ok(whatIf, `${where}: ${account}`);
  const scene = compileUntrusted(whatIf.text);
  const { run, remarks, failures } = carryOut(scene, scene.seeds.first);
  assert.deepEqual([remarks[0].step, failures], [cursor.step, []], where);
  await session.perform({ kind: 'crash', node: victim });
  const end = run.trace.eventsUntil(cursor.step + 1);
  const first = Math.max(0, end - COMPARED);
  const tell = ({ id, time, kind, node, cause }) => `${id} ${time} ${kind} ${node} ${cause}`;
  const clicked = (await session.events(first, end - first)).map(tell);
  const differing = clicked.find((event, offset) => event !== tell(run.trace.at(first + offset)));
  assert.deepEqual([clicked.length, differing], [end - first, undefined], where);
  await session.perform({ kind: 'restart', node: victim });
}

describe('a what-if from the moment on screen', () => {
  for (const name of globSync('simulators/*/*.dsim', { cwd: CORE }).sort())
    it(`continues ${name} as a click would`, async () => {
      const file = path.join(CORE, name);
      const scene = compileOrThrow(readFileSync(file, 'utf8'), besideFile(file));
      const session = openSession(await loadDefinition(scene.system), {}, pause);
      await Playground.open(session, liveScript([scene]), pause);
      const random = Random.fromSeed(name.length);
      const { cursor } = await session.snapshot();
      await assertContinues(session, 'at its opening');
      await session.moveTo(cursor.time + 1 + random.integer(400_000));
      await assertContinues(session, 'between two steps');
      await session.seek({ step: (await session.snapshot()).cursor.step + 1 + random.integer(20) });
      await assertContinues(session, 'at a later step');
      await session.seek({ step: 1 + random.integer(Math.max(1, cursor.step)) });
      await assertContinues(session, 'after going back');
    });
});
