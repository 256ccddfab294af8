/** Carries out the tasks of a thread or process that runs scenarios. */
import { serializeError } from '../../shared/util/user-error.ts';
import { compare } from '../../design/report/comparison.ts';
import { whatBreaks } from '../../design/report/what-breaks.ts';
import type { Scene } from '../../engine/scene/scene.ts';
import { examineTask } from '../../design/flow/examine.ts';
import { judgeHistory } from '../histories/judge.ts';
import { simulationOf } from '../catalog/registry.ts';
import { Referee } from '../playground/levels/referee.ts';
import { finishSearch } from '../playground/levels/search.ts';
import { runAndRecount } from '../scenario/account.ts';
import { carryOutBatch } from '../scenario/batch.ts';
import { buildCounterexample } from '../scenario/failing/counterexample.ts';
import { sceneView } from '../scenario/moments.ts';
import { buildSavedSession } from '../scenario/session.ts';
import { carryOut } from '../scenario/trial.ts';
import { withCounts } from '../../design/report/capacity/sizing.ts';
import { recordPlayback, injectFault } from '../../design/report/live/playback.ts';
import { assess } from '../../design/checks/assess.ts';
import { savedDesign } from '../catalog/user-systems/design/saved.ts';
import type { OnProgress, Reply, Task } from './tasks.ts';

export function perform(task: Task, scenes: readonly Scene[], onProgress?: OnProgress): Reply {
  try {
    switch (task.kind) {
      case 'batch':
        return { kind: 'batch', result: carryOutBatch(scenes, task.batch) };
      case 'counterexample':
        return { kind: 'counterexample', found: buildCounterexample(scenes[task.of.scene]!, task.of, task.isShrunk) };
      case 'account':
        return { kind: 'account', account: runAndRecount(scenes[task.scene]!, task.seed) };
      case 'play': {
        const scene = scenes[task.scene]!;
        const run = carryOut(scene, task.seed);
        return {
          kind: 'play',
          played: { scene: sceneView(scene, run), session: buildSavedSession(scene, task.seed, run) },
        };
      }
      case 'ruling':
        return { kind: 'ruling', ruling: finishSearch(getOrCreateReferee(scenes[task.scene]!).rule(task.choices)) };
      case 'history': {
        const { finding, about, hint } = judgeHistory(task.text, task.options);
        return {
          kind: 'history',
          judged: { verdict: finding.verdict, lines: [...about.lines, '', ...finding.lines], hint },
        };
      }
      case 'flow':
        return { kind: 'flow', report: examineTask(task.text, task.effect) };
      case 'breaks':
        return { kind: 'breaks', breaks: whatBreaks(task.design, onProgress) };
      case 'comparison':
        return { kind: 'comparison', comparison: compare(...task.designs, onProgress) };
      case 'assessment':
        return { kind: 'assessment', assessment: assess(task.submission, task.checks, onProgress) };
      case 'playback': {
        const story = 'fault' in task.of ? injectFault(task.design, task.of) : task.of;
        return { kind: 'playback', playback: recordPlayback(task.design, story), replay: story.replay };
      }
      case 'replay': {
        const { scale, seed, schedule, at, counts = [] } = task.replay;
        const text = withCounts(task.text, counts);
        return { kind: 'replay', session: savedDesign(text, { values: { scale, seed }, schedule, at }) };
      }
    }
  } catch (error) {
    return { kind: 'failed', error: serializeError(error) };
  }
}

/** The referee of each level. A referee remembers its rulings, which often settle the next position. */
const referees = new WeakMap<Scene, Referee>();

function getOrCreateReferee(scene: Scene): Referee {
  const referee =
    referees.get(scene) ?? new Referee(scene, { definition: simulationOf(scene.system), pause: async () => {} });
  referees.set(scene, referee);
  return referee;
}
