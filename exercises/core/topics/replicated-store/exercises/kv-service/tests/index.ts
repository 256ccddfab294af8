import { cases, type ResultShapes } from 'dsim/grading';
import { put } from '../../../../../shared-tests/kv/client.ts';
import { logSurvives } from '../../../../../shared-tests/kv/recovery.ts';
import {
  arrivesLate,
  readsAndWrites,
  readsAtDeposedLeader,
  readsAtNewLeader,
  readsWhileSteppingDown,
  readsWriteNothing,
  retries,
  retriesBeforeTheCommit,
  waitsAtIsolatedLeader,
  writesAtDeposedLeader,
} from '../../../../../shared-tests/kv/service.ts';
import { ROUGH, storm, Story } from '../../../../../shared-tests/kv/story.ts';

export default cases({
  serves: (t) => t.seeds(3, readsAndWrites),

  retries: (t) => {
    t.seeds(2, (t) => retries(t, 'the same leader'));
    t.seeds(3, (t) => retries(t, 'the next leader'));
    t.seeds(2, (t) => retries(t, 'restarted servers'));
  },

  duplicates: (t) => {
    t.seeds(3, retriesBeforeTheCommit);
    t.seeds(2, arrivesLate);
    t.seeds(1, (t) => arrivesLate(t, put));
  },

  'deposed-writes': (t) => {
    t.seeds(4, writesAtDeposedLeader);
    t.seeds(1, (t) => waitsAtIsolatedLeader(t, 'write'));
  },

  'deposed-reads': (t) => {
    t.seeds(3, (t) => readsAtDeposedLeader(t));
    t.seeds(3, (t) => readsAtDeposedLeader(t, 'its clock stands still'));
    t.seeds(3, (t) => readsAtDeposedLeader(t, 'old answers arrive'));
    t.seeds(2, readsWhileSteppingDown);
    t.seeds(1, (t) => waitsAtIsolatedLeader(t, 'read'));
  },

  'new-leader': (t) => {
    t.seeds(8, (t) => readsAtNewLeader(t, false));
    t.seeds(8, (t) => readsAtNewLeader(t, true));
  },

  'cheap-reads': (t) => t.seeds(1, readsWriteNothing),

  'crash-points': (t) => logSurvives(t, 16),

  'random-faults': (t) => {
    t.seeds(8, (t) => storm(t, new Story(t, { sync: [0.2, 20] }), ['cart', 'list'], 20));
    t.seeds(6, (t) => {
      const story = new Story(t, { network: ROUGH });
      if (t.seed <= 2) story.inspectsFrom = 0;
      storm(t, story, ['cart', 'list'], 15);
    });
  },
});

export const resultShapes: ResultShapes = { 'KvServer.onRequest': { status: 'string', 'value?': 'string' } };
