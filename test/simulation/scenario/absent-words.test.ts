// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { choicesWith } from '#simulation/catalog/kit/choice-words.ts';
import { choiceName } from '#simulation/catalog/parameters.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { findAbsentWords } from '#simulation/scenario/absent-words.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { collectFindings } from '#simulation/scenario/findings.ts';
import { parameterName } from '#simulation/scenario/setting.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { runDsim } from '../../hosts/cli/support.ts';

const scenario = (store: string, rest: string) => `scenario "S"\nsystem replicated-store { store ${store} }\n${rest}`;
const absentIn = (text: string) => findAbsentWords(text, compileOrThrow(text));
const wordsIn = (text: string) => absentIn(text).map(({ start, end }) => text.slice(start, end));

describe("a word that can't occur with a scenario's parameters", () => {
  it('is found in actions and claims, however it is written', () => {
    const rest = `at 1s { crash leaders  fire handoff of s1  delay all merge by 1s  drop first query }
      never: repairs happens with value = 1
      finally: sent Vote = 0 and occurrences of dropped = 0 and sent found > 0 and s1 is not leader`;
    const absent = ['leaders', 'handoff', 'merge', 'repairs', 'Vote', 'dropped', 'leader'];
    assert.deepEqual(wordsIn(scenario('majority', rest)), absent);
  });

  it('comes with the words that can, and the choices that have it', () => {
    const text = scenario('crdt-set', 'never: sent confirm > 0');
    const message = `The message "confirm" can't occur with store crdt-set. Write "merge", or choose store synchronous-leader.`;
    assert.deepEqual(collectFindings(compileOrThrow(text), [], text).others, [`Line 3: ${message}`]);
  });

  it('is replaced by a quick fix if it has a successor', () => {
    const [{ fixes }] = absentIn(scenario('dynamodb-strongly-consistent-reads', 'never: sent found > 0'));
    assert.equal(fixes[0].text, 'carried-out');
  });

  it('may be a timer that only other stores have', () => {
    const text = scenario(
      'dynamodb-strongly-consistent-reads',
      'at 1s { fire campaign of s1  fire anti-entropy of s2 }',
    );
    assert.deepEqual(
      absentIn(text).map(({ fixes }) => fixes[0].text),
      ['silence', 'heartbeat'],
    );
  });

  it('is fine if a sweep or the reader can choose a value that has it', () => {
    const withClaim = (rest: string) => wordsIn(scenario('majority', `${rest}\nnever: sent merge > 0`));
    const varied = ['sweep store majority, quorum', 'sweep store majority, crdt-set'];
    assert.deepEqual([...varied, 'view cluster compare store majority, crdt-set'].map(withClaim), [['merge'], [], []]);
  });

  for (const { type, parameters, choiceWords: entries, vocabulary } of simulations.values())
    for (const parameter of parameters.filter(({ name }) => entries?.some((entry) => entry.parameter === name)))
      it(`is declared truly for each ${parameter.name} of ${type}`, () => {
        const busy = type === 'replicated-store' ? ', requests 20, handoff hinted-handoff' : '';
        let checked = 0;
        for (const [choice, { label }] of parameter.choices.entries()) {
          const setting = `${parameterName(parameter)} ${choiceName(label)}, faults rough${busy}`;
          const { trace } = carryOut(compileOrThrow(`scenario "S" system ${type} { ${setting} } until 8s`), 1).run;
          for (let id = 0; id < trace.length; id++) {
            const { kind, payload } = trace.at(id);
            const word = {
              send: () => ['message', vocabulary.typeOf(payload.message)],
              timer: () => ['timer', payload.split(' ')[0]],
              note: () => ['event', payload.note],
            }[kind]?.();
            const choices = word && choicesWith(entries, parameter.name, ...word);
            assert.ok(choices?.includes(choice) ?? true, `${word} occurs with ${label}.`);
            if (choices) checked++;
          }
        }
        assert.ok(checked > 0, 'No run has any of the declared words.');
      });
});

describe("scenarios of version 0.2.0 on DynamoDB's stores", () => {
  const readFile = (name: string) => readFileSync(inProject(`test/fixtures/released-scenarios/${name}`), 'utf8');
  const run = (name: string) => runDsim(['run', `dynamodb-${name}.dsim`, '--no-run', '--no-shrink'], { readFile });

  it('are told at its line what replaces a query', async () =>
    assert.match(
      (await run('query')).complaints,
      /^dynamodb-query\.dsim:8:45: warning: .*"query".*Write "pass-on"\.$/,
    ));

  it("don't pass if the message that they drop is never sent", async () => {
    const { exitCode, printed, complaints } = await run('drop-query');
    assert.match(complaints, /^dynamodb-drop-query\.dsim:7:11: warning/);
    assert.match(printed, /Not tested: None of the scenario's faults happened[^]*1 undecided/);
    assert.equal(exitCode, 3);
  });
});
