/** Redis commands as Lua scripts and client libraries write them: as calls, which can be inside an expression. */
import { UserError } from '../../../../shared/util/user-error.ts';
import { masked, unquoted } from '../outline.ts';

const LUA_CALL = /\bredis\.call\( ?['"](\w+)['"],? ?/gi;
const QUOTED_FLAG = /(?<=, ?)['"](nx|xx|ex|px|gt|lt|keepttl)['"]/gi;

/** Rewrites `redis.call('SET', k, 1, 'NX')` as `redis.SET(k, 1, NX)`. */
export function withoutLuaCalls(text: string): string {
  if (/^(?:redis[ .])?eval(?:sha)?[ (]/i.test(text))
    throw new UserError("The checker doesn't run a script in quotation marks.", 'Indent its commands under "atomic:".');
  if (/\b(?:KEYS|ARGV)\[/.test(unquoted(text)))
    throw new UserError(
      'A script here has no KEYS or ARGV.',
      'Write the key or the value itself, as in "hits:{user}".',
    );
  const plain = text.replace(LUA_CALL, 'redis.$1(');
  return plain === text ? text : plain.replace(QUOTED_FLAG, '$1');
}

/** Rewrites redis-py's `zadd(k, {member: score})` as `zadd(k, score, member)`. */
export const withoutScoreMap = (text: string): string =>
  text.replace(/(\bzadd\([^,]+, ?)\{ ?(f?"[^"]*"|f?'[^']*'|:?[\w.()]+) ?: ?([^,{}]+)\}(?=[,)])/i, '$1$3, $2');

/** The first call that is only a part of the text, as in `int(redis.get(k))`. */
export function nestedCallIn(text: string): Record<'before' | 'call' | 'after', string> | undefined {
  for (const { index } of unquoted(text).matchAll(/\b(?:redis|cache)\.\w+\(/gi)) {
    const end = index + masked(text.slice(index)).indexOf(')') + 1;
    const [before, call, after] = [text.slice(0, index), text.slice(index, end), text.slice(end)];
    const isWhole = /^(?:not |! ?|call )?$/i.test(before) && /^(?:$| (?:in|on|from) | fail)/i.test(after);
    if (isWhole || end === index) continue;
    if (/\b(?:and|or)\b|&&|\|\|/i.test(unquoted(before)))
      throw new UserError('A Redis call after "and" or "or" may not run.', 'Put it under an "if" of its own.');
    return { before, call, after };
  }
  return undefined;
}
