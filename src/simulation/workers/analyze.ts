/** Carries out the tasks about histories, flows and designs. They need none of the catalog's simulations. */
import { compare } from '../../design/report/comparison.ts';
import { whatBreaks } from '../../design/report/what-breaks.ts';
import { examineTask } from '../../design/flow/examine.ts';
import { judgeHistory } from '../histories/judge.ts';
import { withCounts } from '../../design/report/capacity/sizing.ts';
import { recordPlayback, injectFault } from '../../design/report/live/playback.ts';
import { assess } from '../../design/checks/assess.ts';
import { savedDesign } from '../catalog/user-systems/design/saved.ts';
import type { Analysis, OnProgress, WorkerReply } from './tasks.ts';

export function analyze(task: Analysis, onProgress?: OnProgress): WorkerReply {
  switch (task.kind) {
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
}
