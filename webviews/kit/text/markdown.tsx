/**
 * Markdown from a language model. It becomes elements without passing through HTML, and none of them has an address, so
 * a reply can't run or load anything, and opens only the places of `CourseLinks`. Lessons need markdown-it for its formulas and line numbers, but in a panel it would
 * be much larger than this lexer, which ships with Mermaid anyway.
 */
import { getDefaults, Lexer, type MarkedToken, type Token, type Tokens } from 'marked';
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { Formula, type FormulaProps } from './formula.tsx';
import { FORMULA } from './tex-delimiters.ts';
import './markdown.css';

type TextToken = MarkedToken | (FormulaProps & { readonly type: 'formula' });

const LEADING_FORMULA = new RegExp(`^(?:${FORMULA.source})`, 'u');

function readFormula(text: string): (FormulaProps & { type: 'formula' }) | undefined {
  const [raw, inTwoDollars, inBrackets, inParentheses, inDollars] = LEADING_FORMULA.exec(text) ?? [];
  if (raw === undefined) return undefined;
  const display = inTwoDollars ?? inBrackets;
  return { type: 'formula', raw, tex: display ?? inParentheses ?? inDollars!, isDisplay: display !== undefined };
}

/** A star between two operands multiplies, as in 100*24*365, and emphasizes nothing. */
const PRODUCT = /[\p{L}\d)%](?:\*[\p{L}\d(])+/u;

function readProduct(text: string): Tokens.Text | undefined {
  const { 0: raw, index } = PRODUCT.exec(text) ?? {};
  return index === 0 ? { type: 'text', raw: raw!, text: raw! } : undefined;
}

/** Without `block`, a line of a formula that begins with "-" or "=" would start a list or make a heading. */
const WITH_MATH = {
  ...getDefaults(),
  extensions: {
    renderers: {},
    childTokens: {},
    block: [(text: string) => (/^(?:\$\$|\\\[)/u.test(text) ? readFormula(text) : undefined)],
    inline: [readFormula, readProduct],
    startInline: [(text: string) => /\$|\\[([]/u.exec(text)?.index, (text: string) => PRODUCT.exec(text)?.index],
  },
};

/** The addresses in the course that the extension has found to exist, and how to open one. */
export const CourseLinks = createContext({
  places: [] as readonly string[],
  open: (_place: string): void => undefined,
});

interface MarkdownProps {
  readonly text: string;
  readonly class?: string;
  /** Whether the text is a document of its own, whose headings belong in the page's outline. */
  readonly hasHeadings?: boolean;
}

export function Markdown({ text, class: name = '', hasHeadings = false }: MarkdownProps) {
  const render = (token: TextToken): ComponentChildren =>
    hasHeadings && token.type === 'heading' ? <h2>{renderTokens(token.tokens)}</h2> : renderToken(token);
  return <div class={`markdown ${name}`}>{(Lexer.lex(text, { ...WITH_MATH }) as TextToken[]).map(render)}</div>;
}

function renderTokens(tokens: readonly Token[]): ComponentChildren {
  // Only formulas have a token of our own, so the lexer has no tokens of other types.
  return (tokens as readonly TextToken[]).map(renderToken);
}

function renderToken(token: TextToken): ComponentChildren {
  switch (token.type) {
    case 'space':
      return null;
    case 'paragraph':
      return <p>{renderTokens(token.tokens)}</p>;
    // A reply's headings don't belong in the page's outline.
    case 'heading':
      return (
        <p>
          <strong>{renderTokens(token.tokens)}</strong>
        </p>
      );
    case 'blockquote':
      return <blockquote class="callout">{renderTokens(token.tokens)}</blockquote>;
    case 'list': {
      const items = token.items.map((item, index) => <li key={index}>{renderTokens(item.tokens)}</li>);
      return token.ordered ? <ol start={Number(token.start)}>{items}</ol> : <ul>{items}</ul>;
    }
    case 'table':
      return <Table {...token} />;
    case 'code':
      return token.lang === 'math' ? <Formula raw={token.text} tex={token.text} isDisplay /> : <pre>{token.text}</pre>;
    case 'formula':
      return <Formula {...token} />;
    case 'codespan':
      return <code>{token.text}</code>;
    case 'strong':
      return <strong>{renderTokens(token.tokens)}</strong>;
    case 'em':
      return <em>{renderTokens(token.tokens)}</em>;
    case 'link':
      if (token.href.startsWith('course:')) return <CourseLink {...token} />;
      return token.text === token.href ? token.href : [renderTokens(token.tokens), ` (${token.href})`];
    case 'text':
      return token.tokens ? renderTokens(token.tokens) : token.text;
    case 'escape':
    case 'image':
      return token.text;
    case 'hr':
      return <hr />;
    default:
      return token.raw;
  }
}

/** A place that the course doesn't have leaves only its words. */
function CourseLink({ href, tokens }: Tokens.Link) {
  const { places, open } = useContext(CourseLinks);
  if (!places.includes(href)) return <>{renderTokens(tokens)}</>;
  return (
    <button type="button" class="link" onClick={() => open(href)}>
      {renderTokens(tokens)}
    </button>
  );
}

function Table({ header, rows }: Tokens.Table) {
  const row = (cells: readonly Tokens.TableCell[], key: number) => (
    <tr key={key}>
      {cells.map(({ header: isHeader, tokens }, index) => {
        const Cell = isHeader ? 'th' : 'td';
        return <Cell key={index}>{renderTokens(tokens)}</Cell>;
      })}
    </tr>
  );
  return (
    <table class="data">
      <thead>{row(header, 0)}</thead>
      <tbody>{rows.map(row)}</tbody>
    </table>
  );
}
