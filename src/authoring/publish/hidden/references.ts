/** Finds what a piece of code refers to outside of itself. */
import type {
  CallExpression,
  Identifier,
  MemberExpression,
  Node,
  OptionalCallExpression,
  OptionalMemberExpression,
} from '@babel/types';

/** A key that is only known when the code runs, as in `INPUTS[name]`. */
export const COMPUTED = Symbol('computed');

/** Ends the path of a table of which the code takes some rows, as in `INPUTS.slice(0, 2)`. */
export const SOME_ROWS = Symbol('some rows');

const SELECTING = /^(?:slice|splice|toSpliced|filter|find|findLast|at|pop|shift)$/;

/** The members that are picked from a value, one within the other. Empty if the value is used as a whole. */
export type MemberPath = readonly (string | typeof COMPUTED | typeof SOME_ROWS)[];

export interface NameReference {
  /** A name that the code doesn't declare itself, or `this`. */
  readonly name: string;
  readonly path: MemberPath;
}

/** A string or the name of a member, either of which may select data. */
export interface SelectorWord {
  readonly text: string;
  readonly node: Node;
  /** Whether it is passed directly to a function, as in `run('hard')`. */
  readonly isArgument?: boolean;
}

export interface Mentions {
  readonly references: readonly NameReference[];
  readonly words: readonly SelectorWord[];
}

/**
 * Collects the references and words in a syntax tree.
 * @param skipped nodes within it that don't count
 */
export function collectMentions(root: Node, skipped: ReadonlySet<Node> = new Set()): Mentions {
  const references: NameReference[] = [];
  const words: SelectorWord[] = [];
  /** The identifiers that declare a name. They aren't uses of it. */
  const declaring = new Set<Node>();
  const passed = new Set<Node>();
  const selectedFrom = new Set<Node | undefined>();
  const visit = (node: Node, outer: ReadonlySet<string>, picked: MemberPath = []): void => {
    // `typeof INPUTS` in a type needs none of the values.
    if (skipped.has(node) || node.type === 'TSTypeQuery') return;
    const path: MemberPath = selectedFrom.has(node) ? [...picked, SOME_ROWS] : picked;
    selectedFrom.add(findSelectedTable(node));
    const declared = namesDeclaredIn(node);
    const locals = declared.length === 0 ? outer : new Set([...outer, ...declared]);
    const visited = new Set<Node>();
    const follow = (child: Node, to: MemberPath): void => {
      visited.add(child);
      visit(child, locals, to);
    };
    if ('id' in node) for (const identifier of identifiersBoundBy(node.id)) declaring.add(identifier);
    const label = labelOf(node);
    if (label) visited.add(label);
    if (label?.type === 'Identifier') words.push({ text: label.name, node: label });
    const text = stringOf(node);
    if (text !== undefined) words.push({ text, node, isArgument: passed.has(node) });
    if (node.type === 'CallExpression' && node.callee.type === 'Identifier')
      for (const each of node.arguments) passed.add(each);
    if (node.type === 'Identifier' && !locals.has(node.name) && !declaring.has(node))
      references.push({ name: node.name, path });
    else if (node.type === 'ThisExpression') references.push({ name: 'this', path });
    else if (isMember(node)) follow(node.object, [keyOf(node.property, node.computed), ...path]);
    else if (isWrapper(node)) follow(node.expression, path);
    else if (
      node.type === 'CallExpression' &&
      isMember(node.callee) &&
      labelIs(node.callee, 'get') &&
      node.arguments[0]
    )
      follow(node.callee, [keyOf(node.arguments[0], true), ...path]);
    else if (node.type === 'VariableDeclarator' && node.init && node.id.type === 'ObjectPattern')
      for (const each of node.id.properties)
        follow(node.init, each.type === 'RestElement' ? [] : [keyOf(each.key, each.computed)]);
    for (const child of childrenOf(node)) if (!visited.has(child)) visit(child, locals);
  };
  visit(root, new Set());
  return { references, words };
}

/** The table of which a call or a pattern takes some rows, if it does. */
function findSelectedTable(node: Node): Node | undefined {
  if (node.type === 'VariableDeclarator' && node.id.type === 'ArrayPattern' && node.init) return sourceOf(node.init);
  if (!isCall(node) || !isMember(node.callee)) return undefined;
  const method = keyOf(node.callee.property, node.callee.computed);
  return method !== COMPUTED && SELECTING.test(method) ? sourceOf(node.callee.object) : undefined;
}

