/** A module with marks (`marks.ts`), whose frames in a stack of QuickJS can be told as V8 would tell them. */
import { parse } from '@babel/parser';
import type { Class, Node } from '@babel/types';
import type { StackFrame } from '../verdict.ts';
import { CLOSING, marksOf, OPENING, type Insertion, type BabelPosition, type CallSite } from './marks.ts';

/** A function, and the class or object whose method it is. */
interface Scope {
  readonly start: BabelPosition;
  readonly end: BabelPosition;
  readonly owner: string | undefined;
}

/** A stack of QuickJS as V8 would report it. @param modules by their paths */
export function locateAll(frames: readonly StackFrame[], modules: ReadonlyMap<string, MarkedModule>): StackFrame[] {
  const located = frames.flatMap((frame) => modules.get(frame.file)?.locate(frame) ?? []);
  // The stack of an error begins where it is made, not in the constructors of its class.
  const made = located.findIndex(({ isSuper }) => !isSuper);
  return located.slice(Math.max(0, made)).map(({ frame }) => frame);
}

export class MarkedModule {
  /** The marked code, which evaluates to the module's wrapper. */
  readonly script: string;
  /** The lines of the script. */
  private readonly lines: readonly string[];
  /** The insertions of each line, from left to right. */
  private readonly insertions = new Map<number, Insertion[]>();
  /** The module's functions. Inner ones follow outer ones. */
  private readonly scopes: Scope[] = [];
  /** The constructors that classes inherit, by the name of the class. They have no code to mark. */
  private readonly inherited = new Map<string, CallSite>();

  constructor(code: string) {
    const found: Insertion[] = [{ at: { line: 1, column: 0 }, text: OPENING }];
    const { program } = parse(code, { sourceType: 'commonjs', errorRecovery: true, attachComment: false });
    this.visit(program, [], found);
    found.sort((one, other) => compare(one.at, other.at));
    for (const each of found) this.insertions.set(each.at.line, [...(this.insertions.get(each.at.line) ?? []), each]);
    this.lines = code
      .split(/(?<=[\n\u2028\u2029]|\r(?!\n))/)
      .map((line, index) => (this.insertions.get(index + 1) ?? []).reduceRight(inserted, line));
    this.script = this.lines.join('') + CLOSING;
  }

  locate(frame: StackFrame): { readonly frame: StackFrame; readonly isSuper: boolean } {
    const { position, isSuper = false } = this.inherited.get(frame.name) ?? this.siteOf(frame);
    const { owner } =
      this.scopes.findLast(({ start, end }) => compare(start, position) <= 0 && compare(position, end) < 0) ?? {};
    const name = frame.name === '<anonymous>' ? '' : owner === undefined ? frame.name : `${owner}.${frame.name}`;
    return { frame: { name, file: frame.file, line: position.line, column: position.column + 1 }, isSuper };
  }

  private siteOf({ line, column }: StackFrame): CallSite {
    // QuickJS counts columns in bytes.
    const before = new TextEncoder().encode(this.lines[line - 1]).subarray(0, column - 1);
    let rest = new TextDecoder().decode(before).length;
    for (const { at, text, site } of this.insertions.get(line) ?? []) {
      if (rest < at.column) break;
      if (rest < at.column + text.length) return site ?? { position: at };
      rest -= text.length;
    }
    return { position: { line, column: rest } };
  }

  /** @param path the nodes around it, the innermost first */
  private visit(node: Node, path: readonly Node[], found: Insertion[]): void {
    const { start, end } = node.loc!;
    if ('params' in node) this.scopes.push({ start, end, owner: ownerOf(node, path) });
    if (isClass(node) && node.id && inheritsConstructor(node))
      this.inherited.set(node.id.name, { position: start, isSuper: true });
    const [opening, closing] = marksOf(node, path);
    if (opening) found.push(opening);
    for (const child of Object.values(node).flat().filter(isNode)) this.visit(child, [node, ...path], found);
    if (closing) found.push(closing);
  }
}

function inserted(line: string, { at, text }: Insertion): string {
  return line.slice(0, at.column) + text + line.slice(at.column);
}

function ownerOf(node: Node, path: readonly Node[]): string | undefined {
  if (node.type === 'ObjectMethod' || path[0]?.type === 'ObjectProperty') return 'Object';
  const isMethod = node.type === 'ClassMethod' ? node.kind === 'method' : path[0]?.type === 'ClassProperty';
  return isMethod ? path.find(isClass)?.id?.name : undefined;
}

function inheritsConstructor({ superClass, body }: Class): boolean {
  return Boolean(superClass) && !body.body.some((member) => 'kind' in member && member.kind === 'constructor');
}

function isClass(node: Node): node is Class {
  return node.type === 'ClassDeclaration' || node.type === 'ClassExpression';
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'type' in value;
}

function compare(one: BabelPosition, other: BabelPosition): number {
  return one.line - other.line || one.column - other.column;
}
