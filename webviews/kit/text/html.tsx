/**
 * The only place that inserts HTML into a page. The extension has rendered it, either from Markdown without raw HTML
 * (src/course/pack/markdown/markdown.ts) or as the picture of a plot (src/simulation/scenario/plot/svg.ts). If a script did slip through, the
 * page's policy would block inline scripts and handlers.
 */
import type { HTMLAttributes, Ref } from 'preact';

interface HtmlProps extends Omit<HTMLAttributes<HTMLDivElement>, 'children' | 'ref'> {
  readonly html: string;
  readonly content?: Ref<HTMLDivElement>;
}

export function Html({ html, content = null, ...attributes }: HtmlProps) {
  return <div {...attributes} ref={content} dangerouslySetInnerHTML={{ __html: html }} />;
}
