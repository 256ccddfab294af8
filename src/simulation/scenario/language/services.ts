/** The Langium services for the grammar. */
import {
  AstUtils,
  createDefaultCoreModule,
  createDefaultSharedCoreModule,
  DefaultLexer,
  EmptyFileSystem,
  GrammarAST,
  inject,
  type AstNode,
  type LangiumCoreServices,
  type LangiumSharedCoreServices,
  type LexerResult,
  type ParseResult,
  type TokenizeOptions,
} from 'langium';
import type { Scenario } from './generated/ast.ts';
import { DsimGeneratedModule, DsimGeneratedSharedModule } from './generated/module.ts';
import { Messages, type ParsedToken } from './messages.ts';
import { normalizeText, type NormalizedText } from './normalize.ts';

/** Splits a text into tokens, or returns those that were computed before. */
class TokenSource extends DefaultLexer {
  private cut: readonly ParsedToken[] | undefined;

  override tokenize(text: string, options?: TokenizeOptions): LexerResult {
    if (this.cut) return { tokens: [...this.cut], hidden: [], errors: [] };
    const meant = normalizeText(text);
    return meant ? asTyped(super.tokenize(meant.text, options), meant, text) : super.tokenize(text, options);
  }

  handOut<R>(tokens: readonly ParsedToken[], use: () => R): R {
    this.cut = tokens;
    try {
      return use();
    } finally {
      this.cut = undefined;
    }
  }
}

/** Takes the tokens of the corrected text and gives them their positions in the typed text. */
function asTyped(
  { tokens, hidden, errors, ...result }: LexerResult,
  { offsets }: NormalizedText,
  typed: string,
): LexerResult {
  const columnOf = (offset: number): number => offset - typed.lastIndexOf('\n', offset - 1);
  const moved = (token: ParsedToken): ParsedToken => {
    const [startOffset, endOffset] = [offsets[token.startOffset]!, offsets[token.endOffset ?? token.startOffset]!];
    return {
      ...token,
      startOffset,
      endOffset,
      startColumn: columnOf(startOffset),
      endColumn: columnOf(endOffset),
    };
  };
  return {
    ...result,
    tokens: tokens.map(moved),
    hidden: hidden.map(moved),
    errors: errors.map((error) => ({ ...error, offset: offsets[error.offset]! })),
  };
}

function createServices(): LangiumCoreServices {
  const shared: LangiumSharedCoreServices = inject(
    createDefaultSharedCoreModule(EmptyFileSystem),
    DsimGeneratedSharedModule,
  );
  const services = inject(createDefaultCoreModule({ shared }), DsimGeneratedModule, {
    parser: {
      Lexer: (container: LangiumCoreServices) => new TokenSource(container),
      // After a mistake, `parse` itself finds a place to continue.
      ParserConfig: () => ({ recoveryEnabled: false }),
      ParserErrorMessageProvider: () => new Messages(),
    },
  });
  shared.ServiceRegistry.register(services);
  return services;
}

/** The language's core services, which read texts, and on which those for editors are based. */
export const dsim = createServices();

/**
 * Parses some of a text's tokens. The resulting nodes have their positions in the whole text, except for inserted
 * tokens, which have none.
 */
export function parseTokens(text: string, tokens: readonly ParsedToken[]): ParseResult<Scenario> {
  return (dsim.parser.Lexer as TokenSource).handOut(tokens, () => dsim.parser.LangiumParser.parse<Scenario>(text));
}

/** Creates tokens that are missing in the text. */
export function missingTokens(text: string): readonly ParsedToken[] {
  return dsim.parser.Lexer.tokenize(text).tokens.map((token) => ({
    ...token,
    startOffset: NaN,
    isInsertedInRecovery: true,
  }));
}

/** Words with a special meaning. */
export const keywords: ReadonlySet<string> = collectKeywords(dsim.Grammar);
/** Keywords that may also be words of a simulation, and those that may also be a field's name in a comparison. */
export const wordKeywords: ReadonlySet<string> = collectKeywords(findRule('Word'));
export const fieldKeywords: ReadonlySet<string> = collectKeywords(findRule('Field'));
/** Keywords that may also name nodes. */
export const nameKeywords: ReadonlySet<string> = collectKeywords(findRule('Name'));

function findRule(name: string): GrammarAST.AbstractRule {
  return dsim.Grammar.rules.find((rule) => rule.name === name)!;
}

function streamKeywords(node: AstNode) {
  return AstUtils.streamAllContents(node)
    .filter(GrammarAST.isKeyword)
    .map(({ value }) => value);
}

function collectKeywords(node: AstNode): ReadonlySet<string> {
  return new Set(streamKeywords(node));
}

/** Keywords that begin a part of a scenario. */
export const partKeywords: ReadonlySet<string> = firstKeywords(findRule('Part'));
/** Keywords that occur only at the beginning of a part. */
export const tellingKeywords: ReadonlySet<string> = findUniqueKeywords(partKeywords);

function firstKeywords(node: AstNode): ReadonlySet<string> {
  if (GrammarAST.isKeyword(node)) return new Set([node.value]);
  if (GrammarAST.isParserRule(node)) return firstKeywords(node.definition);
  if (GrammarAST.isAssignment(node)) return firstKeywords(node.terminal);
  if (GrammarAST.isRuleCall(node))
    return GrammarAST.isParserRule(node.rule.ref) ? firstKeywords(node.rule.ref) : new Set();
  if (GrammarAST.isAlternatives(node)) return new Set(node.elements.flatMap((element) => [...firstKeywords(element)]));
  if (!GrammarAST.isGroup(node)) return new Set();
  const beginning = node.elements.findIndex(
    (element) => !GrammarAST.isAction(element) && element.cardinality !== '?' && element.cardinality !== '*',
  );
  return new Set(node.elements.slice(0, beginning + 1).flatMap((element) => [...firstKeywords(element)]));
}

function findUniqueKeywords(words: ReadonlySet<string>): ReadonlySet<string> {
  // Puzzles and experiments have "when" and "finally" only in the middle of a line, where no part is expected.
  const rules = dsim.Grammar.rules.filter(
    ({ name }) => !['Move', 'Win', 'NearMiss', 'Breakpoint', 'PauseAfter'].includes(name),
  );
  const all = rules.flatMap((rule) => streamKeywords(rule).toArray());
  return new Set([...words].filter((word) => all.filter((each) => each === word).length === 1));
}
