/**
 * What candidates write about their own work: stories, behavioral rounds and systems that they built. It is kept among
 * their written answers, which Settings Sync leaves out.
 */
import * as v from 'valibot';
import { listStoredFollowUps } from './legacy/index.ts';

/** This schema is loose, so that saving keeps what a newer version has added. */
const Work = v.looseObject({
  /** When the work was begun, which is also its id. */
  at: v.number(),
  changedAt: v.optional(v.number(), 0),
  /** The candidate's answers, by field id. */
  texts: v.optional(v.record(v.string(), v.string()), {}),
  /** What a language model last said about the work. */
  feedback: v.optional(v.string()),
});
export type Work = v.InferOutput<typeof Work>;

/** The ids of the points that the candidate has ticked. */
const marks = v.optional(v.array(v.string()), []);

export const Story = v.looseObject({ ...Work.entries, principles: v.optional(v.array(v.string()), []), marks });
export type Story = v.InferOutput<typeof Story>;

/** A copy of the question that was asked, so that a round stays readable without its pack. */
const AskedPrinciple = v.object({
  principle: v.string(),
  title: v.string(),
  evidence: v.string(),
  question: v.string(),
});
export type AskedPrinciple = v.InferOutput<typeof AskedPrinciple>;

/** What a language model has asked about one story, and what it found in the answers. */
const Heard = v.object({
  followUps: v.array(v.string()),
  findings: v.array(
    v.object({
      title: v.string(),
      outcome: v.picklist(['told', 'when-asked', 'missing', 'retracted']),
      quote: v.string(),
      note: v.string(),
    }),
  ),
});
export type Heard = v.InferOutput<typeof Heard>;

const StoredRound = v.looseObject({
  ...Work.entries,
  asked: v.optional(v.array(AskedPrinciple), []),
  /** How many questions and follow-ups are answered. */
  step: v.optional(v.number(), 0),
  /** The follow-ups that the ticks have left for each story, by the index of its question. */
  followUps: v.optional(v.record(v.string(), v.array(v.object({ field: v.string(), ask: v.string() })))),
  /** The language model that asks the follow-ups in their place. */
  model: v.optional(v.string()),
  /** What the language model has heard, by the index of the question. */
  heard: v.optional(v.record(v.string(), Heard)),
  /** The state of the round's design part. It is missing unless a design follows the behavioral questions. */
  design: v.optional(v.picklist(['ahead', 'begun', 'skipped'])),
  marks,
});
const BehavioralRound = v.pipe(
  StoredRound,
  v.transform((round) => ({ ...round, followUps: round.followUps ?? listStoredFollowUps(round) })),
);
export type BehavioralRound = v.InferOutput<typeof BehavioralRound>;

const WeakSpot = v.object({
  id: v.string(),
  /** A few words for the brief. */
  title: v.string(),
  question: v.string(),
  evidence: v.string(),
  /** The flowchart that ran, and how to repeat the run. */
  run: v.optional(v.object({ text: v.string(), replay: v.unknown() })),
});
export type WeakSpot = v.InferOutput<typeof WeakSpot>;

const Probed = v.object({
  /** The design, the load and the goals, to tell when they have changed. */
  input: v.string(),
  summary: v.string(),
  goals: v.array(v.object({ title: v.string(), isMet: v.boolean(), seen: v.string() })),
  notes: v.array(v.string()),
  spots: v.array(WeakSpot),
});
export type Probed = v.InferOutput<typeof Probed>;

export const Project = v.looseObject({ ...Work.entries, probed: v.optional(Probed) });
export type Project = v.InferOutput<typeof Project>;

/** One kind of work, and where it is kept. */
export class Shelf<Item extends Work> {
  private readonly prefix: string;
  private readonly schema: v.GenericSchema<unknown, Item>;

  constructor(name: string, schema: v.GenericSchema<unknown, Item>) {
    this.prefix = `experience/${name}/`;
    this.schema = schema;
  }

  keyOf(at: number): string {
    return `${this.prefix}${at}`;
  }

  blank(at: number): Item {
    return v.parse(this.schema, { at });
  }

  /** Parses a stored item. Returns undefined if the text is damaged. */
  read(text: string): Item | undefined {
    try {
      return v.parse(this.schema, JSON.parse(text));
    } catch {
      return undefined;
    }
  }

  /**
   * Lists this shelf's items, the oldest first.
   * @param written all written answers by key
   */
  among(written: Readonly<Record<string, string>>): Item[] {
    return Object.entries(written)
      .flatMap(([key, text]) => (key.startsWith(this.prefix) ? (this.read(text) ?? []) : []))
      .toSorted((one, other) => one.at - other.at);
  }
}

export const STORIES = new Shelf<Story>('story', Story);
export const ROUNDS = new Shelf<BehavioralRound>('round', BehavioralRound);
export const PROJECTS = new Shelf<Project>('project', Project);

export function textOf({ texts }: Pick<Work, 'texts'>, field: string): string {
  return texts[field]?.trim() ?? '';
}
