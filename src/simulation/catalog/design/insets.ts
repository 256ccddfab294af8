/** Shows what the boxes of a design can’t: a hot row with its count of writes, and the charts that tell the most. */
import type { Part } from '../../../design/run/part.ts';
import type { InsetView } from '../../../shared/contract/insets.ts';
import { Cache } from '../../../design/run/components/cache.ts';
import type { DesignMessage, DesignNote } from '../../../design/run/messages.ts';
import type { Plan } from '../../../design/run/plan.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { whole } from '../kit/format.ts';
import { bar, bars, card, cell, percent, strips } from '../kit/insets.ts';
import { notesUntil, type Noted } from '../kit/notes.ts';

type Moment = PicturedMoment<DesignMessage>;

const HOTTEST_KEY = 0;
/** With this share of the requests, one key is what a design is about. */
const DOMINANT = 0.2;
const SATURATED = 0.9;
/** A larger drawing, or one with regions, needs the whole picture to be legible. */
const MAX_BOXES = 5;

export function insetsOfDesign({ parts }: Plan, scale: number, moment: Moment): InsetView[] {
  if (parts.length > MAX_BOXES || parts.some(({ box }) => box.region)) return [];
  const hasHotKey = parts.some(({ behavior, settings }) => behavior === 'users' && settings.hotKey >= DOMINANT);
  const store = parts.find(({ behavior, settings }) => behavior === 'store' && settings.lockTime > 0);
  if (hasHotKey && store) {
    const buffer = parts.find(({ settings, callees }) => settings.writeBehind && callees.has(store.node));
    return [...hotRowOf(store, buffer, scale, moment), card('chart:Latency')];
  }
  const queue = parts.find(({ behavior }) => behavior === 'queue');
  return [
    card('chart:Errors'),
    card('chart:Latency'),
    card(queue ? `chart:Backlog of ${queue.box.id}` : 'chart:Utilization'),
  ];
}

function hotRowOf(store: Part, buffer: Part | undefined, scale: number, moment: Moment): InsetView[] {
  const { nodes, now } = moment.simulator;
  const notes = notesUntil<DesignNote>(moment).filter(({ node }) => node === store.node || node === buffer?.node);
  const { stored, merged } = countsIn(notes);
  const cache = buffer && nodes[buffer.node]!.life;
  const buffered = cache instanceof Cache ? merged + Number(cache.state.dirty.has(HOTTEST_KEY)) : 0;
  const keysWritten = notes.flatMap(({ at, note }) =>
    at > now - SECOND && note.note === 'stored' ? note.request.key : [],
  );
  const { lockTime, writeCpuTime, cores, servers } = store.settings;
  const busy = (name: string, writes: number, timeForEach: number) => {
    const share = Math.min(1, (writes * scale * timeForEach) / SECOND);
    return bar(name, share, 1, percent(share), share >= SATURATED ? 'bad' : 'active');
  };
  return [
    strips('Hottest key’s count of writes', [
      ...(buffer
        ? [{ name: buffer.box.label, cells: [cell(`+${whole(buffered * scale)} not flushed`, 'warning')] }]
        : []),
      { name: store.box.label, cells: [cell(whole(stored * scale), 'good')] },
    ]),
    bars('Kept busy by writes', [
      busy('its row’s lock', keysWritten.filter((key) => key === HOTTEST_KEY).length, lockTime),
      busy('CPU cores', keysWritten.length, writeCpuTime / (cores * servers)),
    ]),
  ];
}

/** A write that a buffer has merged into a later one is stored together with that one. */
function countsIn(notes: readonly Noted<DesignNote>[]): { readonly stored: number; readonly merged: number } {
  let stored = 0;
  let merged: number[] = [];
  for (const { note } of notes) {
    if (note.note === 'emptied') merged = [];
    if (!('request' in note) || note.request.key !== HOTTEST_KEY) continue;
    if (note.note === 'merged') merged.push(note.request.at);
    if (note.note !== 'stored') continue;
    const later = merged.filter((at) => at > note.request.at);
    stored += 1 + merged.length - later.length;
    merged = later;
  }
  return { stored, merged: merged.length };
}
