/** DynamoDB's calls as boto3 and the SDK for JavaScript write them. */
import { replaceUnquoted } from '../outline.ts';

const SIGNS: Readonly<Record<string, string>> = { eq: '=', ne: '<>', lt: '<', lte: '<=', gt: '>', gte: '>=' };
const UNWRAPPING = /(?<=\))(?:(?:\[|\.get\()['"](?:Items?|Attributes)['"][\])]|\.promise\(\))$/;
const BUILT_CONDITION =
  /\b(?:Key|Attr)\(['"](\w+)['"]\)\.(eq|ne|[lg]te?|begins_with|exists|not_exists)\(((?:[^()]|\([^()]*\))*)\)/g;

/** A call with `ddb` as its client, its table as an argument, and its conditions as expressions. */
export function plainDynamoCall(text: string): string {
  const call = text.replace(UNWRAPPING, '');
  return withoutBuilders(
    /\bTableName\b/i.test(call)
      ? call.replace(/^[\w.]+\.(?=(?:get|put|update|delete|query)\()/i, 'ddb.')
      : call.replace(/^(\w+)\.((?:get|put|update|delete)_item|query)\((?= ?\w+ ?=)/i, '$2 $1, '),
  );
}

/** Rewrites `Attr('version').eq(version) & …` as `version = :version and …`. */
function withoutBuilders(text: string): string {
  const plain = text.replace(BUILT_CONDITION, (_, attribute: string, test: string, operand: string) => {
    const value = replaceUnquoted(operand, /(?<![\w.:])(?!True\b|False\b)(?=[A-Za-z_][\w.]*(?![\w.('"]))/, ':');
    if (test.endsWith('exists')) return `attribute_${test}(${attribute})`;
    return test === 'begins_with' ? `${test}(${attribute}, ${value})` : `${attribute} ${SIGNS[test]} ${value}`;
  });
  return plain === text ? text : replaceUnquoted(replaceUnquoted(plain, / & /, ' and '), / \| /, ' or ');
}
