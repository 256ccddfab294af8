/** Plain text in which `backticks` mark code. */
export function WithCode({ text }: { readonly text: string }) {
  const parts = text.split('`');
  // An unpaired backtick at the end is plain text.
  if (parts.length % 2 === 0) parts.splice(-2, 2, parts.slice(-2).join('`'));
  return <>{parts.map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}</>;
}
