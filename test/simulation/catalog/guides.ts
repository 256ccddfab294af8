/** Guides as a pack may have them, and a learner who follows them. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type {
  Action,
  EventView,
  GuideStep,
  RunPoint,
  SimulationView,
} from '../../../src/shared/contract/simulation.ts';
import { tieGuide, type WrittenStep } from '../../../src/simulation/scenario/guide.ts';
import type { Session } from '../../../src/simulation/sessions/session.ts';
import { formatValue, latestOf } from '../../../webviews/simulation/elements/values.ts';
import { hasParameters } from '../../../webviews/simulation/guide-place.ts';
import { formatMoment, formatSpan } from '../../../webviews/simulation/time.ts';

export interface Example {
  readonly id: string;
  readonly type: string;
  readonly parameters: Readonly<Record<string, number>>;
  readonly steps: readonly WrittenStep[];
  readonly cards?: string[];
}

export const GUIDES: readonly Example[] = JSON.parse(
  readFileSync(new URL('../../fixtures/guides.json', import.meta.url), 'utf8'),
);

export function guideOf(id: string): Example {
  return GUIDES.find((guide) => guide.id === id) ?? assert.fail(`There is no guide "${id}".`);
}

/** The steps as the panel gets them. */
export async function tiedSteps(
  { type, parameters = {}, steps }: Omit<Example, 'id'>,
  session: Session,
): Promise<GuideStep[]> {
  const plan = await tieGuide({ type, parameters, steps }, session);
  assert.ok('steps' in plan, JSON.stringify(plan));
  return [...plan.steps];
}

/** A learner who does what a guide says. */
export class Learner {
  view!: SimulationView;
  readonly session: Session;

  constructor(session: Session) {
    this.session = session;
  }

  /** Goes to a moment of a guide's run, and does whatever leads there. */
  async reach(point: RunPoint): Promise<void> {
    this.view = await this.session.snapshot();
    if (!hasParameters(this.view, point))
      await this.session.configure(
        Object.fromEntries(this.view.parameters.map(({ name }, place) => [name, point.parameters[place]!])),
      );
    await this.session.leadTo(point);
    this.view = await this.session.seek({ step: point.step, until: point.time });
  }

  /** Checks that all of this is visible now: `a1 promises ballot 1; p1: idle; Lag: 3; violated: agreement`. */
  assertSees(sights: string): void {
    const { now, nodes, elements, properties } = this.view;
    const seen = [
      ...now.map(({ title }) => title),
      ...nodes.map(({ name, summary }) => `${name}: ${summary}`),
      ...elements.series.map((series) => `${series.name}: ${latestOf(series)}`),
      ...properties.flatMap(({ id, violation }) => (violation ? [`violated: ${id}`] : [])),
    ];
    for (const sight of sights.split('; '))
      assert.ok(seen.includes(sight), `It isn't so that “${sight}”, but:\n${seen.join('\n')}`);
  }

  /**
   * Checks that the panel shows every number in a text at this moment, or has it as a parameter.
   * @param others numbers that it doesn't show: counts, durations, and what the learner is asked to type
   */
  assertShowsNumbersOf(text: string, others: string): void {
    const { now, nodes, messages, elements, properties, parameters, cursor } = this.view;
    const shown = numbersIn([
      ...stringsIn([now, nodes, messages, elements, properties.map(({ violation }) => violation)]),
      ...nodes.flatMap(({ log }) => log.map(({ index }) => `${index}`)),
      ...elements.series.flatMap((series) => [latestOf(series), formatValue(series.limit ?? 0, series.unit)]),
      ...elements.rates.map(({ perSecond }) => formatValue(perSecond, 'per second')),
      ...parameters.map(({ unit, value }) => (unit === 'duration' ? formatSpan(value) : `${value}`)),
      formatMoment(cursor.time),
      formatSpan(cursor.time),
    ]);
    const told = numbersIn([text.replaceAll(/["“][^"”]*["”]/g, '')]);
    assert.deepEqual(
      [...told].filter((number) => !shown.has(number)),
      [...numbersIn([others])],
      text,
    );
  }

  /** Does one thing after the other: `tell c1 set x 1; crash s1; go 1.5`. */
  async follow(deeds: string): Promise<void> {
    this.view = await this.session.snapshot();
    for (const deed of deeds.split('; ')) await this.do(deed);
  }

  private async do(deed: string): Promise<void> {
    const [verb, ...names] = deed.split(' ');
    const ids = names.flatMap((name) => this.view.nodes.find((node) => node.name === name)?.id ?? []);
    const [node = NaN, to = NaN] = ids;
    const others = this.view.nodes.flatMap(({ id }) => (ids.includes(id) ? [] : [id]));
    switch (verb) {
      case 'tell':
        return this.act({ kind: 'command', node, command: names.slice(1).join(' ') });
      case 'crash':
      case 'restart':
      case 'pause':
      case 'resume':
      case 'corrupt-disk':
      case 'lose-disk':
        return this.act({ kind: verb, node });
      case 'stall':
        return this.act({ kind: 'slow', node, perInput: 60_000_000 });
      case 'advance':
        return this.act({ kind: 'clock', node, offset: 1_000_000, drift: 0 });
      case 'fire':
        return this.act({ kind: 'fire', node, timer: names[1] ?? '' });
      case 'cut':
      case 'mend':
        return this.act({ kind: verb, from: node, to });
      case 'part':
        return this.act({ kind: 'partition', groups: [ids, others] });
      case 'heal':
        return this.act({ kind: 'heal' });
      case 'step':
        this.view = await this.session.seek({ step: this.view.cursor.step + 1 });
        return;
      case 'go':
        this.view = await this.session.seek({ time: Math.round(Number(names[0]) * 1_000_000) });
        return;
      case 'set':
        this.view = await this.session.configure({ [names[0]!]: Number(names[1]) });
        return;
      default:
        assert.fail(`Nobody knows how to ${deed}.`);
    }
  }

  private async act(action: Action): Promise<void> {
    this.view = await this.session.act(action);
  }

  /** How many events of a kind had such a title. */
  async count(kind: string, title = /^/): Promise<number> {
    return (await this.events()).filter((event) => event.kind === kind && title.test(event.title)).length;
  }

  async lastTime(): Promise<number | undefined> {
    return (await this.events()).at(-1)?.time;
  }

  private events(): Promise<readonly EventView[]> {
    return this.session.events(0, this.view.head.eventCount);
  }
}

/** Without those that are part of a name, as in `c1`. */
function numbersIn(texts: readonly string[]): Set<number> {
  const found = texts.flatMap((text) => [...text.matchAll(/(?<![\w.,])\d[\d,]*(?:\.\d+)?(?!\w)/g)]);
  return new Set(found.map(([number]) => Number(number.replaceAll(',', ''))));
}

function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}
