import { cases, type Grading } from 'dsim/grading';
import { Cluster, type Hints } from './cluster.ts';

const UNITS = 'Is the delay in the same unit as your clock?';
const ALWAYS = 99;
const DAY = 86_400_000;

export default cases({
  'on-time': (t) => {
    const once = 'Do you take a job out of your queue when it starts?';
    playWithOneWorker(
      t,
      2,
      { early: UNITS, late: `Does anything wake up when a job is due? ${UNITS}`, again: once, twice: once },
      (cluster) => cluster.schedule('report', 2_000, { takes: 800 }).wait(5_000),
    );
    playWithOneWorker(
      t,
      2,
      { late: 'This job was scheduled later, but is due sooner. Do you sleep until the first job that you knew of?' },
      (cluster) => cluster.schedule('backup', 5_000).wait(300).schedule('email', 1_000).wait(6_000),
    );
    playWithOneWorker(
      t,
      3,
      {
        late: 'The queue was empty for a while, and now jobs are due at the same moment. Do you lose one, or has your loop ended?',
      },
      (cluster) =>
        cluster.schedule('a', 0).wait(2_000).schedule('b', 500).schedule('c', 500).schedule('d', 500).wait(2_000),
    );
    playWithOneWorker(
      t,
      1,
      {
        early:
          'This delay doesn’t fit into 32 bits. Beyond 24.8 days, setTimeout fires at once, so wait in several steps.<!-- python: Is this long delay capped or converted somewhere? --><!-- java: An int ends at 24.8 days. -->',
      },
      (cluster) => cluster.schedule('invoice', 30 * DAY).wait(2_000),
    );
  },

  slots: (t) => {
    const slow = { takes: 3_000 };
    const crowded = 'Do you take a slot before the job starts, and hold it until run() has ended?';
    playWithOneWorker(
      t,
      2,
      { late: 'Do you wait for one job before you start the next, or for a whole batch?', crowded },
      (cluster) =>
        cluster
          .schedule('a', 0, slow)
          .schedule('b', 200, { takes: 1_000 })
          .schedule('c', 400, slow)
          .schedule('d', 600)
          .wait(7_000),
    );
    playWithOneWorker(
      t,
      1,
      { late: 'Does a job take its slot before it is due?', order: 'Does a job take its slot before it is due?' },
      (cluster) => cluster.schedule('backup', 3_000).schedule('email', 500).wait(4_000),
    );
    playWithOneWorker(
      t,
      1,
      { order: 'Is your queue in the order of scheduling, instead of the due times?', crowded },
      (cluster) =>
        cluster.schedule('a', 0, slow).schedule('b', 2_000).schedule('c', 1_000).schedule('d', 1_500).wait(6_000),
    );
  },

  retries: (t) => {
    const backoff = 'The delays are 1, 2 and 4 seconds, each from the end of the failed attempt.';
    playWithOneWorker(
      t,
      2,
      {
        early: backoff,
        late: `${backoff} Does a failure end your loop?`,
        again: 'A retry that succeeds is the end of the job.',
      },
      (cluster) => cluster.schedule('email', 0, { fails: 2, takes: 700 }).wait(12_000),
    );
    playWithOneWorker(
      t,
      2,
      { early: backoff, late: `${backoff} There are four attempts in all.`, again: 'There are four attempts in all.' },
      (cluster) => cluster.schedule('email', 0, { fails: ALWAYS }).wait(20_000),
    );
    const slot = 'Does a failed job keep its slot, during the backoff or forever?';
    playWithOneWorker(t, 1, { late: slot, order: slot }, (cluster) =>
      cluster.schedule('email', 0, { fails: 3 }).wait(4_700).schedule('report', 0).wait(6_000),
    );
    const atOnce =
      'This job failed at once. Do you catch an error that run() throws before it has waited for anything, and free the slot?<!-- python: Do you catch that error too, and free the slot? -->';
    playWithOneWorker(t, 1, { late: atOnce, early: backoff }, (cluster) =>
      cluster.schedule('email', 0, { fails: 2, takes: 0 }).schedule('report', 600).wait(6_000),
    );
    playWithOneWorker(t, 1, { crowded: 'A retry needs a free slot, like a first attempt.', late: slot }, (cluster) =>
      cluster.schedule('email', 0, { fails: 1 }).schedule('backup', 400, { takes: 3_000 }).wait(6_000),
    );
    const own = 'Does each job have its own count of failures?';
    playWithOneWorker(t, 2, { early: own, late: own }, (cluster) =>
      cluster.schedule('a', 0, { fails: 2 }).schedule('b', 1_500, { fails: 3 }).wait(12_000),
    );
  },

  cancels: (t) => {
    playWithOneWorker(
      t,
      1,
      {
        canceled: 'The job wasn’t due yet. Do you remove it, or check for a cancellation before it starts?',
        late: 'Another job was canceled. Did that affect this one?',
      },
      (cluster) =>
        cluster.schedule('a', 1_000).schedule('b', 1_500).cancel('a').cancel('unknown').wait(3_000).cancel('b'),
    );
    playWithOneWorker(
      t,
      1,
      { canceled: 'The job was due, and waiting for a slot. Do you check again once it gets one?' },
      (cluster) => cluster.schedule('a', 0, { takes: 3_000 }).schedule('b', 600).wait(1_500).cancel('b').wait(3_500),
    );
    playWithOneWorker(t, 1, { canceled: 'The job was waiting for its retry. Can cancel() find it there?' }, (cluster) =>
      cluster.schedule('a', 0, { fails: 1 }).wait(700).cancel('a').wait(3_000),
    );
    const running = {
      canceled: 'The job was canceled while it ran, and then failed. Does the retry bring it back?',
      crowded: 'A canceled job that is still running keeps its slot.',
      late: 'Does a job that is canceled while it runs give back its slot?',
    };
    playWithOneWorker(t, 1, running, (cluster) =>
      cluster.schedule('a', 0, { fails: 1, takes: 2_000 }).schedule('b', 800).wait(1_000).cancel('a').wait(5_000),
    );
  },

  workers: (t) => {
    const hints = {
      twice:
        'Several workers listed the same row. Only the one whose update() succeeds may run it, and the row must not look due afterward.',
      again: 'Do you remove a job from the table once it has succeeded?',
      early: UNITS,
      late: 'Does every worker poll, even one that got no schedule()? Does a worker claim more jobs than it has free slots?',
      crowded: 'Claim a job only if this worker has a free slot.',
    };
    playWithThreeWorkers(t, 2, hints, (cluster) => cluster.schedule('report', 3_000, { takes: 1_500 }).wait(38_000));
    playWithThreeWorkers(t, 2, hints, (cluster) => {
      for (const id of 'abcdefgh') cluster.schedule(id, 1_000, { takes: 4_000 });
      cluster.wait(14_000);
    });
    const late = 'Other workers are idle. Does a worker claim a job before it has a free slot for it?';
    playWithThreeWorkers(t, 1, { ...hints, late }, (cluster) =>
      cluster
        .schedule('backup', 1_000, { takes: 40_000 })
        .schedule('email', 1_000)
        .wait(2_000)
        .schedule('report', 0)
        .wait(4_000),
    );
    const crowded =
      'This worker’s updates are slow, so a claim was in flight for a while. Does a claim count against the free slots before its update() has returned?';
    playWithThreeWorkers(t, 1, { ...hints, crowded }, (cluster) => {
      cluster.crash(1).crash(2).slowDown(0);
      for (const id of ['backup', 'report']) cluster.schedule(id, 1_000, { takes: 3_000 });
      cluster.wait(8_000);
    });
  },

  crash: (t) => {
    playWithThreeWorkers(
      t,
      1,
      { late: 'The job’s worker is gone. Do the others poll for jobs that they didn’t schedule?' },
      (cluster) => cluster.schedule('report', 3_000).crash(0).wait(6_000),
    );
    const late = 'A claim has to expire. Do you remove the row when the job starts, or is your lease too long?';
    playWithThreeWorkers(
      t,
      1,
      { late, twice: 'Two workers took the job over. A takeover needs the same conditional update as a claim.' },
      (cluster) => {
        const worker = cluster.schedule('report', 0, { takes: 2_000 }).untilRunning('report');
        cluster.crash(worker).wait(33_000);
      },
    );
    playWithThreeWorkers(
      t,
      1,
      { late: 'The worker that took the job over has crashed, too. Does its claim expire like the first one?' },
      (cluster) => {
        cluster.schedule('report', 0, { takes: 2_000 });
        for (let crashes = 0; crashes < 2; crashes++) cluster.crash(cluster.untilRunning('report'));
        cluster.untilRunning('report');
      },
    );
  },

  'long-job': (t) => {
    const hints = {
      twice:
        'The lease expired while the job was running. Do you keep renewing it, each time with the row’s latest version?',
      late: 'The last renewal has to expire within 30 seconds, too.',
    };
    playWithThreeWorkers(t, 1, hints, (cluster) => {
      const worker = cluster.schedule('backup', 0, { takes: 120_000 }).untilRunning('backup');
      cluster.wait(65_000).crash(worker).wait(31_000);
    });
    const twice =
      'A renewal was delayed, and the lease expired first. Renew well before it expires, such as after a third.';
    playWithThreeWorkers(t, 1, { twice }, (cluster) => {
      const worker = cluster.schedule('backup', 0, { takes: 120_000 }).untilRunning('backup');
      cluster.slowDown(worker).wait(32_000);
    });
  },

  'shared-retries': (t) => {
    const count = 'Are the count of failures and the time of the retry in the row? A failure has to replace the lease.';
    playWithThreeWorkers(t, 1, { early: count, late: count, again: count }, (cluster) =>
      cluster.schedule('email', 0, { fails: ALWAYS }).wait(50_000),
    );
    playWithThreeWorkers(
      t,
      1,
      {
        late: 'The lease was renewed while the job ran. Do you write the retry with the row’s latest version?',
        twice: 'This attempt is a retry. Do you renew its lease, too?',
      },
      (cluster) => cluster.schedule('backup', 0, { fails: 1, takes: 31_000 }).wait(68_000),
    );
    playWithThreeWorkers(
      t,
      1,
      {
        late: 'The job failed while a renewal was in flight, so the retry was written with an old version. Wait for the renewal first.',
      },
      (cluster) => {
        const worker = cluster.schedule('backup', 0, { fails: 1, takes: Infinity }).untilRunning('backup');
        cluster.slowDown(worker).failDuringUpdate('backup').wait(4_000);
      },
    );
    playWithThreeWorkers(t, 1, { canceled: 'Another worker got the cancel(). Does it reach the table?' }, (cluster) =>
      cluster.schedule('report', 3_000).cancel('report', 1).wait(6_000),
    );
    playWithThreeWorkers(
      t,
      1,
      { canceled: 'The job was canceled on another worker while it ran. Does its retry bring the row back?' },
      (cluster) => {
        const worker = cluster.schedule('report', 0, { fails: 1, takes: 2_000 }).untilRunning('report');
        cluster.cancel('report', (worker + 1) % 3).wait(7_000);
      },
    );
  },
});

type Play = (cluster: Cluster) => unknown;

/** Plays an example with one scheduler, on a machine of its own. */
function playWithOneWorker(t: Grading, concurrency: number, hints: Hints, play: Play): void {
  t.seeds(1, (t) => play(new Cluster(t, concurrency, 1, hints)));
}

/** Plays an example with three workers and a table. */
function playWithThreeWorkers(t: Grading, concurrency: number, hints: Hints, play: Play): void {
  t.seeds(1, (t) => play(new Cluster(t, concurrency, 3, hints)));
}
