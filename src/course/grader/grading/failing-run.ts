/**
 * Finds the simulation in which a case fails, shrinks it and records it. Each attempt runs the case again up to that
 * simulation, because its checks may have state.
 */
import type { Evidence } from '../../../engine/check/monitor.ts';
import { shrink } from '../../../engine/check/shrink.ts';
import { removable } from '../../../engine/check/shrinking/repairs.ts';
import { RecordedProcess, type Effect, type RunRecord, type Turn } from '../../../engine/sim/recorded-process.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { Schedule } from '../../../engine/sim/schedule.ts';
import { MILLISECOND, type Micros } from '../../../engine/sim/time.ts';
import type { Realm } from '../realm/realm.ts';
import { decode } from '../realm/wire.ts';
import type { NotedMoment } from './api.ts';
import { Chronicle } from './chronicle.ts';
import { CodePlaces, type Sources } from './code-places.ts';
import { reasonOf, SeededFailure, TIMES } from './failures.ts';
import type { ToldMoment } from './moments.ts';
import { plainOf } from './plain.ts';
import { simulate, Simulation, type Simulated } from './simulation.ts';
import type { RunMode } from './tester.ts';
import { nodeNames } from './words.ts';

/** The most attempts at shrinking a run, and roughly how many steps they may take together. */
const MAX_TRIES = 200;
const MAX_TRIED_STEPS = 200_000;
/** The most steps to record, in all and after the failure. */
const MAX_STEPS = 50_000;
const MAX_STEPS_AFTER = 5_000;

/** The node of an event such as a partition. */
const NETWORK = -1;

/** The failure as the learner sees it, and the moments that the test has noted. */
interface Telling {
  readonly message: string;
  /** Texts that may name nodes, the most specific one first. */
  readonly about: readonly string[];
  readonly moments: readonly ToldMoment[];
}

/** Runs the case. @returns what it throws; undefined if it passes */
type RunCase = (way: RunMode) => unknown;

export class FailingRun {
  private readonly runCase: RunCase;
  private readonly seed: number | undefined;
  private readonly tell: (failure: unknown) => Telling;
  private readonly sources: Sources;
  private readonly failure: unknown;
  /** How many simulations the case runs until it fails. The last one matters. */
  readonly simulations: number;
  /** Whether a search found the run. Searches shorten their runs themselves. */
  private readonly isShortest: boolean;

  /** @param seed the failure's seed, if it has one @param tell describes the failure of the latest run */
  constructor(runCase: RunCase, seed: number | undefined, tell: (failure: unknown) => Telling, sources: Sources) {
    this.runCase = runCase;
    this.seed = seed;
    this.tell = tell;
    this.sources = sources;
    let simulations = 0;
    let isShortest = false;
    this.failure = runCase({
      seed,
      simulate(...simulation) {
        simulations++;
        isShortest = simulation[2].found !== undefined;
        simulate(...simulation);
      },
    });
    this.simulations = simulations;
    this.isShortest = isShortest;
  }

  /** Whether the case fails in a simulation or after one. */
  get isThere(): boolean {
    return this.failure !== undefined && this.simulations > 0;
  }

  /** @param schedule replaces the faults */
  record(schedule?: Schedule): RunRecord {
    let recorded: ((telling: Telling | undefined) => RunRecord) | undefined;
    const failure = this.runLast((realm, seed, options, called) => {
      const codePlaces = new CodePlaces(this.sources);
      const recorder = new Recorder(realm, seed, options, called, schedule, codePlaces);
      recorded = (telling) => recorder.result(telling);
      realm.watchCall = (name, begin) => codePlaces.call(name, begin);
      try {
        recorder.run();
      } finally {
        realm.watchCall = undefined;
      }
    });
    if (!recorded) throw new Error('The test behaved differently when it was run again.');
    return recorded(failure === undefined ? undefined : this.tell(failure));
  }

  /**
   * The schedule without the faults that the failure doesn't need. A repair is only removed together with its fault, so
   * no damage lasts longer than before.
   */
  smallest(original: RunRecord): Schedule {
    if (this.isShortest) return original.schedule;
    // The learner has already read the message, so the smaller run has to fail with the same nodes and values.
    const wanted = reasonOf(this.failure, TIMES);
    const faults = removable(original.schedule);
    const fails = (kept: Schedule): boolean => {
      const failure = this.runLast((realm, seed, options, called) =>
        simulate(realm, seed, options, called, { schedule: faults.with(kept) }),
      );
      return failure !== undefined && reasonOf(failure, TIMES) === wanted;
    };
    const tries = Math.min(MAX_TRIES, Math.ceil(MAX_TRIED_STEPS / (original.steps * this.simulations)));
    return faults.with(shrink(faults.items, fails, tries).items);
  }

  /** Runs the case with a variation of the failing simulation, and stops after it. */
  private runLast(last: RunMode['simulate']): unknown {
    let begun = 0;
    const failure = this.runCase({
      seed: this.seed,
      simulate: (...simulation) => {
        begun++;
        if (begun < this.simulations) simulate(...simulation);
        else if (begun === this.simulations) last(...simulation);
        else throw new Over();
      },
    });
    const cause = failure instanceof SeededFailure ? failure.cause : failure;
    return cause instanceof Over ? undefined : failure;
  }
}

class Over extends Error {}

