/** Cites the clicks, the calls of bill() and the restart behind a wrong row. */
import type { Evidence, Grading } from 'dsim/grading';
import { cite, findEvents } from '../../../../../shared-tests/patterns/evidence.ts';
import { COMPLETE, formatTime, MINUTE, type Click, type Row } from './model.ts';
import type { Restart } from './recovery.ts';

export function citeRow({ minute, counted, tooLate, completedBy, billed }: Row, log: readonly Click[]): Evidence[] {
  const citeClick = (click: Click | undefined, what: string): Evidence[] =>
    click ? [cite.context(click.event, `event time ${formatTime(click.time)}: ${what}`)] : [];
  const last = counted.at(-1);
  const trigger = billed && log[billed.offset];
  const dropped = tooLate.find((click) => click === trigger) ?? (last ? undefined : tooLate[0]);
  const isLate = last && completedBy && last.offset > completedBy.offset;
  // A later remark replaces an earlier one about the same click.
  return [
    ...citeClick(trigger, `the watermark is ${formatTime((trigger?.latest ?? 0) - COMPLETE + MINUTE)}`),
    ...citeClick(last, `${isLate ? 'late ' : ''}click ${counted.length} of this window`),
    ...citeClick(completedBy, `closes the ${formatTime(minute)} window`),
    ...citeClick(dropped, 'more than 1 hour late'),
    cite.failure(billed?.event, `billed ${billed?.clicks}`),
  ];
}

/** Cites what the store had at a restart, and the position from which the new counter resumed. */
export function citeRestart(
  t: Grading,
  { crash, resumed, position }: Pick<Restart, 'crash' | 'resumed' | 'position'>,
): Evidence[] {
  const writes = findEvents(t, 'write', undefined, crash);
  return [
    cite.context(
      writes.findLast(({ isLost }) => !isLost),
      'the last write that survived',
    ),
    cite.context(
      writes.findLast(({ isLost, end }) => isLost && end === crash),
      'lost in the crash',
    ),
    cite.plain(crash),
    cite.context(resumed, `resumes at offset ${position}`),
  ];
}
