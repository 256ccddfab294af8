import assert from 'node:assert/strict';
import { tellRunInstructions } from '#course/coach/what-if/instructions.ts';
import { ABOUT_STEPS } from '#course/coach/what-if/manual.ts';
import { simulations } from '#simulation/catalog/registry.ts';

const tell = (allowed: object, ...said: object[]) => tellRunInstructions(allowed, { said }, 'The manual.');
const screenWith = (text: string, type = 'paxos') => ({ type, text, time: 250_000, stepsTaken: 0 });
const headingsIn = ({ simulations: text }) => text.match(/(?<=^# The simulation ).*/gmu) ?? [];
const [PAXOS, COMMIT, THREE_PHASE] = ['paxos', 'two-phase-commit', 'three-phase-commit'];

describe('the instructions for a run', () => {
  it('list every simulation after the manual, with its flaws if it has any', () => {
    const { fixed, ...others } = tell({});
    assert.deepEqual(others, { simulations: '', moment: '' });
    assert.ok(fixed.startsWith('The manual.\n\n## The simulations\n- '));
    const lines = fixed.split('\n');
    assert.deepEqual(
      lines.filter((line) => line.startsWith('- ')),
      Array.from(simulations.values(), ({ type, title, about }) => `- ${type}: ${about ?? title}`),
    );
    const flawed = [...simulations.values()].filter(({ parameters }) => parameters.some(({ name }) => name === 'flaw'));
    assert.equal(lines.filter((line) => /^ {2}Flaws: [\w-]+(?:, [\w-]+)*$/u.test(line)).length, flawed.length);
    assert.equal(lines.length, 3 + simulations.size + flawed.length);
    assert.doesNotMatch(fixed, /Flaws: none/u);
  });

  it("describe the screen's simulation first, then the page's, then the last two that the coach has asked for", () => {
    const asked = (...names: string[]) => names.map((name) => ({ described: [name] }));
    assert.deepEqual(headingsIn(tell({}, ...asked(PAXOS, COMMIT, THREE_PHASE))), [COMMIT, THREE_PHASE]);
    assert.deepEqual(headingsIn(tell({}, ...asked(COMMIT, PAXOS, THREE_PHASE, PAXOS))), [THREE_PHASE, PAXOS]);
    const page = { screen: screenWith(''), described: [COMMIT, PAXOS] };
    assert.deepEqual(headingsIn(tell(page, ...asked(THREE_PHASE, COMMIT))), [PAXOS, COMMIT, THREE_PHASE]);
    assert.deepEqual(headingsIn(tell({ screen: 'It has no nodes.' }, ...asked('unknown'))), []);
  });

  it('explain the steps, and then quote the reference, a sample run and an example', () => {
    const text = tell({ described: [PAXOS] }).simulations;
    assert.ok(text.startsWith(`${ABOUT_STEPS}\n\n# The simulation paxos\n\n» `));
    assert.match(text, /latency-min[^]*\n» ### A run with the defaults and without faults.*\n» .* does /u);
    assert.match(text, /\n» ### A whole scenario, for its words\n» scenario "/u);
    assert.doesNotMatch(text.slice(text.indexOf('### A whole scenario')), /^» {2}/mu);
  });

  it("quote the screen's run without its title and its end", () =>
    assert.equal(
      tell({ screen: screenWith('scenario "So far"\nsystem paxos\n\nuntil 250ms\nat 1ms { wait until a1 is up }') })
        .moment,
      '# The run on their screen\n\n"from": "screen" continues this scenario at 0.250 s.\n\n» system paxos\n» at 1ms { wait until a1 is up }',
    ));

  it('keep the first 30 and the last 50 lines of a long run', () => {
    const around30 = (length: number): string[] => {
      const { moment } = tell({ screen: screenWith(Array.from({ length }, (_, line) => line + 1).join('\n')) });
      return moment.split('\n» ').slice(30, 33);
    };
    assert.deepEqual([81, 82, 90].map(around30), [
      ['30', '31', '32'],
      ['30', '// 2 lines are left out', '33'],
      ['30', '// 10 lines are left out', '41'],
    ]);
  });

  it("say why the screen's run can't be continued", () =>
    assert.match(
      tell({ screen: 'It has no nodes.' }).moment,
      /^The run on their screen can't be continued\. It has no nodes\. If they ask/u,
    ));

  it('show nothing of a puzzle until it has had its hint', () => {
    const page = { screen: screenWith('system paxos'), puzzle: 'a' };
    const [before, after] = ['b', 'a'].map((hintFor) => tell(page, { hintFor }));
    assert.deepEqual([before.fixed, before.simulations, headingsIn(after)], [after.fixed, '', [PAXOS]]);
    assert.match(before.moment, /^This page is an unsolved puzzle[^»]*$/u);
    assert.match(after.moment, /» system paxos\n\nThey have had a hint for this puzzle/u);
  });
});
