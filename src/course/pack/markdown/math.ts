/** Math in Markdown, with the parser of VS Code's preview. It becomes MathML, which needs no script, style or font file. */
import plugin from '@vscode/markdown-it-katex';
import katex from 'katex';
import type { MarkdownIt as Parser } from 'markdown-it';

/** Adds `$…$`, `$$…$$` and fences of the language `math`. What isn't valid TeX stays as it was written. */
export function addMath(parser: Parser): void {
  plugin.default(parser);
  const { rules } = parser.renderer;
  for (const type of ['math_inline', 'math_inline_block', 'math_block'])
    rules[type] = (tokens, index) => {
      const { content, markup } = tokens[index]!;
      const isDisplay = markup === '$$';
      // Dollar signs with spaces inside them mark prices, as in "from 5 $ to 10 $".
      const isPrice = !isDisplay && content.trim() !== content;
      const math = isPrice ? undefined : renderTex(content.replace(/^`(.+)`$/, '$1'), isDisplay);
      const html = math ?? parser.utils.escapeHtml(markup + content + markup);
      return type === 'math_block' ? `<p>${html}</p>\n` : html;
    };
  const asCode = rules['fence']!;
  rules['fence'] = (tokens, index, ...rest) => {
    const { info, content } = tokens[index]!;
    const math = info.trim() === 'math' ? renderTex(content, true) : undefined;
    return math === undefined ? asCode(tokens, index, ...rest) : `<p>${math}</p>\n`;
  };
}

function renderTex(tex: string, displayMode: boolean): string | undefined {
  try {
    // Without trust, TeX can't make links, images or HTML.
    return katex.renderToString(tex, { displayMode, output: 'mathml', trust: false, strict: 'ignore', maxSize: 20 });
  } catch {
    return undefined;
  }
}
