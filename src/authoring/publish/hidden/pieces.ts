/** Splits a file of tests into the pieces that can be left out, each without the others. */
import type { Node, ObjectExpression, Program, Statement } from '@babel/types';
import { childrenOf, COMPUTED, isMember, keyOf, namesBoundBy, unwrap } from './references.ts';

/** A statement, a variable, an imported name, or a member of one of these. */
export interface Piece {
  readonly file: string;
  readonly node: Node;
  /** The pieces directly within it, in the order of the text. */
  readonly parts: Piece[];
  readonly parent: Piece | undefined;
  /** The key by which code picks it from its parent. */
  readonly key: string | undefined;
  /** How the piece holds its parts, if they are members. */
  holds?: 'object' | 'array' | 'map' | 'class';
}

/** What a name stands for: a piece of this file, and for an import or a re-export also the name that it passes on. */
export interface Binding {
  readonly piece: Piece;
  /** `source` is undefined for a name of the same file. `name` is `*` for a namespace. */
  readonly forwards?: { readonly source: string | undefined; readonly name: string };
}

/** A statement that runs when its file is loaded. */
export interface LoadEffect {
  readonly piece: Piece;
  /** The variables that it assigns to, or whose methods it calls. */
  readonly changes: readonly string[];
  /** The file that it loads, as in `import './setup.ts'`. */
  readonly loads?: string;
}

export class TestFile {
  readonly root: Piece;
  /** The bindings of each local name. A name may have several, such as a type and a value. */
  readonly locals = new Map<string, Binding[]>();
  readonly exports = new Map<string, Binding[]>();
  /** The file's `export * from …` statements. */
  readonly stars: { readonly piece: Piece; readonly source: string }[] = [];
  readonly effects: LoadEffect[] = [];
  /** The object in `export default cases({ … })`. */
  cases: Piece | undefined;

  constructor(file: string, program: Program) {
    this.root = { file, node: program, parts: [], parent: undefined, key: undefined };
    for (const statement of program.body) this.read(statement, addPart(this.root, statement));
  }

  private read(statement: Statement, piece: Piece): void {
    switch (statement.type) {
      case 'ImportDeclaration': {
        const source = statement.source.value;
        if (statement.specifiers.length === 0) this.effects.push({ piece, changes: [], loads: source });
        for (const each of statement.specifiers) {
          const name =
            each.type === 'ImportSpecifier'
              ? nameOf(each.imported)
              : each.type === 'ImportDefaultSpecifier'
                ? 'default'
                : '*';
          add(this.locals, each.local.name, { piece: addPart(piece, each), forwards: { source, name } });
        }
        return;
      }
      case 'ExportAllDeclaration':
        return void this.stars.push({ piece, source: statement.source.value });
      case 'ExportNamedDeclaration':
        for (const each of statement.specifiers) {
          const forwards = {
            source: statement.source?.value,
            name: each.type === 'ExportSpecifier' ? nameOf(each.local) : '*',
          };
          add(this.exports, nameOf(each.exported), { piece: addPart(piece, each), forwards });
        }
        if (statement.declaration) this.bind(statement.declaration, piece, [this.locals, this.exports]);
        return;
      case 'ExportDefaultDeclaration': {
        const value = unwrap(statement.declaration);
        add(this.exports, 'default', { piece });
        if (value.type.endsWith('Declaration')) return this.bind(value, piece, [this.locals]);
        const argument = value.type === 'CallExpression' && value.arguments[0] ? unwrap(value.arguments[0]) : undefined;
        if (argument?.type !== 'ObjectExpression' || isFreezing(value)) return split(piece, value);
        this.cases = piece;
        return splitObject(piece, argument, false);
      }
      default:
        if (namesBoundBy(statement).length > 0) this.bind(statement, piece, [this.locals]);
        else this.effects.push({ piece, changes: changedBy(statement) });
    }
  }

