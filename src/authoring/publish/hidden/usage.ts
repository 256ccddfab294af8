/** Finds the pieces of an exercise's tests that some of its cases need, as a bundler's tree shaking does. */
import { TESTS_ENTRY } from '../../../course/grader/messages.ts';
import { resolveImport } from '../../../course/grader/realm/program.ts';
import type { Binding, Piece, TestFile } from './pieces.ts';
import { COMPUTED, collectMentions, type MemberPath, type NameReference, type SelectorWord } from './references.ts';

export class Usage {
  readonly pieces = new Set<Piece>();
  /** The strings and names of members in those pieces, except for the keys of the pieces themselves. */
  readonly words: (SelectorWord & { readonly piece: Piece })[] = [];
  /** The names that are used of each piece that declares some. */
  readonly names = new Map<Piece, Set<string>>();
  /** The tables that are used only with keys, some of which are computed. */
  readonly indexed = new Set<Piece>();
  /** The names that those pieces refer to. */
  readonly references: (NameReference & { readonly piece: Piece })[] = [];
  /** How the code uses each piece that it picks no known member of: the rest of each path that ends there. */
  readonly uses = new Map<Piece, MemberPath[]>();
  private readonly whole = new Set<Piece>();
  private readonly followed = new Set<string>();
  private readonly files: ReadonlyMap<string, TestFile>;

  /**
   * @param isOptional whether the member of a class with this name is needed only if a case mentions it
   * @param exported what the grader uses besides the cases. Each path begins with the name of an export of the entry
   */
  constructor(
    files: ReadonlyMap<string, TestFile>,
    cases: readonly Piece[],
    isOptional: (name: string) => boolean,
    exported: readonly MemberPath[] = [],
  ) {
    this.files = files;
    for (const each of cases) this.keep(each, []);
    for (const path of exported) this.useExport(files.get(TESTS_ENTRY)!, path);
    for (let size = 0; size !== this.pieces.size;) {
      size = this.pieces.size;
      for (const file of files.values()) this.keepEffects(file);
      // Any value may be an instance, so the members of a class go by their names alone.
      const said = new Set(this.words.map(({ text }) => text));
      for (const { holds, parts } of this.pieces)
        if (holds === 'class')
          for (const part of parts)
            if (part.key === undefined || said.has(part.key) || !isOptional(part.key)) this.keep(part, []);
    }
    for (const piece of this.whole) this.indexed.delete(piece);
  }

  /** Keeps a piece, and those of its members that the path leads to. */
  private keep(piece: Piece, path: MemberPath): void {
    this.enter(piece);
    const { holds, parts } = piece;
    const [picker, ...inner] = holds !== 'map' ? path : path[0] === 'get' ? path.slice(1) : [];
    const picked = parts.filter((part) => picker === COMPUTED || part.key === picker);
    if (picker === COMPUTED || picked.length === 0 || picker === undefined)
      this.uses.set(piece, [...(this.uses.get(piece) ?? []), path]);
    if (holds === undefined || holds === 'class' || this.whole.has(piece)) return;
    if (picker === COMPUTED) this.indexed.add(piece);
    // Without such a member, the code uses it as a whole, as `INPUTS.map(…)` does.
    const isWhole = picker === undefined || picked.length === 0;
    if (isWhole) this.whole.add(piece);
    for (const part of isWhole ? parts : picked) this.keep(part, isWhole ? [] : inner);
  }

  /** Keeps a piece without its parts. */
  private enter(piece: Piece): void {
    if (this.pieces.has(piece)) return;
    this.pieces.add(piece);
    const { file, node, parts, parent, key } = piece;
    if (parent) this.enter(parent);
    // Bindings have the names in imports and lists of exports.
    if (/^Import|Specifier$/.test(node.type) || ('source' in node && node.source)) return;
    const { references, words } = collectMentions(node, new Set(parts.map((part) => part.node)));
    // A member's own key comes first.
    const label = parent?.holds === 'array' ? undefined : words.find(({ text }) => text === key);
    for (const word of words) if (word !== label) this.words.push({ ...word, piece });
    for (const { name, path } of references) {
      this.references.push({ name, path, piece });
      if (name !== 'this') this.useLocal(file, name, path);
      else if (parent?.holds === 'object' && parent !== this.files.get(file)!.cases) this.keep(parent, path);
    }
  }

  private keepEffects({ root, effects, locals }: TestFile): void {
    if (!this.pieces.has(root)) return;
    for (const { piece, changes, loads } of effects) {
      const changed = changes.flatMap((name) => locals.get(name) ?? []);
      // What an import stands for may be used through another file.
      if (changed.length > 0 && !changed.some((each) => each.forwards ?? this.pieces.has(each.piece))) continue;
      this.enter(piece);
      const loaded = loads === undefined ? undefined : this.fileAt(root.file, loads);
      if (loaded) this.enter(loaded.root);
    }
  }

  private useLocal(file: string, name: string, path: MemberPath): void {
    for (const binding of this.files.get(file)!.locals.get(name) ?? []) this.use(binding, name, path);
  }

  private use({ piece, forwards }: Binding, name: string, path: MemberPath): void {
    this.names.set(piece, (this.names.get(piece) ?? new Set<string>()).add(name));
    this.keep(piece, path);
    if (!forwards) return;
    if (forwards.source === undefined) return this.useLocal(piece.file, forwards.name, path);
    const source = this.fileAt(piece.file, forwards.source);
    if (source) this.useExport(source, forwards.name === '*' ? path : [forwards.name, ...path]);
  }

  /**
   * Marks an export of a file as used.
   * @param path begins with the name of the export
   */
  private useExport(file: TestFile, path: MemberPath): void {
    const { root, exports, stars } = file;
    // Files may import each other.
    const visit = JSON.stringify([root.file, path]);
    if (this.followed.has(visit)) return;
    this.followed.add(visit);
    this.enter(root);
    const [name, ...rest] = path;
    const isNamed = typeof name === 'string';
    for (const [each, bindings] of exports)
      if (!isNamed || each === name) for (const binding of bindings) this.use(binding, each, isNamed ? rest : []);
    if (isNamed && exports.has(name)) return;
    for (const { piece, source } of stars) {
      const other = this.fileAt(root.file, source);
      if (other && isNamed && !this.offers(other, name)) continue;
      this.enter(piece);
      if (other) this.useExport(other, path);
    }
  }

  private offers(file: TestFile, name: string, seen: readonly TestFile[] = []): boolean {
    if (file.exports.has(name)) return true;
    return file.stars.some(({ source }) => {
      const other = this.fileAt(file.root.file, source);
      return !other || (!seen.includes(other) && this.offers(other, name, [...seen, file]));
    });
  }

  private fileAt(from: string, specifier: string): TestFile | undefined {
    return this.files.get(resolveImport(from, specifier, this.files) ?? '');
  }
}
