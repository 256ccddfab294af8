/** Writes a scene's view, labels, controls and puzzle as text. */
import type { Alternatives, Level, Move, Puzzle, Scene } from '../../../engine/scene/scene.ts';
import { writeDuration, writeText } from '../quantities.ts';
import { parameterName, type Setting } from '../setting.ts';
import { writeField, writeWord } from '../spelling.ts';
import { writeCondition } from './conditions.ts';
import { parameterOf, writeParameterValue, writeValues } from './parameters.ts';
import { block, writeNodes, writeOptionHead, writeStatements } from './statements.ts';

export function writeFigure({ presentation, controls = [], comparison }: Scene, setting: Setting): readonly string[] {
  const { view, nodes, labels = {} } = presentation ?? {};
  const shown = nodes ? ` of ${writeNodes(nodes, setting)}` : '';
  return [
    ...(view === undefined ? [] : [`view ${writeWord(view)}${shown}`]),
    ...Object.entries(labels).map(([word, label]) => `label ${writeField(word)} ${writeText(label)}`),
    ...controls.map((each) => `${each.style} ${writeText(each.title)} ${writeAlternatives(each, setting)}`),
    ...(comparison ? [`compare ${writeAlternatives(comparison, setting)}`] : []),
  ];
}

function writeAlternatives({ parameter: name, options }: Alternatives, { definition }: Setting): string {
  const parameter = parameterOf(definition, name);
  const values = options.map(({ value, label }) => `${writeParameterValue(parameter, value)} ${writeText(label)}`);
  return `${writeField(parameterName(parameter))} ${values.join(', ')}`;
}

export function writePuzzle(puzzle: Puzzle, setting: Setting): readonly string[] {
  const { from, moves, win, hints, solution, budget, level, explanation, fix } = puzzle;
  const goal = win.kind === 'violation' ? `of ${writeWord(win.property)}` : writeCondition(win.condition, setting);
  return block(`puzzle from ${writeDuration(from)}`, [
    ...moves.flatMap((move) => writeMove(move, setting)),
    ...(budget === undefined ? [] : [`allow ${budget} moves`]),
    `win ${win.kind} ${goal}`,
    ...hints.map((hint) => `hint ${writeText(hint)}`),
    ...(level
      ? writeLevel(level, setting)
      : [`solution ${solution.map((move) => writeText(moves[move]!.label)).join(', ')}`]),
    ...(explanation === '' ? [] : [`because ${writeText(explanation)}`]),
    ...(fix ? [`fix ${writeText(fix.label)}${writeChanges(fix, setting)} because ${writeText(fix.explanation)}`] : []),
  ]);
}

function writeLevel({ par, allowances, ignored, nearMisses }: Level, setting: Setting): readonly string[] {
  const list = (words: readonly string[]): string => words.map((word) => writeWord(word)).join(', ');
  return [
    ...allowances.map(({ kinds, names, nodes, times }) =>
      [
        `allow ${list(kinds)}`,
        ...(names.length > 0 ? [`of ${list(names)}`] : []),
        ...(nodes.length > 0 ? [`at ${writeNodes(nodes, setting)}`] : []),
        ...(times > 1 ? [`${times} times`] : []),
      ].join(' '),
    ),
    ...(ignored.length > 0 ? [`ignore ${list(ignored)}`] : []),
    ...nearMisses.map(({ text, condition }) => `say ${writeText(text)} when ${writeCondition(condition, setting)}`),
    `par ${par}`,
  ];
}

function writeMove(move: Move, setting: Setting): readonly string[] {
  const condition = move.condition ? ` when ${writeCondition(move.condition, setting)}` : '';
  const head = `move ${writeOptionHead(move, setting)}${condition}${writeChanges(move, setting)}`;
  return block(head, writeStatements(move.body, setting));
}

function writeChanges({ parameters }: Pick<Move, 'parameters'>, { definition }: Setting): string {
  return Object.keys(parameters).length === 0 ? '' : ` set ${writeValues(definition, parameters)}`;
}
