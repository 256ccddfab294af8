import { cases, type ResultShapes } from 'dsim/grading';
import { logSurvives } from '../../../../../shared-tests/kv/recovery.ts';
import { stillServes } from '../../../../../shared-tests/kv/service.ts';
import {
  answerIsLost,
  askToFill,
  catchesUp,
  entriesArriveLate,
  hearsOnlySnapshots,
  oldLeaderSendsSnapshot,
  restartsFromSnapshot,
  restartsQuietly,
  retriesAfterSnapshot,
  snapshotArrivesLate,
  snapshotEndsBeforeLog,
  snapshotIsOvertaken,
  snapshotsSurvive,
  staysSmall,
  votesWithEmptyLog,
} from '../../../../../shared-tests/kv/snapshots.ts';
import { ROUGH, storm, Story } from '../../../../../shared-tests/kv/story.ts';

export default cases({
  'bounded-log': (t) => {
    t.seeds(1, (t) => staysSmall(t, false));
    t.seeds(1, (t) => staysSmall(t, true));
  },

  restarts: (t) => {
    t.seeds(1, restartsQuietly);
    t.seeds(2, restartsFromSnapshot);
  },

  'install-snapshot': (t) => {
    t.seeds(1, (t) => catchesUp(t, 'a follower', false));
    t.seeds(1, (t) => catchesUp(t, 'an old leader', false));
    t.seeds(2, (t) => catchesUp(t, 'a follower', true));
    t.seeds(1, answerIsLost);
    t.seeds(1, hearsOnlySnapshots);
  },

  sessions: (t) => {
    t.seeds(1, (t) => retriesAfterSnapshot(t, 'a restart'));
    t.seeds(1, (t) => retriesAfterSnapshot(t, 'InstallSnapshot'));
  },

  'late-snapshot': (t) => {
    t.seeds(1, entriesArriveLate);
    t.seeds(2, snapshotArrivesLate);
    t.seeds(1, snapshotIsOvertaken);
    t.seeds(1, oldLeaderSendsSnapshot);
  },

  'later-entries': (t) => t.seeds(15, (t) => snapshotEndsBeforeLog(t, 3 * t.seed)),

  elections: (t) => t.seeds(12, (t) => votesWithEmptyLog(t, 12 + t.seed)),

  'crash-points': (t) => {
    snapshotsSurvive(t, 8);
    logSurvives(t, 4);
  },

  'still-linearizable': (t) => {
    stillServes(t);
    t.seeds(8, (t) => {
      const story = new Story(t, t.seed % 2 === 0 ? { network: ROUGH } : { sync: [0.2, 20] });
      if (t.seed === 2) story.inspectsFrom = 0;
      storm(t, story, ['cart', 'list'], 20, () => askToFill(story, 2));
    });
  },
});

export const resultShapes: ResultShapes = { 'KvServer.onRequest': { status: 'string', 'value?': 'string' } };
