import assert from 'node:assert/strict';
import { Game } from '../../../../src/simulation/playground/levels/game.ts';
import { describeGame } from '../../../../src/simulation/playground/levels/words.ts';
import { sceneOf } from '../../../../src/simulation/scenario/compile/compile.ts';
import { print } from '../../../../src/simulation/scenario/print/print.ts';
import { DROP, gameOf, level } from './scenes.ts';

describe('a level', () => {
  it('waits with its messages halfway, and a step delivers all that arrive together', () => {
    const { game, offered } = gameOf(level(), 'Step');
    assert.equal(game.played.time, 115_000);
    assert.deepEqual(offered, [
      'Drop “vote yes for T1” from Flights to Coordinator',
      'Drop “vote yes for T1” from Hotels to Coordinator',
      'Crash Coordinator',
    ]);
  });

  it('offers a fault only as often as it’s allowed, and only for the messages and nodes that it names', () => {
    const text = level('allow drop of prepare at p2 allow restart at p1 2 times par 1');
    assert.deepEqual(gameOf(text).offered, ['Drop “prepare T1” from Coordinator to Hotels', 'Restart Flights']);
    assert.deepEqual(gameOf(text, 'Step', 'Restart Flights').offered, ['Restart Flights']);
    assert.deepEqual(gameOf(text, 'Step', 'Restart Flights', 'Restart Flights').offered, []);
  });

  it('counts only interventions, and a hold with its release once', () => {
    const way = '“prepare T1” from Coordinator to Hotels';
    const held = gameOf(level('allow hold par 1'), `Hold ${way}`, 'Step');
    assert.deepEqual(held.offered, [`Release ${way}`]);
    assert.match(describeGame(held.game, undefined).level.nearMiss, /when you release it/);
    const { game } = gameOf(level('allow hold par 1'), `Hold ${way}`, 'Step', `Release ${way}`);
    const { made, level: told } = describeGame(game, undefined);
    assert.deepEqual([made, told.nearMiss], [[`Hold ${way}`], 'Hotels knows.']);
  });

  it('passes over heartbeats and their replies, but not over other messages of the same type', () => {
    const raft = (ignore) => `scenario "R" goal "G." until 1s view cluster
      system raft { nodes 3, clients 0, latency-min 10ms, latency-max 10ms }
      at 1ms { fire election of n1 }
      puzzle from 1ms { allow drop ${ignore} win violation of election-safety par 1 }`;
    const turns = (text) => {
      const { game } = gameOf(text);
      while (!game.isOver) game.choose(0);
      return game.choices.length;
    };
    assert.equal(turns(raft('ignore heartbeat')), 5, 'votes and the first entry there and back, and the end');
    assert.ok(turns(raft('')) > 30);
  });

  it('plays to its end once nothing is left to decide, and repeats the same faults on the fixed system', () => {
    const { game, scene, setup } = gameOf(level(), 'Step', 'Step', DROP, 'Crash Coordinator');
    const fixed = new Game(scene, setup, scene.puzzle.fix);
    fixed.repeat(game.made);
    assert.deepEqual([game.isWon, fixed.isWon, fixed.made.length], [true, false, 2]);
  });

  it('is printed as it was written', () => {
    const scene = sceneOf(level('allow drop, hold of prepare at p1, p2 2 times ignore inquiry par 2'));
    assert.deepEqual(sceneOf(print(scene)), scene);
  });

  it('has no move with a hidden duration, and no solution of its own', () => {
    assert.throws(() => sceneOf(level('move "Wait" { wait 1s } par 1')), /only has actions/);
    assert.throws(() => sceneOf(level('move "A" { heal } solution "A" par 1')), /referee finds the solution/);
    assert.throws(() => sceneOf(level('move "A" { heal } solution "A"')), /belongs to a puzzle in turns/);
    assert.throws(() => sceneOf(level('allow drop, crash par 1')), /separately/);
  });
});
