import assert from 'node:assert/strict';
import { exerciseInTestingView, failed, passed } from './exercise.ts';

describe('the failing run of an exercise', () => {
  /** "Negative" has failed in a simulation. The grader never delivers a recording. */
  async function afterFailure(options = {}) {
    const view = await exerciseInTestingView();
    view.grader.results = [passed('positive'), failed('negative', { seed: 7, hasRun: true })];
    await view.runTests(options);
    const name = view.failingRuns.latest;
    /** Another window knows only the name, and has to record the run again. */
    const openAfterReload = (changes = {}) => view.failingRuns.open({ ...name, code: 'other code', ...changes });
    return { ...view, name, openAfterReload };
  }

  it('is recorded for the failed case alone, with its seed', async () => {
    const { grader, failingRuns, name } = await afterFailure({ more: 5 });
    await assert.rejects(failingRuns.open(name));
    const { cases, seed, more, record } = grader.requests.at(-1);
    assert.deepEqual(
      { cases, seed, more, record },
      { cases: ['negative'], seed: 7, more: 5, record: { schedule: null } },
    );
  });

  it('is forgotten once the case passes', async () => {
    const { grader, runTests, failingRuns, folder } = await afterFailure();
    grader.results = [passed('negative')];
    await runTests();
    assert.equal(failingRuns.latest, undefined);
    assert.throws(() => failingRuns.nameOf({ folder }, 'negative'), /There is no failing run to show/);
  });

  it('stays when a single run is repeated and passes', async () => {
    const { grader, runTests, failingRuns, name } = await afterFailure();
    grader.results = [passed('negative')];
    await runTests({ only: { seed: 7 } });
    assert.deepEqual(failingRuns.latest, name);
  });

  it('is a list of calls if the case has no simulation', async () => {
    const { grader, runTests, failingRuns } = await exerciseInTestingView();
    grader.results = [failed('negative')];
    await runTests();
    assert.equal(failingRuns.latest, undefined);
    assert.deepEqual(failingRuns.findPlainFailure().result.id, 'negative');
  });

  describe("says why it can't be opened", () => {
    it('if the code passes by now', async () => {
      const { openAfterReload } = await afterFailure();
      await assert.rejects(openAfterReload(), /With your code as it is now, this test passes/);
    });

    it('if the recording is canceled', async () => {
      const { grader, openAfterReload } = await afterFailure();
      grader.outcome = { kind: 'cancelled' };
      await assert.rejects(openAfterReload(), /The run was cancell?ed\./);
    });

    it('if the grader crashes', async () => {
      const { grader, openAfterReload } = await afterFailure();
      grader.outcome = { kind: 'crashed', message: 'Out of memory.' };
      await assert.rejects(openAfterReload(), { message: 'Out of memory.' });
    });

    it('if the pack no longer has the case', async () => {
      const { openAfterReload } = await afterFailure();
      await assert.rejects(openAfterReload({ caseId: 'removed' }), /No loaded pack has the exercise "double"/);
    });

    it('if the workspace is untrusted', async () => {
      const { vscode, openAfterReload } = await afterFailure();
      vscode.workspace.isTrusted = false;
      await assert.rejects(openAfterReload(), /Trust this workspace first/);
    });

    it("if the learner's copy is gone", async () => {
      const { vscode, openAfterReload } = await afterFailure();
      vscode.workspace.fs.readDirectory = () => Promise.reject(new Error('There is no such folder.'));
      await assert.rejects(openAfterReload(), /Your copy of "Double" is no longer where it was/);
    });
  });
});
