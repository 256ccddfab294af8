/** How each language writes the identifiers and values of TypeScript. Sentences that differ have `variants.ts`. */
import type { Notation } from './notation.ts';
import type { RecordSyntax } from './records.ts';

export interface Dialect {
  /**
   * The translations of identifiers and keywords of TypeScript and of `dsim`. Where several fit, the longest one
   * counts.
   */
  readonly identifiers: Readonly<Record<string, string>>;
  /** The text before the name of a class that takes the place of `new `. */
  readonly construction: string;
  readonly notation: Notation;
  readonly records: RecordSyntax;
  /** Captures the constants of each enum, if the language turns strings into them. */
  readonly enums?: RegExp;
}

const python: Dialect = {
  identifiers: {
    'this.#': 'self._',
    '"dsim"': 'dsim',
    'Date.now()': 'dsim.now()',
    'performance.now()': 'time.monotonic()',
    'Math.random': 'random.random',
    setTimeout: 'asyncio.sleep',
    'console.log': 'print',
    'Promise.all': 'asyncio.gather',
    'Promise.race': 'asyncio.wait',
    throw: 'raise',
    throws: 'raises',
    thrown: 'raised',
  },
  construction: '',
  notation: {
    quote: "'",
    words: {
      true: 'True',
      false: 'False',
      null: 'None',
      undefined: 'None',
      Infinity: 'inf',
      '-Infinity': '-inf',
      NaN: 'nan',
    },
    list: ['[', ', ', ']'],
    set: ['{', ', ', '}'],
    emptySet: 'set()',
    map: ['{', ', ', '}'],
    entry: ': ',
    record: ['(', ', ', ')'],
    field: '=',
  },
  records: {
    // This matches classes with a decorator such as dataclass, and named tuples.
    type: /(?:^@.*\nclass |^class (?=\w+\(\w*\.?NamedTuple))(\w+).*\n((?:[\t ].*\n?|\n)*)/gm,
    field: /^(?: {2,4}|\t)(\w+):.*/gm,
    optional: /=|\bNone\b|\bOptional\b/,
  },
};

const java: Dialect = {
  identifiers: {
    '`await ': '`',
    '`Store`': '`Dsim.Store`',
    '`Context`': '`Dsim.Context`',
    'context.id': 'context.id()',
    'context.peers': 'context.peers()',
    'context.store': 'context.store()',
    'store.get(key)': 'store.get(key, type)',
    'Date.now()': 'Dsim.now()',
    'Math.random': 'Dsim.random',
    '`await sleep': '`Dsim.sleep',
    'console.log': 'System.out.println',
  },
  construction: 'new ',
  notation: {
    quote: '"',
    words: { undefined: 'null' },
    list: ['[', ', ', ']'],
    set: ['Set.of(', ', ', ')'],
    map: ['{', ', ', '}'],
    hasBareKeys: true,
    entry: '=',
    record: ['[', ', ', ']'],
    field: '=',
  },
  records: {
    type: /\brecord (\w+)(?:<[^(]*>)?\(([^)]*)\)/g,
    field: /\w*[\w>\]] (\w+)\s*(?=,|$)/g,
    // A value leaves out a field that is null, which all but a primitive can be.
    optional: /^(?!(?:boolean|double|float|int|long|short) )/,
  },
  enums: /\benum \w+ \{([^;}]*)/g,
};

const go: Dialect = {
  identifiers: {
    '`await ': '`',
    'context.peers': 'context.Peers',
    'context.random': 'context.Random',
    'context.send': 'context.Send',
    'context.store': 'context.Store',
    'context.store.sync': 'context.Store.Sync',
    'store.get(key)': 'store.Get(key, &value)',
    'store.set': 'store.Set',
    'store.sync': 'store.Sync',
    'Date.now()': 'Now()',
    'Math.random': 'Random',
    '`await sleep': '`Sleep',
    'console.log': 'fmt.Println',
    throws: 'fails with',
  },
  construction: 'New',
  notation: {
    quote: '"',
    words: { null: 'nil', undefined: 'nil', Infinity: '+Inf', '-Infinity': '-Inf' },
    list: ['[', ' ', ']'],
    set: ['[', ' ', ']'],
    map: ['map[', ' ', ']'],
    hasBareKeys: true,
    entry: ':',
    record: ['{', ', ', '}'],
    field: ': ',
  },
  records: {
    type: /^type (\w+) struct ?\{(.*\}$|[^]*?^\})/gm,
    field: /(?:^|;)[\t ]*([A-Z]\w*(?:, [A-Z]\w*)*) +\S[^;\n]*/gm,
    optional: / \*|omitempty/,
  },
};

/** The dialect of each language other than TypeScript, by its id. */
export const dialects: Readonly<Record<string, Dialect | undefined>> = { python, java, go };
