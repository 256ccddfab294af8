/** Removes the comments from Markdown and YAML, because authors write them for themselves and their assistants. */
import { stringify } from 'yaml';
import { LANGUAGE_IDS } from '#course/grader/languages/instructions.ts';
import { findLabeledComments } from '#course/grader/languages/variants.ts';
import { isInCode } from '#course/pack/markdown/markdown.ts';
import { Refusal } from './refusal.ts';

const HTML_COMMENT = /(?<!\\)<!--(?:[^]*?-->)?/;
/** The definition of a link that leads nowhere, which isn't shown, even in a quote or a list: `[//]: # (A note)`. */
const LINK_COMMENT =
  /(?:^ {0,3}|(?=\[)(?<=^(?: *(?:>|[-+*] |\d+[.)] ))+ *))\[[^\]\n]+\]: *(?:#|<>)(?:\s+(?:\([^]*?\)|"[^]*?"|'[^]*?'))?(?=[\t ]*\r?$)/m;
const COMMENT = `${HTML_COMMENT.source}|${LINK_COMMENT.source}`;

/**
 * Removes all comments but the variants for other languages, and what only looks like a comment in code.
 * @throws Refusal if a comment has no end
 */
export function stripMarkdown(file: string, source: string): string {
  const comments = new RegExp(COMMENT, 'gm');
  let text = source;
  // Each comment is removed before the next is examined, because a backtick in it would seem to open a code span.
  for (let found = comments.exec(text); found; found = comments.exec(text)) {
    const { 0: comment, index } = found;
    if (isInCode(text, index + comment.search(/\S/))) comments.lastIndex = index + 1;
    else if (comment === '<!--') {
      const line = source.slice(0, index - text.length).split('\n').length;
      throw new Refusal(file, line, 'A comment has no end.', 'Close it with "-->", or put "<!--" in backticks.');
    } else if (!isVariant(comment)) {
      const [before, after] = closeGap(text.slice(0, index), text.slice(index + comment.length));
      text = before + after;
      comments.lastIndex = before.length;
    }
  }
  return text;
}

/** Markdown as students would get it, for a preview. An unfinished comment leaves it as it is, so the author sees that. */
export function withoutComments(source: string): string {
  try {
    return stripMarkdown('', source);
  } catch (error) {
    if (error instanceof Refusal) return source;
    throw error;
  }
}

/** Plain data as students would get it, for a preview. Parts without a comment stay the same objects. */
export function withoutCommentsIn<Data>(data: Data): Data {
  if (typeof data === 'string') return withoutComments(data) as Data;
  const isList = Array.isArray(data);
  if (!isList && (!data || Object.getPrototypeOf(data) !== Object.prototype)) return data;
  const entries = Object.entries(data);
  const values = entries.map(([, value]) => withoutCommentsIn<unknown>(value));
  if (entries.every(([, value], index) => Object.is(value, values[index]))) return data;
  return (isList ? values : Object.fromEntries(entries.map(([key], index) => [key, values[index]]))) as Data;
}

/**
 * Writes a YAML file anew from its value, unless it has no comment. Its texts are Markdown.
 * @throws Refusal like `stripMarkdown`
 */
export function stripYaml(file: string, source: string, value: unknown): string {
  return /#|<!--/.test(source) ? stringify(value, stripTexts(file), { lineWidth: 0 }) : source;
}

/** A replacer for `JSON.stringify` and its like, which removes the comments from each text. */
export function stripTexts(file: string): (key: unknown, value: unknown) => unknown {
  return (_, value) => (typeof value === 'string' ? stripMarkdown(file, value) : value);
}

function isVariant(comment: string): boolean {
  const [labeled] = findLabeledComments(comment);
  return labeled?.offset === 0 && labeled.languages.some((id) => LANGUAGE_IDS.includes(id));
}

/** A comment on lines of its own takes them along, so that a table or a list around it stays whole. */
function closeGap(before: string, after: string): readonly [string, string] {
  const head = before.replace(/[\t ]+$/, '');
  const tail = after.replace(/^[\t ]+/, '');
  const beginsLine = /(^|\n)$/.test(head);
  const endsLine = /^(\r?\n|$)/.test(tail);
  if (beginsLine && endsLine) return [head, tail.replace(/^\r?\n/, '')];
  if (endsLine) return [head, after];
  return [before, beginsLine || head !== before ? tail : after];
}
