/** The names in braces that a run fills in, such as `{port}`. Each kind of text has its own, and the nodes' names. */

export const SERVER_PLACEHOLDERS = ['port', 'peers', 'peer-port', 'address', 'node', 'id', 'dir'] as const;
export const CLIENT_PLACEHOLDERS = ['port', 'address', 'node'] as const;
export const READ_PLACEHOLDERS = ['key', 'key:base64'] as const;
export const WRITE_PLACEHOLDERS = [...READ_PLACEHOLDERS, 'value', 'value:base64'] as const;

/** JSON has a quote after its brace, and a shell's `${name}` a dollar before it. */
const PLACEHOLDER = /(?<!\$)\{([A-Za-z][\w:-]*)\}/g;

export function placeholdersIn(...texts: readonly (string | undefined)[]): readonly string[] {
  return texts.flatMap((text = '') => [...text.matchAll(PLACEHOLDER)].map(([, name]) => name!));
}

export function fillPlaceholders(text: string, valueOf: (placeholder: string) => string): string {
  return text.replaceAll(PLACEHOLDER, (_, name: string) => valueOf(name));
}