  private bind(declaration: Node, statement: Piece, scopes: readonly Map<string, Binding[]>[]): void {
    const isList = declaration.type === 'VariableDeclaration';
    for (const node of isList ? declaration.declarations : [declaration]) {
      const piece = isList ? addPart(statement, node) : statement;
      for (const name of namesBoundBy(node)) for (const scope of scopes) add(scope, name, { piece });
      if (node.type !== 'VariableDeclarator') split(piece, node);
      else if (node.init && node.id.type === 'Identifier') split(piece, node.init);
    }
  }
}

/** Makes a piece of each member of a literal, an enum or a class. */
function split(piece: Piece, wrapped: Node): void {
  const value = unwrap(wrapped);
  const [argument] = 'arguments' in value ? value.arguments : [];
  if (argument && isFreezing(value)) return split(piece, argument);
  if (value.type === 'ObjectExpression') {
    // A spread or a computed key may replace any member.
    if (value.properties.every((each) => each.type !== 'SpreadElement' && keyOf(each.key, each.computed) !== COMPUTED))
      splitObject(piece, value, true);
  } else if (value.type === 'ArrayExpression') {
    if (value.elements.some((each) => each === null || each.type === 'SpreadElement')) return;
    piece.holds = 'array';
    for (const [index, each] of value.elements.entries()) split(addPart(piece, each!, String(index)), each!);
  } else if (value.type === 'NewExpression' && isNamed(value.callee, 'Map') && argument?.type === 'ArrayExpression') {
    const keys = argument.elements.map((each) =>
      each?.type === 'ArrayExpression' && each.elements[0] ? keyOf(each.elements[0], true) : COMPUTED,
    );
    if (keys.includes(COMPUTED)) return;
    piece.holds = 'map';
    for (const [index, each] of argument.elements.entries()) addPart(piece, each!, keys[index]);
  } else if (value.type === 'TSEnumDeclaration') {
    const { members } = value.body;
    // Otherwise, the values depend on each other.
    if (!members.every(({ initializer }) => /^(Numeric|String)Literal$/.test(initializer?.type ?? ''))) return;
    piece.holds = 'object';
    for (const each of members) addPart(piece, each, keyOf(each.id, false));
  } else if (value.type === 'ClassDeclaration' || value.type === 'ClassExpression') {
    piece.holds = 'class';
    for (const each of value.body.body)
      addPart(piece, each, 'key' in each ? keyOf(each.key, 'computed' in each && each.computed) : undefined);
  }
}

/**
 * Makes a piece of each property of an object literal.
 * @param isDeep whether the members are split, too
 */
function splitObject(piece: Piece, { properties }: ObjectExpression, isDeep: boolean): void {
  piece.holds = 'object';
  for (const each of properties) {
    const part = addPart(piece, each, each.type === 'SpreadElement' ? undefined : keyOf(each.key, each.computed));
    if (isDeep && each.type === 'ObjectProperty') split(part, each.value);
  }
}

function addPart(parent: Piece, node: Node, key?: string | typeof COMPUTED): Piece {
  const part = { file: parent.file, node, parts: [], parent, key: key === COMPUTED ? undefined : key };
  parent.parts.push(part);
  return part;
}

function changedBy(node: Node): readonly string[] {
  const target =
    node.type === 'AssignmentExpression'
      ? node.left
      : node.type === 'CallExpression' && isMember(node.callee)
        ? node.callee
        : undefined;
  return [...(target ? rootOf(target) : []), ...childrenOf(node).flatMap(changedBy)];
}

function rootOf(node: Node): readonly string[] {
  return isMember(node) ? rootOf(unwrap(node.object)) : namesBoundBy(node);
}

function isFreezing(node: Node): boolean {
  return (
    node.type === 'CallExpression' &&
    isMember(node.callee) &&
    isNamed(node.callee.object, 'Object') &&
    isNamed(node.callee.property, 'freeze')
  );
}

function isNamed(node: Node, name: string): boolean {
  return node.type === 'Identifier' && node.name === name;
}

function nameOf(node: Node): string {
  return String(keyOf(node, false));
}

function add(scope: Map<string, Binding[]>, name: string, binding: Binding): void {
  scope.set(name, [...(scope.get(name) ?? []), binding]);
}
