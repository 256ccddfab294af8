/** Compiles conditions. */
import type { Condition, NodeQuantifier } from '../../../engine/scene/scene.ts';
import type * as ast from '../language/generated/ast.ts';
import { eventsOf } from '../setting.ts';
import { compilePredicate, compileSet, compileTerm, compileTests, compileWhere } from './expressions.ts';
import { compileHistory } from './history.ts';
import { compileCount, giveName, lookUpWord, type CompileContext } from './place.ts';
import { checkComparison } from './value-types.ts';

/** States in which a node has no role. */
const AWAY: ReadonlySet<string> = new Set(['crashed', 'paused']);

export function compileCondition(condition: ast.Condition, place: CompileContext): Condition {
  const parts = (of: readonly ast.Condition[]) => of.map((part) => compileCondition(part, place));
  switch (condition.$type) {
    case 'AllCondition':
      return { kind: 'all', of: parts(condition.of) };
    case 'AnyCondition':
      return { kind: 'any', of: parts(condition.of) };
    case 'NotCondition':
      return { kind: 'not', of: compileCondition(condition.of, place) };
    case 'EachCondition': {
      const of = compileSet(condition.nodes, place);
      const inside = { ...place, names: place.names.copy() };
      return {
        kind: 'each',
        of,
        as: giveName(condition, condition.name, inside),
        condition: compileCondition(condition.of, inside),
      };
    }
    case 'NodesCondition': {
      const of = compileSet(condition.nodes, place);
      const are = compilePredicate(condition.are, place);
      if (of.kind === 'role' && are.kind === 'is' && AWAY.has(are.word))
        place.problems.add(
          condition,
          `A node that is ${are.word} has no role, so this is never true. Name the node, as in "${place.setting.nodes[0]?.name} is ${are.word}".`,
        );
      return { kind: 'nodes', quantity: compileQuantity(condition.quantity, place), of, are };
    }
    case 'Comparison': {
      const left = compileTerm(condition.left, place);
      const right = compileTerm(condition.right, place);
      checkComparison(condition, left.type, condition.by, right.type, place);
      return { kind: 'compare', left: left.term, by: condition.by, right: right.term };
    }
    case 'Happening': {
      const event = lookUpWord(condition, 'event', condition.event, 'event', eventsOf(place.setting), place);
      const where = compileTests(condition.tests, event?.fields, `"${condition.event}"`, place);
      const at = compileWhere(condition.nodes, place);
      if (at?.kind === 'role' && (event?.name === 'crash' || event?.name === 'pause'))
        place.problems.add(
          condition,
          `With a ${event.name} a node loses its role, so this never happens. Name the node, as in "${event.name} happens at ${place.setting.nodes[0]?.name}".`,
        );
      return { kind: 'event', name: event?.name ?? '', at, where };
    }
    case 'HistoryCondition':
      return compileHistory(condition, place);
  }
}

function compileQuantity(quantifier: ast.Quantifier | undefined, place: CompileContext): NodeQuantifier {
  switch (quantifier?.word) {
    case 'some':
      return { kind: 'at least', count: 1 };
    case 'no':
      return { kind: 'exactly', count: 0 };
    case 'every':
      return { kind: 'every' };
    case undefined:
      break;
  }
  if (quantifier?.count === undefined) return { kind: 'every' };
  const many = compileCount(quantifier, 'count', quantifier.count, place);
  return {
    kind: quantifier.bound === 'exactly' ? 'exactly' : quantifier.bound === 'least' ? 'at least' : 'at most',
    count: many,
  };
}
