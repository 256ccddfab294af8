/** Checks whether mermaid can parse a diagram, without a page to draw it on. */
import DOMPurify from 'dompurify';
import mermaid from 'mermaid';

/** Checks the syntax of a Mermaid diagram. Throws mermaid's own error if the source is invalid. */
export async function parse(source: string): Promise<void> {
  // Mermaid sanitizes labels while it parses. Without a page, that is neither possible nor necessary.
  Object.assign(DOMPurify, { addHook: () => undefined, sanitize: (label: string) => label });
  await mermaid.parse(source);
}
