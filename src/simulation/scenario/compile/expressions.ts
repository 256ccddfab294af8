/** Compiles sets of nodes, predicates and terms, each of which can contain the others. */
import type { FieldTest, NodeSet, Predicate, Term } from '../../../engine/scene/scene.ts';
import type { FieldWord } from '../../../engine/scene/vocabulary.ts';
import type * as ast from '../language/generated/ast.ts';
import type { All, NodeSet as NodeSetNode } from '../language/generated/ast.ts';
import { readAmount } from '../quantities.ts';
import { eventsOf, findRole, namesOf, STATUSES } from '../setting.ts';
import { writeField } from '../spelling.ts';
import { compileName } from './compile-name.ts';
import { checkHistory } from './history.ts';
import { compileCount, compileDuration, lookUpWord, lookUpShownWord, type CompileContext } from './place.ts';
import { checkComparison, takenAs, typeOf, type ValueType } from './value-types.ts';

/** A term with its type. The type is undefined if the term's problem has already been reported. */
interface Typed {
  readonly term: Term;
  readonly type: ValueType | undefined;
}

export function compileWhere(nodes: ast.NodeSet | undefined, place: CompileContext): NodeSet | null {
  return nodes ? compileSet(nodes, place) : null;
}

export function compilePredicate(predicate: ast.Predicate, place: CompileContext): Predicate {
  switch (predicate.$type) {
    case 'AllPredicate':
      return { kind: 'all', of: predicate.of.map((part) => compilePredicate(part, place)) };
    case 'AnyPredicate':
      return { kind: 'any', of: predicate.of.map((part) => compilePredicate(part, place)) };
    case 'NotPredicate':
      return { kind: 'not', of: compilePredicate(predicate.of, place) };
    case 'Is': {
      const is: Predicate = { kind: 'is', word: compileKind(predicate, place) };
      const so: Predicate = predicate.negated ? { kind: 'not', of: is } : is;
      const tests = compileTests(predicate.tests, fieldsOf(place), 'A node', place);
      return tests.length === 0
        ? so
        : { kind: 'all', of: [so, ...tests.map((test): Predicate => ({ kind: 'field', ...test }))] };
    }
    case 'Has': {
      const [test] = compileTests([predicate.test], fieldsOf(place), 'A node', place);
      return { kind: 'field', ...test! };
    }
  }
}

/** Returns the fields of the system's nodes, or undefined if they are only known from runs. */
function fieldsOf({ setting: { vocabulary } }: CompileContext): readonly FieldWord[] | undefined {
  return vocabulary.isOpen ? undefined : vocabulary.fields;
}

function compileKind(is: ast.Is, { setting: { vocabulary }, problems }: CompileContext): string {
  const word = problems.word(is, 'word', is.word);
  if (STATUSES.some(({ name }) => name === word)) return word;
  const role = vocabulary.isOpen ? word : findRole(word, vocabulary);
  if (role === undefined)
    problems.unknown(
      is,
      'word',
      `No node is ever "${word}".`,
      word,
      namesOf([...vocabulary.roles, ...STATUSES]),
      writeField,
    );
  return role ?? word;
}

/**
 * Compiles tests of fields, and reports unknown fields.
 * @param fields the existing fields; undefined if they are unknown
 * @param whose the owner of the fields, for messages
 */
export function compileTests(
  tests: readonly ast.FieldTest[],
  fields: readonly FieldWord[] | undefined,
  whose: string,
  place: CompileContext,
): readonly FieldTest[] {
  return tests.map((test) => {
    const word = place.problems.word(test, 'field', test.field);
    const field = fields?.find(({ name }) => name === word);
    if (fields && !field)
      place.problems.unknown(test, 'field', `${whose} has no "${word}".`, word, namesOf(fields), writeField);
    const { term, type } = compileTerm(test.value, place);
    checkComparison(test, typeOf(field), test.by, type, place);
    return { field: word, by: test.by, value: term };
  });
}

