/** The verdicts on the drawings of every built-in scenario, through each entry point. */
import { trialOfRace, trialOfRun } from '../../src/course/interview/challenges/trials.ts';
import { entryFor } from '../../src/course/interview/entry.ts';
import { verdictOn } from '../../src/design/checks/paths/verdict.ts';
import { parseAndInterpret } from '../../src/design/drawing/reading/read-design.ts';
import { examineTask } from '../../src/design/flow/examine.ts';
import { overviewOf } from '../../src/design/report/overview.ts';
import { judgedAsDrawn } from '../../src/hosts/vscode/designs/beside-answers.ts';
import { AS_DRAWN } from '../../src/shared/contract/challenge.ts';
import { counts, NOTHING_CONFIRMED } from '../../src/shared/contract/judgment.ts';
import { localPool } from '../harness/local-pool.ts';
import { call } from '../hosts/assistant-tools/means.ts';
import { drawingsOf, scenarios } from './kit/scenario-drawings.ts';
import { transcripts } from './kit/transcript.ts';

function* onCommandLine(text, { conditions, challenges }) {
  const verdict = verdictOn(text, parseAndInterpret(text), conditions, { confirmed: NOTHING_CONFIRMED, challenges });
  yield `command line: ${verdict.outcome}`;
  for (const { id } of verdict.findings.filter(counts)) yield `  flaw: ${id}`;
  for (const { id } of verdict.questions.filter(({ answer }) => !answer)) yield `  open: ${id}`;
  if (verdict.flow) yield `  flow: ${verdict.flow.verdict}`;
  for (const { id, outcome } of verdict.challenges ?? []) yield `  ${id}: ${outcome}`;
}

function* inQuestionPanel(text, question) {
  const { problems, questions } = judgedAsDrawn(entryFor('', text, question)).findings;
  yield `question panel: ${problems.length} problems, ${questions.length} questions`;
}

async function* inMock(text, { conditions, challenges }) {
  yield 'mock:';
  for (const challenge of challenges.filter(({ kind }) => kind !== 'dive')) {
    const trial = challenge.kind === 'race' ? trialOfRace(challenge, conditions.flow) : trialOfRun(challenge);
    yield `  ${trial.id}: ${(await trial.play({ text, variant: 0, approach: AS_DRAWN }, localPool())).outcome}`;
  }
}

async function* withoutQuestion(text) {
  const { reading } = parseAndInterpret(text);
  if (!reading.isDesign) return yield 'whiteboard: no design';
  const { meetsGoals } = overviewOf(reading.design);
  yield `whiteboard: ${meetsGoals ? 'meets' : 'misses'} its goals; flow: ${examineTask(text).verdict}`;
  const input = { scenario: 'scenario "It runs"\nsystem design\nseeds 1\nuntil 2s', design: text };
  const answer = await call('dsim_run_scenario', input, undefined, { pool: localPool });
  yield `assistant: ${answer.text.split('\n')[1]}`;
}

transcripts('./assessments', [...scenarios.keys()], async function* (id) {
  const question = scenarios.get(id);
  for (const [name, text] of drawingsOf(question)) {
    yield `\n=== ${name}`;
    yield* onCommandLine(text, question);
    yield* inQuestionPanel(text, question);
    yield* inMock(text, question);
    if (name !== 'stock') yield* withoutQuestion(text);
  }
});
