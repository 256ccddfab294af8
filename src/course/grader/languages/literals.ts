/** Reads values in the texts of tests, which write them as Node prints them, or as JSON. */

export type Literal =
  /** A number, a keyword, or anything else that is a single word. */
  | { readonly kind: 'word'; readonly text: string }
  /** A string's text keeps its escapes, but not its quotes. */
  | { readonly kind: 'string'; readonly text: string }
  | { readonly kind: 'list' | 'set'; readonly items: readonly Literal[] }
  | { readonly kind: 'object' | 'map'; readonly entries: readonly LiteralEntry[] };

/**
 * An entry of an object literal. Without a value, it is a name alone as in `{ term, command }`, or stands for entries
 * that were left out.
 */
export type LiteralEntry = readonly [key: Literal, value?: Literal];

export const LEFT_OUT = '…';

const STRING = /(['"`])((?:\\.|(?!\1)[^\\\n])*)\1(\.\.\. \d+ more characters?)?/y;
const ELIDED = /\(\) => …|\[(?:Object|Array|Map|Set|Function[^\]]*)\]|\.\.\. \d+ more items?/y;
/** Matches the end of a long value, which may have been cut off anywhere. */
const CUT = /(?:['"][^'"\n]*|[\w.:=>([-]*)…/y;
const KEYWORD = /(?:-?(?:\d[\d.]*(?:e[+-]?\d+)?n?|Infinity)|true|false|null|undefined|NaN)\b/y;
const NAME = /[\w$]+/y;
const MAX_DEPTH = 20;

/**
 * Parses the literal at a position of a text.
 * @returns undefined if no value begins there
 */
export function parseLiteral(
  text: string,
  start: number,
): { readonly value: Literal; readonly end: number } | undefined {
  const reader = new Reader(text, start);
  const value = reader.value(0);
  return value && { value, end: reader.at };
}

class Reader {
  at: number;
  private readonly text: string;
  private isCut = false;

  constructor(text: string, at: number) {
    this.text = text;
    this.at = at;
  }

  /** @param mayBeName in a list, a name is more likely the text of a link */
  value(depth: number, mayBeName = false): Literal | undefined {
    if (depth > MAX_DEPTH) return undefined;
    const string = this.take(STRING);
    if (string) return { kind: 'string', text: string[2]! + (string[3] ? LEFT_OUT : '') };
    if (this.take(ELIDED)) return { kind: 'word', text: LEFT_OUT };
    if (this.take(/\[/y)) return this.list('list', /\]/y, depth);
    if (this.take(/Set\(\d+\) \{/y)) return this.list('set', /\}/y, depth);
    if (this.take(/\{/y)) return this.entries('object', /:/y, depth);
    if (this.take(/Map\(\d+\) \{/y)) return this.entries('map', /=>/y, depth);
    if (depth > 0 && this.cut()) return { kind: 'word', text: LEFT_OUT };
    const [word] = this.take(KEYWORD) ?? (mayBeName ? this.take(NAME) : null) ?? [];
    return word === undefined ? undefined : { kind: 'word', text: word };
  }

  private list(kind: 'list' | 'set', close: RegExp, depth: number): Literal | undefined {
    const items = this.until(close, () => this.value(depth + 1));
    return items && { kind, items };
  }

  private entries(kind: 'object' | 'map', separator: RegExp, depth: number): Literal | undefined {
    const entries = this.until(/\}/y, (): LiteralEntry | undefined => {
      const key = this.value(depth + 1, true);
      if (!key || this.isCut || !this.take(separator)) return key?.kind === 'word' ? [key] : undefined;
      const value = this.value(depth + 1, true);
      return value && [key, value];
    });
    return entries && { kind, entries };
  }

  private until<Item>(close: RegExp, read: () => Item | undefined): readonly Item[] | undefined {
    const items: Item[] = [];
    while (!this.isCut && !this.take(close)) {
      // A cut may come right after an item.
      if (items.length > 0 && !this.take(/,|(?=…)/y)) return undefined;
      const item = read();
      if (item === undefined) return undefined;
      items.push(item);
    }
    return items;
  }

  private cut(): boolean {
    this.isCut = this.take(CUT) !== null;
    return this.isCut;
  }

  /** Consumes the pattern and any white space before it. If the pattern doesn't match, nothing is consumed. */
  private take(pattern: RegExp): RegExpExecArray | null {
    let at = this.at;
    while (/\s/.test(this.text.charAt(at))) at++;
    pattern.lastIndex = at;
    const found = pattern.exec(this.text);
    if (found) this.at = pattern.lastIndex;
    return found;
  }
}