export function compileTerm(term: ast.Term, place: CompileContext): Typed {
  const { setting } = place;
  switch (term.$type) {
    case 'Literal':
      return compileLiteral(term, place);
    case 'Arithmetic':
      return compileArithmetic(term, place);
    case 'FieldOf': {
      const field = lookUpShownWord(term, 'field', term.field, 'field', setting.vocabulary.fields, place);
      return {
        term: { kind: 'field', of: compileSet(term.nodes, place), field: field?.name ?? '' },
        type: typeOf(field),
      };
    }
    case 'Count':
      return {
        term: {
          kind: 'count',
          of: compileSet(term.nodes, place),
          are: term.are ? compilePredicate(term.are, place) : null,
        },
        type: 'number',
      };
    case 'Sent': {
      const type =
        term.type === undefined
          ? undefined
          : lookUpShownWord(term, 'type', term.type, 'message', setting.vocabulary.messages, place);
      return {
        term: {
          kind: 'messages',
          what: term.kind,
          type: type?.name ?? null,
          unit: term.bytes ? 'bytes' : 'messages',
          at: compileWhere(term.nodes, place),
        },
        type: 'number',
      };
    }
    case 'Occurrences': {
      const event = lookUpWord(term, 'event', term.event, 'event', eventsOf(setting), place);
      return { term: { kind: 'tally', name: event?.name ?? '', at: compileWhere(term.nodes, place) }, type: 'number' };
    }
    case 'TimeOf': {
      const event = lookUpWord(term, 'event', term.event, 'event', eventsOf(setting), place);
      return {
        term: { kind: 'time', which: term.which, name: event?.name ?? '', at: compileWhere(term.nodes, place) },
        type: 'duration',
      };
    }
    case 'Operations':
      checkHistory(term, place);
      return {
        term: { kind: 'operations', what: term.kind, at: compileWhere(term.nodes, place) },
        type: term.kind === 'completed' ? 'number' : 'duration',
      };
  }
}

/**
 * Compiles an arithmetic term. Both sides must be numbers or both durations, except that a duration can be multiplied
 * or divided by a number.
 */
function compileArithmetic(node: ast.Arithmetic, place: CompileContext): Typed {
  const [left, right] = [compileTerm(node.left, place), compileTerm(node.right, place)];
  const term: Term = { kind: 'arithmetic', left: left.term, by: node.by, right: right.term };
  if (left.type === undefined || right.type === undefined) return { term, type: undefined };
  const [one, other] = [takenAs(left.type, 'number'), takenAs(right.type, 'number')];
  const type = RESULTS[`${one} ${node.by} ${other}`];
  if (type === undefined)
    place.problems.add(
      node,
      node.by === '+' || node.by === '-'
        ? 'Add or subtract two numbers, or two times.'
        : 'Multiply or divide two numbers, or a time by a number. A time can also be divided by another time.',
      'by',
    );
  return { term, type };
}

const RESULTS: Readonly<Record<string, ValueType | undefined>> = {
  ...Object.fromEntries(['+', '-', '*', '/'].map((by) => [`number ${by} number`, 'number'])),
  ...Object.fromEntries(['+', '-'].map((by) => [`duration ${by} duration`, 'duration'])),
  'duration * number': 'duration',
  'number * duration': 'duration',
  'duration / number': 'duration',
  'duration / duration': 'number',
};

function compileLiteral(literal: ast.Literal, place: CompileContext): Typed {
  const { problems } = place;
  if (literal.text !== undefined)
    return { term: { kind: 'literal', value: problems.text(literal, 'text', literal.text) }, type: 'text' };
  if (literal.flag !== undefined) return { term: { kind: 'literal', value: literal.flag === 'true' }, type: 'flag' };
  if (literal.duration !== undefined)
    return {
      term: { kind: 'duration', value: compileDuration(literal, 'duration', literal.duration, place) },
      type: 'duration',
    };
  const { value } = readAmount(literal.number ?? literal.share ?? '0');
  if (!Number.isFinite(value)) problems.add(literal, 'This number is too large.');
  return { term: { kind: 'literal', value }, type: 'number' };
}

export const NOBODY: NodeSet = { kind: 'union', of: [] };

export function compileSet(set: NodeSetNode, place: CompileContext): NodeSet {
  switch (set.$type) {
    case 'All':
      return { kind: 'all', of: plural(set.of) };
    case 'Named':
      return compileName(set, place);
    case 'ByRole':
      return {
        kind: 'role',
        role: lookUpShownWord(set, 'role', set.role, 'role', place.setting.vocabulary.roles, place)?.name ?? '',
      };
    case 'Nobody':
      return NOBODY;
    case 'TheRest':
      place.problems.add(set, '"the rest" is only allowed in a partition. Write "all nodes except …" here.');
      return NOBODY;
    case 'Pick':
      return {
        kind: 'pick',
        count: set.count === undefined ? 1 : compileCount(set, 'count', set.count, place, { least: 1 }),
        of: compileSet(set.of, place),
      };
    case 'Except':
      return { kind: 'except', of: compileSet(set.of, place), without: compileSet(set.without, place) };
    case 'Where':
      return { kind: 'where', of: compileSet(set.of, place), are: compilePredicate(set.are, place) };
    case 'Union':
      return { kind: 'union', of: set.of.map((part) => compileSet(part, place)) };
  }
}

function plural(of: All['of']): 'nodes' | 'servers' | 'clients' {
  switch (of) {
    case 'node':
    case 'nodes':
      return 'nodes';
    case 'server':
    case 'servers':
      return 'servers';
    case 'client':
    case 'clients':
      return 'clients';
  }
}
