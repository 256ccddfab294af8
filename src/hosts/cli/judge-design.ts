/** `dsim design FILE… --question ID`: judges drawings against a design question. */
import { formatNumber } from '../../shared/util/numbers.ts';
import { counts, type DesignQuestion, type Finding, type WalkedOperation } from '../../shared/contract/judgment.ts';
import { isAnswerTo, type PlayedChallenge } from '../../design/checks/challenges/unattended.ts';
import { verdictOn, type Verdict } from '../../design/checks/paths/verdict.ts';
import { checksIn } from '../../design/drawing/reading/checks.ts';
import { parseAndInterpret } from '../../design/drawing/reading/read-design.ts';
import type { Reading } from '../../design/drawing/reading/reading.ts';
import type { CommandContext } from './command-context.ts';
import { questionNamed } from './design-question.ts';
import { tellFlow } from './flow-report.ts';
import { UsageError } from './usage-error.ts';

export interface Drawn {
  readonly name: string;
  readonly text: string;
}

export interface JudgeOptions {
  readonly question: string;
  readonly pack?: string | undefined;
  /** Each is `ID=OPTION`. */
  readonly answer?: readonly string[] | undefined;
  readonly json?: boolean | undefined;
  readonly 'require-flows'?: boolean | undefined;
}

interface Judged extends Drawn {
  readonly reading: Reading;
  readonly judgment: Verdict;
}

const EXIT_CODES = { sound: 0, flawed: 1, open: 3 } as const;
const HEADLINES = { sound: 'Complete', flawed: 'Flawed', open: 'Undecided' } as const;

/** @returns the exit code of the worst drawing */
export async function judgeDrawings(
  drawings: readonly Drawn[],
  options: JudgeOptions,
  context: CommandContext,
): Promise<number> {
  const { conditions, challenges } = await questionNamed(options.question, options.pack ?? context.builtInPack);
  const answers = Object.fromEntries((options.answer ?? []).map(parseAnswer));
  const rules = { confirmed: { paths: {}, answers }, requireFlows: options['require-flows'] ?? false, challenges };
  const judged = drawings.map(({ name, text }): Judged => {
    const interpretation = parseAndInterpret(text);
    const judgment = verdictOn(text, interpretation, conditions, rules);
    if (judgment.operations.length + judgment.questions.length === 0)
      throw new UsageError(`${name} isn’t a design. ${judgment.reason}`);
    checkAnswers(answers, judgment);
    return { name, text, reading: interpretation.reading, judgment };
  });
  context.print(
    options.json
      ? JSON.stringify(
          judged.map(({ name, judgment }) => ({ file: name, ...judgment })),
          null,
          2,
        )
      : judged.map(tellJudgment).join('\n\n'),
  );
  const outcomes = judged.map(({ judgment }) => judgment.outcome);
  return EXIT_CODES[(['flawed', 'open'] as const).find((outcome) => outcomes.includes(outcome)) ?? 'sound'];
}

function parseAnswer(written: string): readonly [string, string] {
  const [, id, option] = /^([^=]+)=(.+)$/.exec(written) ?? [];
  if (id === undefined || option === undefined)
    throw new UsageError(`--answer takes a question's id and an option, such as keep-links=db, not "${written}".`);
  return [id, option];
}

function checkAnswers(answers: Readonly<Record<string, string>>, { questions, challenges = [] }: Verdict): void {
  for (const [id, option] of Object.entries(answers)) {
    if (challenges.some((challenge) => isAnswerTo(challenge, id))) continue;
    const question = questions.find((each) => each.id === id);
    if (!question)
      throw new UsageError(`There is no question "${id}". There are: ${questions.map((each) => each.id).join(', ')}.`);
    if (question.answer?.option !== option)
      throw new UsageError(`"${option}" isn’t an answer to "${id}". Choose one of: ${optionsOf(question)}.`);
  }
}

const optionsOf = ({ options }: Pick<DesignQuestion, 'options'>): string => options.map(({ id }) => id).join(', ');

function tellJudgment({ name, text, reading, judgment }: Judged): string {
  const { outcome, reason, operations, questions, findings, sizes, flow, challenges = [], notChecked } = judgment;
  const labels = new Map(reading.boxes.map(({ id, label }) => [id, label]));
  const paths = operations.map(
    (operation) =>
      `${operation.name}, ${formatNumber(operation.rate, operation.rate < 10 ? 1 : 0)} req/s: ${
        chainsOf(operation.hops)
          .map((chain) => chain.map((id) => labels.get(id)).join(' → '))
          .join('; ') || 'no path'
      }`,
  );
  const settled = questions.flatMap(({ text: asked, options, answer }) =>
    answer ? `${asked} ${options.find(({ id }) => id === answer.option)!.label}.` : [],
  );
  const open = questions
    .filter(({ answer }) => !answer)
    .map((each) => `${each.text}\n    --answer "${each.id}=…", one of: ${optionsOf(each)}`);
  const tell = ({ statement, remedy }: Finding): string => `${statement}\n    ${remedy}`;
  return [
    `${name}: ${HEADLINES[outcome]}. ${reason}`,
    ...section('To check in the drawing', checksIn(text)),
    ...section('Findings', findings.filter(counts).map(tell)),
    ...section('Challenges', challenges.map(tellChallenge)),
    ...section('Flow', flow ? tellFlow(flow).split('\n').filter(Boolean) : []),
    ...section('Open questions', open),
    ...section('Paths, as we read the drawing', paths),
    ...section('Responsibilities', settled),
    ...section('Sizes', sizes),
    ...section("Remarks, which don't count", findings.filter((finding) => !counts(finding)).map(tell)),
    ...section('Not checked', notChecked),
  ].join('\n');
}

function tellChallenge({ id, title, outcome, fact, notes, questions, paths, givens }: PlayedChallenge): string {
  const unconfirmed = questions.filter(({ answer }) => answer?.source !== 'candidate');
  const asked = unconfirmed.map((question) => {
    const { text, answer, unit } = question;
    const reading = answer ? ` We read: ${answer.value}.` : '';
    const values = unit === undefined ? `one of: ${optionsOf(question)}` : `in ${unit}`;
    return outcome === 'held'
      ? text + reading
      : `${text}${reading}\n      --answer "${id}.${question.id}=…", ${values}`;
  });
  const isOpen = questions.some(({ answer }) => !answer) && outcome === 'unchecked';
  return [
    `${title}: ${outcome === 'unchecked' ? 'not checked' : outcome}.${isOpen ? '' : ` ${fact}`}`,
    ...notes,
    ...paths.map(
      ({ operation, hops }) =>
        `${operation}: ${chainsOf(hops)
          .map((chain) => chain.join(' → '))
          .join('; ')}`,
    ),
    ...givens,
    ...asked,
  ].join('\n    ');
}

/** A path branches where a box makes several calls. Each branch begins with that box again. */
function chainsOf(hops: WalkedOperation['hops']): readonly (readonly string[])[] {
  const chains: string[][] = [];
  for (const { from, to } of hops) {
    const chain = chains.find((each) => each.at(-1) === from);
    if (chain) chain.push(to);
    else chains.push([from, to]);
  }
  return chains;
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length > 0 ? ['', title, ...lines.map((line) => `  ${line}`)] : [];
}
