import assert from 'node:assert/strict';
import { openInPlayground } from '../played.ts';
import { level } from './scenes.ts';

const DONATION = `scenario "Count one donation twice"
goal "Make the server count Ana’s $10 twice."
system replicated-store { store crdt-counter }
until 2s
view requests of c1, s1
label c1 "Ana", s1 "Server", x "total", x10 "$10", x20 "$20", x30 "$30"
at 100ms {
  link c1 to s1 latency 100ms
  c1 does "increment x 10"
  say "Ana donates $10, and retries once."
}
when failed happens { c1 does "retry" }
puzzle from 100ms {
  allow drop, hold of request
  allow crash, restart at s1
  ignore anti-entropy, merge
  win when s1 has x = 20
  hint "Ana has to time out on a request that still gets carried out."
  say "The server has counted only one attempt." when s1 has x = 10 and occurrences of completed = 1
  par 1
  because "A timeout doesn't cancel a request. The first attempt was only late, so the server counted both it and the retry."
}`;

/** Makes the moves whose labels begin like this, and returns the puzzle. */
async function after(text: string, ...moves: string[]) {
  const { view, choose } = await openInPlayground(text);
  let { puzzle, input } = view.play;
  for (const move of moves) {
    const choice = puzzle.moves.findIndex(({ label, isOffered }) => isOffered && label.startsWith(move));
    assert.ok(choice >= 0, `${move} isn’t offered`);
    ({ puzzle, input } = (await choose({ choices: [...input.choices, choice] })).play);
  }
  return puzzle;
}

describe('a level with a held message', () => {
  it('counts a late original, whether it arrives before or after its retry', async () => {
    for (const steps of [1, 2, 3]) {
      const moves = ['Hold', ...Array(steps).fill('Step'), 'Release', ...(steps === 1 ? ['Play to the end'] : [])];
      assert.ok((await after(DONATION, ...moves)).explanation, `after ${steps} steps`);
    }
  });

  it('stops playing to the end while a release can still win', async () =>
    assert.ok((await after(DONATION, 'Hold', 'Play to the end', 'Release')).explanation));

  it('says why it doesn’t go on from there', async () => {
    for (const move of ['Step', 'Play to the end'])
      await assert.rejects(after(DONATION, 'Hold', 'Play to the end', move), /held message/);
  });

  it('plays to the end if no release can win', async () => {
    const { moves } = await after(level('allow hold par 1'), 'Hold', 'Play to the end');
    assert.ok(moves.every(({ isOffered }) => !isOffered));
  });
});
