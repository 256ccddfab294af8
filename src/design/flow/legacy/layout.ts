/** The tables behind a flow of shorthand steps. Each is added when a step first needs it. */
import type { Action, Flow, FlowRecord, IntendedEffect, FlowStep } from '../../../shared/contract/flow.ts';
import type { Row } from '../engine/slots.ts';
import { traitsOf } from '../capabilities.ts';
import { OUTSIDE, type Assembly } from '../language/assembly.ts';
import { isMySql } from '../stores.ts';
import { CLIENTS } from '../wording.ts';
import { findSourcesAndCopies, type Places } from './places.ts';

export const RECORD_FIELDS = ['id', 'requests', 'held', 'closed', 'version', 'fence', 'expires'] as const;

export class Layout {
  readonly assembly: Assembly;
  readonly effect: IntendedEffect;
  readonly steps: readonly FlowStep[];
  /** What is left of a limited stock. */
  readonly units: number;
  /** Versions that no step looks at would only multiply the states. */
  readonly usesVersions: boolean;
  /** The table of what has happened outside the stores: declines, refunds, workflows, skipped rows and the result. */
  readonly marks: string;
  private readonly names = new Map<string, string>();

  constructor(assembly: Assembly, flow: Flow, effect: IntendedEffect, units: number) {
    this.assembly = assembly;
    this.effect = effect;
    this.steps = flow.flatMap(({ steps }) => steps);
    this.units = units;
    this.usesVersions = this.steps.some(({ action }) => action === 'write if unchanged' || action === 'copy if newer');
    this.marks = this.table(['marks'], OUTSIDE, ['id', 'value']);
  }

  recordOf({ subject }: Pick<FlowStep, 'subject'>): FlowRecord | undefined {
    return this.effect.records.find(({ name }) => name === subject);
  }

  placesOf(subject: string | undefined): Places {
    const isDurable = (box: string): boolean => traitsOf(this.assembly.boxes.get(box)!).isDurable;
    return findSourcesAndCopies(
      this.steps.filter((step) => step.subject === subject),
      isDurable,
    );
  }

  memoryOf({ subject }: Pick<FlowStep, 'subject'>, field: string): string {
    return this.nameOf(['seen', subject, field]);
  }

  rowsOf(step: Pick<FlowStep, 'subject' | 'box'>): string {
    const rows = this.recordOf(step)!.rule === 'one per request' ? [] : [[1, '', '', false, 0, 0, false]];
    return this.table([step.subject, 'in', step.box], step.box!, RECORD_FIELDS, rows);
  }

  /** The table for rows with new IDs, beside the record's own, if a step writes any. */
  entriesOf(step: Pick<FlowStep, 'subject' | 'box'>): string | undefined {
    const appends = this.like(step, 'write').some(({ options }) => options.includes('with new ID'));
    if (!appends || this.recordOf(step)!.ordered) return undefined;
    this.rowsOf(step);
    return this.assembly.ensureTable(this.nameOf([step.subject, 'entries in', step.box]), step.box!, ['request']).name;
  }

  idsIn(box: string): string {
    return this.table(['request ids', 'of', box], box, ['id', 'state']);
  }

  counterOf(kind: 'sequence' | 'offset' | 'token', { subject, box }: FlowStep): string {
    return this.table([subject, kind, 'in', box], box!, ['id', 'last'], [[1, 0]]);
  }

  callsOf({ subject, box }: Pick<FlowStep, 'subject' | 'box'>): string {
    const rows = CLIENTS.slice(0, this.effect.requests).map((client) => [client, 0, false]);
    return this.table([subject, 'at', box], OUTSIDE, ['id', 'times', 'keyed'], rows);
  }

  /** The box from which a cache loads the record after a miss. */
  sourceBehind(step: FlowStep): string | undefined {
    return this.like(step, 'invalidate').length > 0 ? this.placesOf(step.subject).sources[0] : undefined;
  }

  hasHolds(step: FlowStep): boolean {
    return this.like(step, 'hold').length > 0;
  }

  /** Whether an ID stays pending there until a step marks it done. */
  tracksResults(box: string): boolean {
    return this.like({ box }, 'mark done').length > 0;
  }

  locksGaps({ box }: FlowStep): boolean {
    return isMySql(this.assembly.boxes.get(box)!);
  }

  private like({ subject, box }: Pick<FlowStep, 'subject' | 'box'>, action: Action): readonly FlowStep[] {
    return this.steps.filter((step) => step.action === action && step.subject === subject && step.box === box);
  }

  private table(
    words: readonly (string | undefined)[],
    box: string,
    columns: readonly string[],
    rows: Row[] = [],
  ): string {
    return Object.assign(this.assembly.ensureTable(this.nameOf(words), box, columns, [0]), { rows }).name;
  }

  /** An identifier that no other words get. */
  private nameOf(words: readonly (string | undefined)[]): string {
    const key = words.join('\n');
    if (!this.names.has(key)) {
      const name = key
        .trim()
        .toLowerCase()
        .replace(/\W+|^(?=\d)/g, '_');
      this.names.set(key, [...this.names.values()].includes(name) ? `${name}_${this.names.size}` : name);
    }
    return this.names.get(key)!;
  }
}
