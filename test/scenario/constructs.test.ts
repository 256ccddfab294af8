import assert from 'node:assert/strict';
import { AstUtils, GrammarAST } from 'langium';
import { constructOf } from '../../src/scenario/language/constructs.ts';
import { dsim } from '../../src/scenario/language/services.ts';

describe('hovers over a scenario', () => {
  it('explain every keyword of the grammar', () => {
    const unknown = AstUtils.streamAllContents(dsim.Grammar)
      .filter(GrammarAST.isKeyword)
      .filter(({ value }) => /[a-z]/.test(value))
      .map((keyword) => [AstUtils.getContainerOfType(keyword, GrammarAST.isParserRule)!.name, keyword.value] as const)
      .filter(
        ([rule, keyword]) => !['Word', 'Field', 'Name'].includes(rule) && constructOf(rule, keyword) === undefined,
      );
    assert.deepEqual(unknown.toArray(), []);
  });
});
