/**
 * A log of operations that follow one another, each by a process of its own: `write 1; read nil = ok 2; write 3 = info`.
 * Without an ending, an operation is `ok` and repeats its argument. Anything without such a beginning is a file as it
 * stands, with `⏎` for the ends of its lines.
 */
export function logOf(text: string): string {
  if (!/^[a-z][\w-]* (?!:)/.test(text)) return text.replaceAll(/ ?⏎ ?/g, '\n');
  const lines = text.split('; ').flatMap((operation, process) => {
    const [, f, argument, type = 'ok', result = argument] = /^(\S+) (.*?)(?: = (\w+)(?: (.*))?)?$/.exec(operation)!;
    return [`${process} :invoke :${f} ${argument}`, `${process} :${type} :${f} ${result}`];
  });
  return lines.join('\n');
}
