/** Finds the calls in code that isn't compiled, and tells a helper function from a call that may reach a system. */
import type { Box } from '../../run/design.ts';
import { parseBracketed } from './arguments.ts';
import { isBuiltIn } from './calls.ts';
import { BROKER, DYNAMO_CLIENTS, PROVIDER, PROVIDER_ACTION, REDIS_CLIENT, SQL_CLIENT } from './clients/names.ts';
import type { Emitter } from './emitter.ts';
import { maskNestedText, splitAt } from './outline.ts';
import { COMMAND_NAMES, READ_COMMANDS } from './redis.ts';

export interface HelperCall {
  /** The function's name as written, such as `utils.mask`. A method of another call's result begins with its dot. */
  readonly callee: string;
  /** The race finder knows that a "pure" call changes nothing, and can only assume that of a "helper". */
  readonly kind: 'pure' | 'helper' | 'system';
}

/** Stands for a text in quotation marks that is a SQL statement. */
export const QUOTED_SQL = '§';

const CALLEE = /[\w.]*\.\w+(?= ?\()|\w+(?=\()|[\])](?=\()/g;

const oneOf = (...sources: readonly string[]): RegExp => new RegExp(`^(?:${sources.join('|')})$`, 'i');

const REDIS = oneOf(REDIS_CLIENT);
const STORE_CLIENT = oneOf(SQL_CLIENT, REDIS_CLIENT, ...DYNAMO_CLIENTS);
const CLIENT = oneOf(SQL_CLIENT, REDIS_CLIENT, ...DYNAMO_CLIENTS, BROKER, PROVIDER);
/** Unlike "session" or "payment", these never name a value, so they count anywhere in a name. */
const STORE = oneOf('db|database|sql|redis|cache|repo|repository|dao|queue');
/** The words that begin the language's own statements. */
const STATEMENT = oneOf(
  'select|insert|update|delete|put|begin|commit|rollback|lock|unlock|call|publish|enqueue|n?ack',
  PROVIDER_ACTION,
);

const wordsIn = (name: string): readonly string[] =>
  (name.match(/[A-Z]?[a-z\d]+|[A-Z]+(?![a-z])/g) ?? []).map((word) => word.toLowerCase());

/**
 * @param code without its texts
 * @param statement the whole statement as it was written, which still has its `await`
 */
export function findCalls(out: Emitter, code: string, statement: string): readonly HelperCall[] {
  const awaited = awaitedCalleesIn(statement);
  /** Where the response ends that `res.status(200)` began. A call that starts there goes on building it. */
  let responseEnd = -1;
  return Array.from(code.matchAll(CALLEE), ({ 0: callee, index }): HelperCall => {
    const { items = [], after = '' } = parseBracketed(code.slice(code.indexOf('(', index + callee.length))) ?? {};
    const operands = items.join(', ');
    if (index === responseEnd || /^res\.\w+$|^\w*\.status$/.test(callee)) {
      responseEnd = code.length - after.length;
      return { callee, kind: 'pure' };
    }
    if (isPure(callee)) return { callee, kind: 'pure' };
    const isComputed = !/\w/.test(callee);
    const isSystem =
      isComputed || awaited.includes(callee) || namesSystem(out, callee, operands) || passesStore(out, operands);
    return { callee, kind: isSystem ? 'system' : 'helper' };
  });
}

function awaitedCalleesIn(code: string): readonly string[] {
  return [...code.matchAll(/\bawait[ (]+/g)].flatMap(({ 0: keyword, index }) => {
    const [operand] = splitAt(code.slice(index + keyword.length), /[,)}]/);
    return maskNestedText(operand).match(CALLEE) ?? [];
  });
}

function isPure(callee: string): boolean {
  const name = callee.toLowerCase();
  const [method = '', receiver = ''] = name.split('.').toReversed();
  return (
    isBuiltIn(name) || /^(?:math|json|random)\./.test(name) || (REDIS.test(receiver) && READ_COMMANDS.includes(method))
  );
}

function namesSystem(out: Emitter, callee: string, operands: string): boolean {
  const receivers = callee.split('.');
  const method = receivers.pop()!;
  const command = method.toLowerCase();
  const isWrite = COMMAND_NAMES.includes(command) && !READ_COMMANDS.includes(command);
  if (isWrite || STATEMENT.test(wordsIn(method)[0] ?? '')) return true;
  // A variable of the flow holds a value, even if it's named like a table.
  const owners = receivers.filter((name) => !out.known.has(name.toLowerCase()));
  // A payment or a session with a getter is a value, too.
  const isGetter = operands === '' && /^(?:get|to)$/.test(wordsIn(method)[0] ?? '');
  const receiver = isGetter ? undefined : owners.find((name) => name === receivers.at(-1));
  return (
    [method, ...owners].some((name) => wordsIn(name).some((word) => isStore(out, word))) ||
    (receiver !== undefined && (isDeclared(out, receiver.toLowerCase()) || CLIENT.test(wordsIn(receiver).at(-1) ?? '')))
  );
}

function passesStore(out: Emitter, operands: string): boolean {
  const names = (maskNestedText(operands).match(/\w+(?![\w.(]| ?[:=])/g) ?? []).filter(
    (name) => !out.lookUp(name.toLowerCase()),
  );
  return (
    operands.startsWith(QUOTED_SQL) ||
    names.some((name) => STORE_CLIENT.test(name) || isStore(out, wordsIn(name).at(-1) ?? ''))
  );
}

const isSystemBox = ({ assembly }: Emitter, box: Box | undefined): boolean =>
  box !== undefined && box.kind !== 'users' && !assembly.boxes.isService(box.id);

const isStore = (out: Emitter, word: string): boolean =>
  STORE.test(word) || isSystemBox(out, out.assembly.boxes.named(word));

const isDeclared = (out: Emitter, name: string): boolean =>
  out.assembly.findTable(name) !== undefined ||
  out.assembly.queues.has(name) ||
  isSystemBox(out, out.assembly.boxes.named(name));
