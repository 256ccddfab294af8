/** Decides whether the order of two statements matters. */
import type { Expression, Node, Statement } from '@babel/types';
import { isFunction, memberName, spotsBelow, type ParsedSource } from '../syntax.ts';

/** The variables, fields and keys of a store that a statement uses. */
interface Effects {
  readonly touched: ReadonlySet<string>;
  readonly written: ReadonlySet<string>;
}

/**
 * Whether the order of two statements may matter. If one of them waits, swapping them changes the moment at which the
 * other takes effect, and other code may see that.
 */
export function isOrdered(first: Statement, second: Statement, source: ParsedSource): boolean {
  if ([first, second].some((statement) => /\bawait\b/.test(source.textOf(statement)))) return true;
  const [one, other] = [collectEffects(first, source), collectEffects(second, source)];
  return (
    [...one.written].some((name) => other.touched.has(name)) || [...other.written].some((name) => one.touched.has(name))
  );
}

const MUTATING = /^(add|clear|delete|pop|push|set|shift|sort|splice|unshift)$/;

/** Collects what a statement uses, including through the functions of the same file that it calls. */
function collectEffects(statement: Node, source: ParsedSource): Effects {
  const touched = new Set<string>();
  const written = new Set<string>();
  const open: Node[] = [statement];
  for (const part of open) {
    for (const { node } of spotsBelow(part, [])) {
      if (node.type === 'AssignmentExpression') add(written, targetOf(node.left));
      else if (node.type === 'UpdateExpression') add(written, targetOf(node.argument));
      else if (node.type === 'CallExpression') {
        const called = targetOf(node.callee);
        const body = source.spots.find(({ node: own }) => isFunction(own) && nameOfFunction(own) === called)?.node;
        if (body && !open.includes(body)) open.push(body);
        if (node.callee.type !== 'MemberExpression' || !MUTATING.test(called ?? '')) continue;
        const [key] = node.arguments;
        const owner = targetOf(node.callee.object);
        add(written, key && /^(String|Template)Literal$/.test(key.type) ? `${owner} ${source.textOf(key)}` : owner);
      } else if (node.type === 'Identifier' || node.type === 'PrivateName') add(touched, memberName(node));
    }
  }
  return { touched: new Set([...touched, ...written]), written };
}

function add(names: Set<string>, name: string | undefined): void {
  if (name !== undefined) names.add(name);
}

function targetOf(node: Node | Expression): string | undefined {
  return memberName(node.type === 'MemberExpression' ? node.property : node);
}

function nameOfFunction(node: Node): string | undefined {
  if (node.type === 'FunctionDeclaration') return node.id?.name;
  return node.type === 'ClassMethod' || node.type === 'ClassPrivateMethod' ? memberName(node.key) : undefined;
}
