/** Draws the calls of a failed test as a sequence diagram: the test, the learner's objects, and what they call. */
import type { CallEvent, CaseResult } from '../../../course/grader/verdict.ts';
import type { Calls } from '../../../shared/contract/failure.ts';
import type { SequenceRow } from '../../../shared/contract/views/sequence.ts';
import type { Remark } from '../../../shared/contract/views/tone.ts';
import type { VsCode } from '../host.ts';

/** More objects than this share one lane. */
const MAX_OBJECTS = 3;
const TEST_LANE = 0;
const TONES = { pause: 'plain', note: 'active', crash: 'warning' } as const;

export function describeCalls({ l10n }: VsCode, { calls = [], location }: CaseResult): Calls {
  const objects = [...new Set(calls.flatMap((event) => ('object' in event ? event.object : [])))].sort();
  const hasOwnLanes = objects.length > 1 && objects.length <= MAX_OBJECTS;
  const names = [
    l10n.t('Test'),
    ...(hasOwnLanes ? objects : ['']).map((name) => name || l10n.t('Your code')),
    ...(calls.some(({ kind }) => kind === 'request' || kind === 'response') ? [l10n.t('Dependencies')] : []),
  ];
  const blank = (id: number, remark: Remark | null = null): SequenceRow => ({
    id,
    remark,
    label: null,
    arrows: [],
    marks: [],
    weight: 'normal',
    states: names.map(() => 'up'),
  });
  const rowOf = (event: CallEvent, id: number): SequenceRow => {
    if (event.kind === 'repeat')
      return { ...blank(id, { text: `↻ ${event.text}`, tone: 'plain' }), repeatsFrom: id - event.length };
    if (!('object' in event)) return blank(id, { text: event.text, tone: TONES[event.kind] });
    const { kind, object, isError } = event;
    const code = 1 + (hasOwnLanes ? objects.indexOf(object) : 0);
    const other = kind === 'call' || kind === 'return' ? TEST_LANE : names.length - 1;
    const way = kind === 'call' || kind === 'response' ? { from: other, to: code } : { from: code, to: other };
    const text = objects.length > MAX_OBJECTS && object ? `${object}: ${event.text}` : event.text;
    return {
      ...blank(id),
      label: isError ? { text: `✗ ${text}`, tone: 'warning' } : { text, tone: 'plain' },
      arrows: [{ ...way, fate: 'arrived', sentAt: 0, arrivesAt: 0 }],
    };
  };
  const failure = blank(calls.length, { text: l10n.t('The test fails here'), tone: 'bad' });
  return {
    sequence: {
      kind: 'sequence',
      lanes: names.map((name) => ({ name, node: null, status: null })),
      rows: [...calls.map(rowOf), failure],
    },
    places: [...calls.map((event) => ('place' in event ? event.place : null)), location ?? null],
  };
}
