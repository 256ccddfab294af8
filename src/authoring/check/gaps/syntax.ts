/** A file of a solution with its syntax tree. */
import type { ClassPrivateProperty, ClassProperty, Identifier, Node } from '@babel/types';

/** A node with its ancestors, the nearest first. */
export interface SyntaxPath {
  readonly node: Node;
  readonly around: readonly Node[];
}

export class ParsedSource {
  readonly text: string;
  /** All nodes except types. */
  readonly spots: readonly SyntaxPath[];

  /** The field names of all classes, such as `#term`. */
  readonly fields: readonly string[];
  /** Named numbers outside of functions. */
  readonly constants: readonly Identifier[];
  /** Lists and keyed collections (maps and sets), by the name of their field or variable. */
  readonly collections: ReadonlyMap<string, 'list' | 'keyed'>;

  constructor(text: string, program: Node) {
    this.text = text;
    this.spots = [...spotsBelow(program, [])];
    this.fields = this.spots.flatMap(({ node }) => (isField(node) ? (memberName(node.key) ?? []) : []));
    this.constants = this.spots.flatMap(({ node, around }) =>
      node.type === 'VariableDeclarator' && node.init?.type === 'NumericLiteral' && !around.some(isFunction)
        ? namesIn(node.id)
        : [],
    );
    this.collections = new Map(
      this.spots.flatMap(({ node }) => {
        const name = nameOf(node);
        const kind = this.kindOf(node);
        return name !== undefined && kind ? [[name, kind]] : [];
      }),
    );
  }

  private kindOf(node: Node): 'list' | 'keyed' | undefined {
    if (!isField(node) && node.type !== 'VariableDeclarator') return undefined;
    const declared = this.textOf(node);
    if (/:\s*(Map|Set)<|=\s*new (Map|Set)\b/.test(declared)) return 'keyed';
    return /\[\]\s*(=|;|$)|=\s*\[/.test(declared) ? 'list' : undefined;
  }

  textOf(node: Node): string {
    return this.text.slice(startOf(node), endOf(node));
  }
}

/** Parses a file. Babel is loaded on first use. */
export async function parseSource(text: string): Promise<ParsedSource> {
  const { parse } = await import('@babel/parser');
  return new ParsedSource(text, parse(text, { sourceType: 'module', plugins: ['typescript'] }).program);
}

const RUNS = new Set([
  'TSAsExpression',
  'TSNonNullExpression',
  'TSSatisfiesExpression',
  'TSInstantiationExpression',
  'TSParameterProperty',
]);

export function* spotsBelow(node: Node, around: readonly Node[]): Generator<SyntaxPath> {
  if (node.type.startsWith('TS') && !RUNS.has(node.type)) return;
  yield { node, around };
  for (const child of childrenOf(node)) yield* spotsBelow(child, [node, ...around]);
}

function childrenOf(node: Node): readonly Node[] {
  return Object.entries(node).flatMap(([key, value]: [string, unknown]) =>
    key.endsWith('omments') ? [] : [value].flat().filter(isNode),
  );
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value;
}

export function startOf({ start }: Node): number {
  return start!;
}

export function endOf({ end }: Node): number {
  return end!;
}

/** The name of the function, method, field or constant around a node; empty if there is none. */
export function placeNameOf({ around }: SyntaxPath): string {
  const declared = around.flatMap((node, index) => {
    const name = nameOf(node);
    // For a variable in a function, the function's name says enough.
    const isLocal = node.type === 'VariableDeclarator' && around.slice(index).some(isFunction);
    return name === undefined || isLocal ? [] : [name];
  });
  return declared[0] ?? '';
}

/** The name that a node declares. */
export function nameOf(node: Node): string | undefined {
  switch (node.type) {
    case 'FunctionDeclaration':
    case 'VariableDeclarator':
      return node.id?.type === 'Identifier' ? node.id.name : undefined;
    case 'ClassMethod':
    case 'ClassProperty':
    case 'ClassPrivateMethod':
    case 'ClassPrivateProperty':
      return memberName(node.key);
    default:
      return undefined;
  }
}

/** A member's name, such as `#term` or `term`, or undefined if it is computed. */
export function memberName(key: Node): string | undefined {
  if (key.type === 'PrivateName') return `#${key.id.name}`;
  return key.type === 'Identifier' ? key.name : undefined;
}

export function isFunction({ type }: Node): boolean {
  return /Function|Method/.test(type);
}

/** Whether a function has its own `this`. */
export function isMethod({ type }: Node): boolean {
  return /^Class(Private)?Method$/.test(type);
}

function isField(node: Node): node is ClassProperty | ClassPrivateProperty {
  return node.type === 'ClassProperty' || node.type === 'ClassPrivateProperty';
}

/** The variables that a pattern declares. */
export function namesIn(pattern: Node): readonly Identifier[] {
  switch (pattern.type) {
    case 'Identifier':
      return [pattern];
    case 'ObjectPattern':
      return pattern.properties.flatMap((property) =>
        property.type === 'ObjectProperty' ? namesIn(property.value) : [],
      );
    case 'ArrayPattern':
      return pattern.elements.flatMap((element) => (element ? namesIn(element) : []));
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    default:
      return [];
  }
}
