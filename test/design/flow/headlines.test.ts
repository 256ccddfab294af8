// @tag slow
/** A built-in race's headline names the rule that the run has broken. */
import assert from 'node:assert/strict';
import { questionsOf } from '#course/practice/topic-question.ts';
import { topicsOf } from '#course/practice/syllabus.ts';
import { withSteps } from '#design/drawing/reading/flow-blocks.ts';
import { examineTask } from '#design/flow/examine.ts';
import { corePack } from '../../course/pack/loaded.ts';

const DRAWING = 'flowchart LR\nusers[Users] --> api[API] --> db[(DynamoDB)]\n';
const INCREMENT = 'UpdateItem item {id: 1} set quantity = quantity + 1';
const TRANSACTION = `table seen (id primary key)
add:
  TransactWriteItems:
    PutItem seen {id: :request_id} if attribute_not_exists(id)
    ${INCREMENT}`;

describe('the headline of a built-in race', () => {
  let effects;
  before(async () => {
    const questions = questionsOf(topicsOf([await corePack()])).map(({ question }) => question);
    effects = new Map(questions.map((each) => [each.questionId, each.conditions?.flow ?? each.effect]));
  });

  for (const [answer, steps, headline] of [
    ['a retry that fails', TRANSACTION, 'A shopper is told that an add failed, but the cart counts it.'],
    ['a repeated increment', `add:\n  ${INCREMENT}`, 'The cart has a unit that no shopper asked for.'],
    [
      'a version check without a request ID',
      `add:\n  old = GetItem item {id: 1} consistent\n  ${INCREMENT}, version = version + 1 if version = old.version\n  if failed return 409`,
      'The cart has a unit that no shopper asked for.',
    ],
  ])
    it(`tells ${answer} from the cart's other bugs`, () =>
      assert.equal(examineTask(withSteps(DRAWING, steps), effects.get('shopping-cart')).summary, headline));

  it('lists no alternatives', () => {
    const headlines = [...effects.values()].flatMap((effect) => effect?.given?.match(/(?<= else ").*(?=")/g) ?? []);
    assert.ok(headlines.length > 100);
    assert.deepEqual(
      headlines.filter((headline) => / or /.test(headline)),
      [],
    );
  });
});
