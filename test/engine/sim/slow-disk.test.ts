import assert from 'node:assert/strict';
import { Run } from '../../../src/engine/sim/run.ts';
import { examples } from '../examples.ts';
import { Echo, systemOf } from './echo.ts';
import { scheduleOf } from './script.ts';
import { traceHash } from './trace-text.ts';

/** Takes several commands in one step. */
class Writer extends Echo {
  override onCommand(commands: string): void {
    for (const command of commands.replaceAll('write', 'save a; sync; send 1 5').split('; ')) super.onCommand(command);
  }
}

function finished(script: string): Run<number> {
  const schedule = scheduleOf(`1 slow-disk e0 100, ${script}`);
  const run = new Run({ system: systemOf(Writer), seed: 1, schedule, interval: 1 });
  while (run.advance());
  return run;
}

describe('a disk that takes 100 µs', () => {
  examples(
    `
    holds back what is sent after a sync, but not what is sent before it
      10 e0 send 1 5; write → send 10, sync 110, send 110
    makes messages and timers wait, in their order
      10 e0 timer t 50; write, 20 e1 send 0 5 → sync 110, send 110, deliver 110, timer 110
    costs nothing while there is nothing to write
      10 e0 sync; send 1 5 → send 10
    takes one sync after the other, whatever the clock of its node says
      2 clock e0 0 500000, 10 e0 write; write → sync 110, send 110, sync 210, send 210
    loses the waiting messages in a crash, and is still slow after the restart
      10 e0 write, 50 crash e0, 60 restart e0, 70 e0 write → sync 170, send 170
    finishes the sync under way when it is repaired, and is fast from then on
      10 e0 write, 20 slow-disk e0 0, 200 e0 write → sync 110, send 110, sync 200, send 200
    keeps blocking a node that is slow as well, or no longer
      2 slow e0 5, 10 e0 write, 30 e1 send 0 5 → sync 110, send 110, deliver 115
      2 slow e0 5, 10 e0 write, 20 slow e0 0, 30 e1 send 0 5 → sync 110, send 110, deliver 110
    `,
    (script) =>
      [...finished(script).trace]
        .filter(({ node, kind }) => node === 0 && ['send', 'sync', 'deliver', 'timer'].includes(kind))
        .map(({ kind, time }) => `${kind} ${time}`)
        .join(', '),
  );

  it('is part of a checkpoint', () => {
    const script = '10 e0 write; write, 20 e1 send 0 4';
    const run = finished(script);
    const fork = run.fork(run.trace.stepAt(50), 50, { kind: 'heal' });
    while (fork.advance());
    assert.equal(traceHash(fork.trace), traceHash(finished(`${script}, 50 heal`).trace));
  });
});
