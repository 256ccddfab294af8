/** What a store does by itself when a TTL ends. */
import type { Expression, Repair } from '../engine/program.ts';
import type { Assembly } from '../language/assembly.ts';
import { Body } from '../language/body.ts';
import { Emitter } from '../language/emitter.ts';

interface Timer {
  readonly text: string;
  readonly box: string;
  /** The "from" and "where" of a request's rows that can expire. */
  readonly rows: string;
  readonly statement: string;
  readonly repair?: Repair;
}

/** Whether there are such committed rows. @param rows a "from" and a "where" */
export function compileExists(out: Emitter, rows: string): Expression {
  return { kind: 'exists', query: out.expand(() => out.parser(`1 ${rows}`).select().query) };
}

export function addTimer(assembly: Assembly, { text, box, rows, statement, repair }: Timer): void {
  const out = new Emitter(assembly, box);
  out.emit({ kind: 'step', text, line: undefined, box, pauses: true, faults: [] });
  new Body(out).expand([statement, 'stop']);
  const trigger = { kind: 'timer', when: compileExists(out, rows), ...(repair && { repair }) } as const;
  assembly.operations.push({
    name: text,
    service: box,
    trigger,
    isSingleWriter: false,
    instructions: out.instructions,
  });
}
