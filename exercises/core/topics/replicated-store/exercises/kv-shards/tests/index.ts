import { cases, type ResultShapes } from 'dsim/grading';
import { move } from '../../../../../shared-tests/kv/client.ts';
import { crashEverywhere, logSurvives } from '../../../../../shared-tests/kv/recovery.ts';
import { stillServes } from '../../../../../shared-tests/kv/service.ts';
import {
  confirmationArrivesLate,
  deletesWhatHasLeft,
  handoffArrivesLate,
  handsToDeposedLeader,
  idleMoveArrivesLate,
  keepsNewerSession,
  moveArrivesLate,
  movesAround,
  movesUnderLoad,
  movesWithBareMajorities,
  OPERATOR,
  readsAtOldOwner,
  remembersMoves,
  resumes,
  retriesAtNewOwner,
  servesOtherShards,
  stepsDownDuringInstall,
} from './shards.ts';
import {
  catchesUp,
  restartsQuietly,
  retriesAfterSnapshot,
  snapshotIsOvertaken,
  snapshotsSurvive,
  staysSmall,
} from '../../../../../shared-tests/kv/snapshots.ts';
import { ROUGH, storm, Story } from '../../../../../shared-tests/kv/story.ts';

export default cases({
  'one-group': (t) => {
    stillServes(t);
    t.seeds(1, (t) => staysSmall(t, true));
    t.seeds(1, restartsQuietly);
    t.seeds(1, (t) => catchesUp(t, 'a follower', true));
    t.seeds(1, (t) => retriesAfterSnapshot(t, 'a restart'));
    t.seeds(1, snapshotIsOvertaken);
  },

  moves: (t) => t.seeds(2, movesAround),

  'under-load': (t) => {
    t.seeds(3, movesUnderLoad);
    t.seeds(3, readsAtOldOwner);
  },

  sessions: (t) => {
    t.seeds(1, retriesAtNewOwner);
    t.seeds(1, keepsNewerSession);
    t.seeds(1, moveArrivesLate);
    t.seeds(1, idleMoveArrivesLate);
  },

  'interrupted-moves': (t) => {
    t.seeds(1, (t) => resumes(t, 'nothing'));
    t.seeds(1, (t) => resumes(t, 'a new leader'));
    t.seeds(1, (t) => resumes(t, 'a restart from snapshots'));
    t.seeds(2, handsToDeposedLeader);
    t.seeds(1, stepsDownDuringInstall);
  },

  'late-messages': (t) => {
    t.seeds(1, (t) => handoffArrivesLate(t, false));
    t.seeds(1, (t) => handoffArrivesLate(t, true));
    t.seeds(1, confirmationArrivesLate);
    t.seeds(2, (t) => remembersMoves(t, t.seed === 2));
  },

  'other-shards': (t) => t.seeds(1, servesOtherShards),

  cleanup: (t) => {
    t.seeds(1, (t) => deletesWhatHasLeft(t, false));
    t.seeds(1, (t) => deletesWhatHasLeft(t, true));
  },

  'crash-points': (t) => {
    crashEverywhere(t, 12, movesWithBareMajorities);
    snapshotsSurvive(t, 6);
    logSurvives(t, 4);
  },

  'random-faults': (t) =>
    t.seeds(6, (t) => {
      const groups = t.seed % 3 === 0 ? 3 : 2;
      const story = new Story(t, { groups, ...(t.seed % 2 === 0 ? { network: ROUGH } : { sync: [0.2, 20] }) });
      storm(t, story, ['a', 'b'], 16, (round) => {
        if (round % 3 === 0) story.ask(OPERATOR, move(t.random.pick(['a', 'b']), t.random.integer(groups)));
      });
    }),
});

export const resultShapes: ResultShapes = { 'KvServer.onRequest': { status: 'string', 'value?': 'string' } };
