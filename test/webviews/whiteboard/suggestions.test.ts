import assert from 'node:assert/strict';
import { viewOfDrawing } from '../../../src/design/drawing/board/view.ts';
import { stopFor, suggestionsFor } from '../../../webviews/whiteboard/suggestions.ts';
import { chart } from '../../design/drawings.ts';

describe('the suggestions for a typed name', () => {
  const drawing = viewOfDrawing(chart('users[Users] --> api[Shop] --> cache[(Redis cluster)]'));
  const suggested = (typed, from) => suggestionsFor(typed, drawing, from).map(({ type, label }) => `${type} ${label}`);

  for (const [title, typed, from, expected] of [
    ['have an exact match first, and once', ' REDIS ', undefined, ['box Redis', 'select Redis cluster', 'note REDIS']],
    ['complete a beginning', 'postg', undefined, ['box PostgreSQL', 'box Postg', 'note postg']],
    ['write acronyms in capitals', 'video url api', undefined, ['box Video URL API', 'note video url api']],
    ['offer a new arrow first', 'shop', 'cache', ['arrow Shop', 'select Shop', 'box Shop', 'note shop']],
    ['offer no arrow that is there', 'shop', 'users', ['select Shop', 'box Shop', 'note shop']],
    ['offer no arrow from a box to itself', 'shop', 'api', ['select Shop', 'box Shop', 'note shop']],
    ['read any kind of arrow as a chain', 'a>b --> c → d', undefined, ['chain a → b → c → d', 'note a>b --> c → d']],
    ['match no middle of a name', 'hop', undefined, ['box Hop', 'note hop']],
    ['leave an acronym inside a word alone', 'rapid idea', undefined, ['box Rapid idea', 'note rapid idea']],
    ['offer a box beside a frame of that name', 'zone', undefined, ['frame Zone', 'box Zone', 'note zone']],
    ['ignore an arrow that leads nowhere yet', 'shop >', undefined, ['select Shop', 'box Shop', 'note shop >']],
    ['take a hyphen for part of a name', 'geo-index', undefined, ['box Geo-index', 'note geo-index']],
    ['take an arrow without any name as typed', '->', undefined, ['box ->', 'note ->']],
    ['take two names for a chain', 'a > b', undefined, ['chain a → b', 'note a > b']],
  ])
    it(title, () => assert.deepEqual(suggested(typed, from), expected));

  it('keep the name as typed and the note after at most six others', () => {
    assert.deepEqual(suggested('s', 'cache').slice(6), ['box S', 'note s']);
  });

  it('offer an arrow back to a caller, and one to a box that others call', () => {
    assert.deepEqual(
      [suggested('users', 'api')[0], suggested('redis c', 'users')[0]],
      ['arrow Users', 'arrow Redis cluster'],
    );
  });

  it('are every kind and every frame while nothing is typed', () => {
    assert.deepEqual(
      suggestionsFor(' ', drawing).map(({ kind, role }) => kind ?? role),
      [...drawing.kinds.map(({ kind }) => kind), 'zone', 'region', 'group'],
    );
  });

  it('give a product its kind, and leave the kind of any other name open', () => {
    assert.deepEqual(
      suggestionsFor('kine', drawing).map(({ kind }) => kind),
      ['log', undefined, undefined],
    );
  });

  it('offer only kinds that exist', () => {
    const offered = 'abcdefghijklmnopqrstuvwxyz'.split('').flatMap((first) => suggestionsFor(first, drawing));
    assert.deepEqual(
      offered.filter(({ kind }) => kind && !drawing.kinds.some((each) => each.kind === kind)),
      [],
    );
  });

  it('take a stop of a chain for a box that is there, even if a product matches it exactly', () => {
    assert.deepEqual(
      ['redis', 'kaf', 'zon'].map((words) => stopFor(words, drawing)).map(({ type, label }) => `${type} ${label}`),
      ['select Redis cluster', 'box Kafka', 'box Zon'],
    );
  });
});
