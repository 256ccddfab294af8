import assert from 'node:assert/strict';
import { toSpokenText } from '#webviews/kit/text/spoken-text.ts';

describe('the text that is read aloud', () => {
  for (const [written, spoken] of [
    ['Use `$set` or `$inc`.', 'Use $set or $inc.'],
    ['500*20 = 10000, and 3*4*5 = 60.', '500 times 20 = 10000, and 3 times 4 times 5 = 60.'],
    ['**500 * 20** or (1+2)*n or 5% * load', '500 times 20 or (1+2) times n or 5% times load'],
    ['2**10 or 10^9', '2 to the power of 10 or 10 to the power of 9'],
    ['Run `SELECT * FROM t` in C#, on shard #2.', 'Run SELECT * FROM t in C#, on shard #2.'],
    ['It is *not* __safe__, see [the run](https://example.com) & user_id.', 'It is not safe, see the run & user_id.'],
    ['# Load\n* 5 reads\n* 2 writes\n\n> Why?', 'Load\n5 reads\n2 writes\nWhy?'],
    ['| a | b |\n| - | - |\n| 1 | 2 |', 'a, b\n1, 2'],
    ['It costs $5 or $10.', 'It costs $5 or $10.'],
    [
      String.raw`So $\frac{10^9}{86{,}400} \approx 11{,}574$ \(2 \times n\text{ ms}\).`,
      'So 10 to the power of 9 over 86,400 is about 11,574 2 times n ms.',
    ],
  ])
    it(`of ${JSON.stringify(written)}`, () => assert.equal(toSpokenText(written).replaceAll(/\n+/gu, '\n'), spoken));
});
