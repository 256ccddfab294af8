import assert from 'node:assert/strict';
import { InterviewerTools } from '../../../../src/hosts/vscode/language-model/interviewer-tools.ts';
import { means } from '../../assistant-tools/means.ts';
import { LanguageModelToolCallPart } from '../fake.ts';

const SCENARIO = `scenario "Three retries"
system calls-under-load { load 70, retries 3 }
until 20s
at 5s { service does "workers 5" }
at 10s { service does "workers 10" }`;

describe('a tool call in an interview', () => {
  const opened: string[] = [];
  const interviewerTools = new InterviewerTools(
    async () => means,
    async (text) => void opened.push(text),
  );
  const call = (name: string, input: object) =>
    interviewerTools.carryOut(new LanguageModelToolCallPart('1', name, input), new AbortController().signal);

  beforeEach(() => void (opened.length = 0));

  it('runs, opens, and is reported without its link', async () => {
    const { text, isRun } = await call('dsim_run_scenario', { scenario: SCENARIO });
    assert.match(text, /^"Three retries" \(calls-under-load\) ran once with seed 1, for 20 s of simulated time\./);
    assert.doesNotMatch(text, /vscode:/);
    assert.deepEqual([isRun, opened], [true, [SCENARIO]]);
  });

  it('opens nothing if the scenario has mistakes', async () => {
    const { text, isRun } = await call('dsim_run_scenario', { scenario: 'scenario "x" system nothing' });
    assert.match(text, /^The scenario has mistakes/);
    assert.deepEqual([isRun, opened], [false, []]);
  });

  it('opens no scenario that names a program, whichever tool gets it', async () => {
    const scenario = 'scenario "Try" system maelstrom "true" until 1s';
    const refused = await call('dsim_run_scenario', { scenario });
    assert.match(refused.text, /^This scenario names a program/);
    const described = await call('dsim_describe_simulation', { simulation: 'lease', scenario });
    assert.deepEqual([refused.isRun, described.isRun, opened], [false, false, []]);
  });

  it('is one of two tools', async () => {
    assert.deepEqual(
      (await interviewerTools.list()).map(({ name }) => name),
      ['dsim_run_scenario', 'dsim_describe_simulation'],
    );
    assert.deepEqual(await call('delete_everything', {}), {
      text: 'There is no tool "delete_everything".',
      isRun: false,
    });
  });
});