class Recorder<Message> {
  private readonly lives: Turn[][][];
  private readonly simulation: Simulation<Message>;
  private readonly seed: number;
  private readonly names: readonly string[];
  private readonly clients: readonly number[];
  private until: number;
  private failure: { readonly step: number; readonly error: unknown } | undefined;
  /** The steps in which something happened at a node, by node and time. */
  private readonly steps = new Map<string, number>();
  /** By node: the last state that it has shown in its present life. */
  private readonly states: unknown[] = [];
  private readonly chronicle: Chronicle;
  private readonly codePlaces: CodePlaces;

  constructor(
    realm: Realm,
    seed: number,
    options: Simulated<Message>,
    called: (name: string) => void,
    schedule: Schedule | undefined,
    codePlaces: CodePlaces,
  ) {
    this.codePlaces = codePlaces;
    this.seed = seed;
    this.names = nodeNames(options);
    this.clients = [...this.names.keys()].slice(options.nodes - (options.clients?.count ?? 0));
    this.chronicle = new Chronicle(this.names);
    this.until = micros(options.until);
    // Both the state of a node and a learner's messages are wire text.
    const shown = (text: unknown): unknown => plainOf(decode(String(text)));
    const describe = {
      message: typeof options.process === 'string' ? shown : plainOf,
      did: (kind: Effect[0]) => this.codePlaces.did(kind, () => realm.callSites()),
    };
    this.lives = Array.from({ length: options.nodes }, () => []);
    this.simulation = new Simulation(realm, seed, options, called, {
      schedule,
      watch: (context, life, create) => {
        const turns: Turn[] = [];
        this.lives[context.node]![life - 1] = turns;
        this.states[context.node] = undefined;
        const keep = (text: unknown): unknown => (this.states[context.node] = shown(text));
        return new RecordedProcess(context, create, turns, { ...describe, shown: keep });
      },
    });
  }

  /** Continues for a while after a failure, to show its consequences. @throws the failure */
  run(): void {
    const { simulation } = this;
    try {
      while (simulation.advance()) {
        this.remember();
        this.judge(() => simulation.check());
        this.codePlaces.beginStep();
        const last = Math.min(MAX_STEPS, (this.failure?.step ?? Infinity) + MAX_STEPS_AFTER);
        if (simulation.simulator.step < last) continue;
        this.until = simulation.simulator.now;
        break;
      }
      this.judge(() => simulation.checkEnd());
    } catch (error) {
      this.remember();
      this.until = simulation.simulator.now;
      this.judge(() => {
        throw error;
      });
    } finally {
      simulation.end();
    }
    if (this.failure) throw this.failure.error;
  }

  /** @param telling describes the failure; undefined if the case passes */
  result(telling: Telling | undefined): RunRecord {
    const {
      simulation: { simulator, schedule, network },
      seed,
      names,
      lives,
      until,
    } = this;
    return {
      names,
      ...(this.clients.length > 0 && { clients: this.clients }),
      seed,
      schedule,
      network,
      nodes: lives,
      steps: simulator.step,
      until,
      failure: telling ? this.failureOf(telling) : null,
    };
  }

  /**
   * A test may find a failure only after the run. The failure then dates from the last moment that shows it. If the test
   * has noted no moments, they are found through the nodes that the failure mentions.
   */
  private failureOf({ message, about, moments }: Telling): RunRecord['failure'] {
    const noted = moments.flatMap(({ node, at, text, value }) => {
      const step = this.stepOf({ node, at });
      if (step === undefined) return [];
      const place = this.codePlaces.at(step, text);
      return [{ step, node, text, ...(value !== undefined && { value }), ...(place && { place }) }];
    });
    const first = moments.find(({ isFailure }) => isFailure);
    const step =
      (first && this.stepOf(first)) ?? this.failure?.step ?? noted.at(-1)?.step ?? this.simulation.simulator.step;
    const found = (): readonly Evidence[] =>
      this.chronicle.evidence(about, step).map((event) => {
        const place = this.codePlaces.at(event.step, event.text);
        return place ? { ...event, place } : event;
      });
    const evidence = noted.length > 0 ? noted : found();
    return {
      step,
      message,
      ...(evidence.length > 0 && { evidence }),
    };
  }

  private stepOf({ node, at }: NotedMoment): number | undefined {
    return this.steps.get(keyOf(node, micros(at))) ?? this.steps.get(keyOf(NETWORK, micros(at)));
  }

  private remember(): void {
    const { simulator, events } = this.simulation;
    // A sync ends with a timer of the machine, which the learner never set.
    const event = events.ofStep.find(({ kind }) => kind === 'sync') ?? events.ofStep[0];
    this.codePlaces.endStep(simulator.step);
    if (event && event.node >= 0) this.chronicle.add(simulator.step, event, this.states[event.node]);
    for (const { node } of events.ofStep) {
      const key = keyOf(node, simulator.now);
      if (!this.steps.has(key)) this.steps.set(key, simulator.step);
    }
  }

  private judge(check: () => void): void {
    if (this.failure) return;
    try {
      check();
    } catch (error) {
      this.failure = { step: this.simulation.simulator.step, error };
    }
  }
}

function keyOf(node: NodeId, time: Micros): string {
  return `${node} ${time}`;
}

function micros(milliseconds: number): Micros {
  return Math.round(milliseconds * MILLISECOND);
}
