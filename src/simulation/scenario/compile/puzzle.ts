/** Compiles a puzzle. */
import type { SceneMove, Puzzle } from '../../../engine/scene/scene.ts';
import { MAX_MOVES } from '../../../shared/contract/simulation/playground.ts';
import type { Values } from '../../catalog/kit/definition.ts';
import * as ast from '../language/generated/ast.ts';
import { compileCondition } from './conditions.ts';
import { compileLevel } from './level.ts';
import { compileCount, compileDuration, lookUpWord, type CompileContext } from './place.ts';
import { onlyOne } from './problems.ts';
import { compileOption } from './statements.ts';
import { compileAssignments } from './system.ts';

export function compilePuzzle(puzzle: ast.Puzzle, place: CompileContext): Puzzle {
  const { problems } = place;
  const { clauses } = puzzle;
  const moves = compileMoves(clauses.filter(ast.isMove), place);
  const win = onlyOne(clauses.filter(ast.isWin), '"win"', problems);
  const solution = onlyOne(clauses.filter(ast.isSolution), '"solution"', problems);
  const moral = onlyOne(clauses.filter(ast.isMoral), '"because"', problems);
  const fix = onlyOne(clauses.filter(ast.isFix), '"fix"', problems);
  const level = compileLevel(puzzle, place);
  const budget = onlyOne(clauses.filter(ast.isBudget), '"allow … moves"', problems);
  if (win?.lasting !== undefined) problems.add(win, 'Only an experiment can use "for".', 'lasting');
  if (budget && level) problems.add(budget, 'In a puzzle with a "par", each move and each fault has its own limit.');
  if (fix?.isPreventive && (level || win?.property))
    problems.add(fix, 'A fix "with no moves" needs a "solution", and a "win when" or a "win finally".');
  if (problems.isWhole(puzzle) && !(win && (level || solution)))
    problems.add(puzzle, 'A puzzle needs a "win", and a "par" or a "solution".');
  return {
    from: puzzle.from === undefined ? 0 : compileDuration(puzzle, 'from', puzzle.from, place),
    moves,
    win: win ? compileWin(win, place) : { kind: 'violation', property: '' },
    hints: clauses.filter(ast.isHint).map((hint) => problems.text(hint, 'text', hint.text)),
    nearMisses: clauses.filter(ast.isNearMiss).map((nearMiss) => ({
      text: problems.text(nearMiss, 'text', nearMiss.text),
      condition: compileCondition(nearMiss.condition, place),
    })),
    solution: solution ? compileSolution(solution, moves, place) : [],
    ...(budget && { budget: compileCount(budget, 'count', budget.count, place, { least: 1, most: MAX_MOVES }) }),
    ...(level && { level }),
    explanation: moral ? problems.text(moral, 'text', moral.text) : '',
    fix: fix ? compileFix(fix, place) : null,
  };
}

function compileMoves(moves: readonly ast.Move[], place: CompileContext): readonly SceneMove[] {
  return moves.map((move) => {
    if (moves.find(({ text }) => text === move.text) !== move)
      place.problems.add(move, 'Another move has this label.', 'text');
    return {
      ...compileOption(move, place),
      condition: move.condition ? compileCondition(move.condition, place) : null,
      parameters: compileChanges(move, place),
    };
  });
}

export function compileWin(win: ast.Win, place: CompileContext): Puzzle['win'] {
  if (win.kind && win.condition) return { kind: win.kind, condition: compileCondition(win.condition, place) };
  const properties = place.setting.properties.map(({ id }) => ({ name: id }));
  const property = lookUpWord(win, 'property', win.property!, 'property', properties, place);
  return { kind: 'violation', property: property?.name ?? '' };
}

function compileSolution(
  solution: ast.Solution,
  moves: readonly SceneMove[],
  { problems }: CompileContext,
): readonly number[] {
  return solution.moves.map((written) => {
    const wanted = problems.text(solution, 'moves', written);
    const index = moves.findIndex(({ label }) => label === wanted);
    if (index === -1) problems.add(solution, `There is no move ${written}. Use the exact label of a move.`);
    return index;
  });
}

function compileFix(fix: ast.Fix, place: CompileContext): Puzzle['fix'] {
  return {
    label: place.problems.text(fix, 'text', fix.text),
    parameters: compileChanges(fix, place),
    explanation: place.problems.text(fix, 'explanation', fix.explanation),
    ...(fix.isPreventive && { isPreventive: true }),
  };
}

export function compileChanges(
  { parameters }: Pick<ast.Move, 'parameters'>,
  { setting, problems }: CompileContext,
): Values {
  return compileAssignments(parameters, 'parameter', setting.definition.parameters, problems);
}