/** Where the rows of an expression come from: `INPUTS` in `[...Object.values(INPUTS)].toSorted()`. */
function sourceOf(wrapped: Node): Node {
  const node = unwrap(wrapped);
  const [first] = node.type === 'ArrayExpression' ? node.elements : [];
  if (first?.type === 'SpreadElement') return sourceOf(first.argument);
  if (!isCall(node) || !isMember(node.callee)) return node;
  const { object } = node.callee;
  const isStatic = object.type === 'Identifier' && ['Object', 'Array'].includes(object.name);
  return sourceOf((isStatic && node.arguments[0]) || object);
}

function isCall(node: Node): node is CallExpression | OptionalCallExpression {
  return node.type === 'CallExpression' || node.type === 'OptionalCallExpression';
}

export function keyOf(key: Node, isComputed: boolean | null | undefined): string | typeof COMPUTED {
  if (key.type === 'Identifier' && !isComputed) return key.name;
  return key.type === 'NumericLiteral' ? String(key.value) : (stringOf(key) ?? COMPUTED);
}

/** Strips an expression of type-only wrappers, such as `as const`. */
export function unwrap(node: Node): Node {
  return isWrapper(node) ? unwrap(node.expression) : node;
}

/** The variables that a pattern or a declaration introduces. */
export function namesBoundBy(node: Node | null | undefined): readonly string[] {
  return identifiersBoundBy(node).map(({ name }) => name);
}

function identifiersBoundBy(node: Node | null | undefined): readonly Identifier[] {
  switch (node?.type) {
    case 'Identifier':
      return [node];
    case 'ArrayPattern':
      return node.elements.flatMap(identifiersBoundBy);
    case 'ObjectPattern':
      return node.properties.flatMap((each) => identifiersBoundBy(each.type === 'RestElement' ? each : each.value));
    case 'RestElement':
      return identifiersBoundBy(node.argument);
    case 'AssignmentPattern':
      return identifiersBoundBy(node.left);
    case 'TSParameterProperty':
      return identifiersBoundBy(node.parameter);
    case 'VariableDeclaration':
      return node.declarations.flatMap(identifiersBoundBy);
    case 'VariableDeclarator':
    case 'FunctionDeclaration':
    case 'TSDeclareFunction':
    case 'ClassDeclaration':
    case 'TSEnumDeclaration':
    case 'TSModuleDeclaration':
    case 'TSInterfaceDeclaration':
    case 'TSTypeAliasDeclaration':
      return identifiersBoundBy(node.id);
    default:
      return [];
  }
}

export function childrenOf(node: Node): readonly Node[] {
  return Object.values(node)
    .flat()
    .filter((value): value is Node => typeof (value as Partial<Node> | null)?.type === 'string');
}

export function isMember(node: Node): node is MemberExpression | OptionalMemberExpression {
  return node.type === 'MemberExpression' || node.type === 'OptionalMemberExpression';
}

function isWrapper(node: Node): node is Node & { readonly expression: Node } {
  return ['TSAsExpression', 'TSSatisfiesExpression', 'TSNonNullExpression', 'TSTypeAssertion'].includes(node.type);
}

/** The names whose scope is this node. */
function namesDeclaredIn(node: Node): readonly string[] {
  if ('params' in node && node.type !== 'TSTypeParameterInstantiation') return node.params.flatMap(namesBoundBy);
  if (node.type === 'CatchClause') return namesBoundBy(node.param);
  if (node.type === 'BlockStatement') return node.body.flatMap(namesBoundBy);
  if (!/^For(In|Of)?Statement$/.test(node.type)) return [];
  return childrenOf(node).flatMap((child) => (child.type === 'VariableDeclaration' ? namesBoundBy(child) : []));
}

/** The identifier that names a member, and so refers to no variable. */
function labelOf(node: Node): Node | undefined {
  if ('computed' in node && node.computed) return undefined;
  const label = isMember(node) ? node.property : 'key' in node ? node.key : undefined;
  return label?.type === 'Identifier' || label?.type === 'PrivateName' ? label : undefined;
}

function labelIs(node: Node, name: string): boolean {
  const label = labelOf(node);
  return label?.type === 'Identifier' && label.name === name;
}

function stringOf(node: Node): string | undefined {
  if (node.type === 'StringLiteral') return node.value;
  return node.type === 'TemplateLiteral' && node.expressions.length === 0 ? node.quasis[0]?.value.raw : undefined;
}
