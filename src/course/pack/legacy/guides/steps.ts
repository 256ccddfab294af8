/** Compiles the steps of a guide, whose actions and conditions are written in the scenario language. */
import type { Claim, Condition, Scene, Statement } from '../../../../engine/scene/scene.ts';
import type { Micros } from '../../../../engine/sim/time.ts';
import type { GuidedSimulation } from '../../model.ts';
import { UserError } from '../../../../shared/util/user-error.ts';
import type { Values } from '../../../../simulation/catalog/kit/definition.ts';
import { parseWrittenValues, resolveValues } from '../../../../simulation/catalog/parameters.ts';
import { simulationOf } from '../../../../simulation/catalog/registry.ts';
import { compile } from '../../../../simulation/scenario/compile/compile.ts';
import { writeValues } from '../../../../simulation/scenario/print/parameters.ts';
import { SEED } from '../../../../simulation/scenario/setting.ts';
import { writeWord } from '../../../../simulation/scenario/spelling.ts';
import { eventChoices } from '../../../../simulation/sessions/event-finding.ts';

export type Guide = Pick<GuidedSimulation, 'type' | 'title' | 'parameters' | 'steps'>;
export type Field = 'time' | 'event' | 'shows' | 'do' | 'set';

/** A mistake in a field of the step at this index. */
export class GuideMistake extends UserError {
  readonly step: number;
  readonly field: Field;

  constructor(step: number, field: Field, message: string) {
    super(message);
    this.step = step;
    this.field = field;
  }
}

export interface GuideStep {
  readonly position: number;
  readonly text: string;
  readonly time: Micros | undefined;
  readonly event: Condition | undefined;
  readonly shows: Condition | undefined;
  readonly statements: readonly Statement[];
}

/** Steps that share a run. A guide begins another run when it sets parameters, and may when it names a time. */
export interface Chapter {
  readonly values: Values;
  /** Whether it has the last chapter's parameters, and keeps what that did up to its first step. */
  readonly continues: boolean;
  readonly steps: GuideStep[];
  /** The latest time that its steps are known to reach. */
  end: Micros;
}

/** Whether its steps are tied to a run. Otherwise they are only texts, and the learner makes the run. */
export function isTied({ steps }: Guide): boolean {
  return steps.some((step) => 'do' in step || 'set' in step || 'shows' in step || 'explore' in step);
}

/** @throws GuideMistake */
export function parseChapters(guide: Guide): Chapter[] {
  const { type, parameters, steps } = guide;
  const definition = simulationOf({ type });
  const opensAt = steps[0]?.time ?? definition.opensAt ?? 0;
  const chapters: Chapter[] = [];
  let values = parseWrittenValues(definition.parameters, parameters);
  for (const [position, step] of steps.entries()) {
    const read = <Written, Read>(field: Field, written: Written | undefined, how: (written: Written) => Read) => {
      try {
        return written === undefined ? undefined : how(written);
      } catch (error) {
        throw error instanceof UserError ? new GuideMistake(position, field, error.message) : error;
      }
    };
    const last = chapters.at(-1);
    const startsOver = last?.values !== values;
    const time = step.time ?? (startsOver ? opensAt : undefined);
    if (startsOver || (time !== undefined && (time < last.end || last.steps.some(waitsForRun))))
      chapters.push({ values, continues: !startsOver, steps: [], end: 0 });
    const chapter = chapters.at(-1)!;
    const event = read('event', step.event, (name) => eventCalled(guide, name));
    const shows = read('shows', step.shows, (text) => parseCondition(type, values, text));
    const statements = read('do', step.do, (text) => {
      if (!step.set && !step.explore) return parseStatements(type, values, text);
      throw new UserError(
        `A step with "do" can't have "${step.set ? 'set' : 'explore'}" as well.`,
        'Make two steps of it.',
      );
    });
    const text = `${step.title}${/[.?!:]$/.test(step.title) ? '' : '.'} ${step.instruction}`;
    chapter.steps.push({ position, text, time, event, shows, statements: statements ?? [] });
    chapter.end = time ?? chapter.end;
    for (const each of statements ?? []) if (each.kind === 'wait') chapter.end += each.time;
    read('set', step.set, (changes) => {
      values = { ...values, ...parseWrittenValues(definition.parameters, changes) };
      resolveValues(definition.parameters, values);
    });
  }
  return chapters;
}

function waitsForRun({ event, statements }: GuideStep): boolean {
  return event !== undefined || statements.some(({ kind }) => kind === 'await');
}

/** @throws UserError with the first mistake */
export function sceneWith(type: string, { [SEED]: _, ...values }: Values, part = ''): Scene {
  const { scene, problems } = compile(
    `scenario "Guide"\nsystem ${writeWord(type)} { ${writeValues({ type }, values)} }\n${part}\n`,
  );
  if (!scene) throw new UserError(problems[0]!.message);
  return scene;
}

function eventCalled(guide: Guide, name: string): Condition | undefined {
  const choices = eventChoices(simulationOf(guide).vocabulary.events);
  const choice = choices.find(({ label, note }) => (note ?? label) === name);
  if (!choice && isTied(guide)) throw new UserError(`This simulation has no event called "${name}".`);
  const sought = choice?.note ?? choice?.kind;
  return sought ? { kind: 'event', name: sought, at: null, where: [] } : undefined;
}

function parseCondition(type: string, values: Values, text: string): Condition {
  const { claims, strands } = sceneWith(type, values, `finally: ${text}`);
  const [{ claim }, ...others] = claims as [Claim, ...Claim[]];
  if (claim.kind !== 'finally' || others.length + strands.length > 0)
    throw new UserError('Write a single condition, such as: n1 is leader');
  return claim.condition;
}

function parseStatements(type: string, values: Values, text: string): Statement[] {
  return sceneWith(type, values, `at 0s {\n${text}\n}`).strands.flatMap(({ then }) => then.flatMap(flattened));
}

function flattened(statement: Statement): Statement[] {
  const { kind } = statement;
  if (kind === 'repeat') return Array.from({ length: statement.times }, () => statement.body.flatMap(flattened)).flat();
  if (kind === 'act' || kind === 'wait' || (kind === 'await' && statement.as === null)) return [statement];
  throw new UserError('A guide has only actions, "wait", "wait until" and "repeat", and gives no names to nodes.');
}
