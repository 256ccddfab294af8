// @tag slow
/** The verdict of every built-in challenge on its tempting design and on its alternative, and on each wrong flow. */
import assert from 'node:assert/strict';
import { tabulateGoals } from '#course/interview/challenges/goal-table.ts';
import { trialOfRace, trialOfRun } from '#course/interview/challenges/trials.ts';
import { stateVerdict } from '#course/interview/challenges/verdict.ts';
import { topicsOf } from '#course/practice/syllabus.ts';
import { Binding } from '#design/checks/challenges/binding/binding.ts';
import { isRunChallenge } from '#design/checks/challenges/challenge.ts';
import { listGoals } from '#design/checks/challenges/verdict/table.ts';
import { withFlowEdit } from '#design/flow/flow-edit.ts';
import { AS_DRAWN } from '#shared/contract/design/challenge.ts';
import { toldVerdict } from '../course/interview/interviewee.ts';
import { corePack } from '../course/pack/loaded.ts';
import { localPool } from '#harness/local-pool.ts';
import { transcripts } from './kit/transcript.ts';

async function challengesOf(fits) {
  const questions = topicsOf([await corePack()]).flatMap((topic) => topic.questions);
  return questions.flatMap((question) => (question.challenges ?? []).filter(fits).map((each) => [question, each]));
}

async function* verdictOf(trial, input, goals = []): AsyncIterable<string> {
  const result = await trial.play({ ...input, variant: 0 }, localPool());
  yield* toldVerdict({ result: { ...result, ...stateVerdict(result) }, table: tabulateGoals(goals, [result]) });
  const { box, caller } = result.failure?.place ?? {};
  if (box) yield `    at ${caller ? `${caller} → ` : ''}${box}`;
}

async function* runs(): AsyncIterable<string> {
  for (const [{ questionId }, challenge] of await challengesOf(isRunChallenge)) {
    yield `## ${questionId}: ${challenge.title}`;
    for (const { name, goals } of challenge.traffic)
      for (const kind of Object.keys(goals).filter((each) => each !== 'slack'))
        assert.ok(challenge.harms[name]?.[kind], `${questionId} has no words for the goal "${kind}" of "${name}".`);
    for (const { drawing: text, ...approach } of [challenge.proofs.tempting, challenge.proofs.alternative]) {
      const goals = listGoals(new Binding({ text, challenge, approach, variant: 0 }));
      yield* verdictOf(trialOfRun(challenge), { text, approach }, goals);
    }
  }
}

async function* races(): AsyncIterable<string> {
  for (const [{ questionId, conditions, design }, race] of await challengesOf(({ kind }) => kind === 'race')) {
    yield `## ${questionId}: ${race.title}`;
    for (const code of conditions.flow.tests.fail) {
      const text = withFlowEdit(design, { action: 'flow', code });
      yield* verdictOf(trialOfRace(race, conditions.flow), { text, approach: AS_DRAWN });
    }
  }
}

transcripts('./harms', ['runs', 'races'], (name) => (name === 'runs' ? runs() : races()));
