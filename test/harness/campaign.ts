/**
 * Long campaigns (test/full) record here what they did, and `npm run test:full` turns that into a report. The report
 * names the `campaignSeed` from which all seeds are drawn, so every campaign can be repeated exactly.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

export interface CampaignRecord {
  /** Describes what was tried. */
  readonly campaign: string;
  /** The number of runs, histories or inputs; see `unit`. */
  readonly count: number;
  readonly unit: string;
  /** The first seed, and the last one if seeds are consecutive. */
  readonly seeds: readonly [first: number, last: number];
  /** How many of the runs, histories or inputs violated a property. */
  readonly failures: number;
  /** Anything else that a reader should know, such as how many planted bugs were caught. */
  readonly remarks?: string;
}

/** The seed of the whole run. `DSM_CAMPAIGN_SEED` repeats an earlier one. */
export const campaignSeed = Number(process.env['DSM_CAMPAIGN_SEED'] ?? 1);

/** How one method found a planted bug. */
export interface MutantHunt {
  /** How many seeds, choices or worlds each successful campaign took, ascending. */
  readonly efforts: readonly number[];
  readonly campaigns: number;
  /** The limit for each campaign. */
  readonly patience: number;
  /** The steps of each campaign's shortened result, ascending; empty for runs with random faults. */
  readonly lengths: readonly number[];
}

export interface MutantRecord {
  readonly protocol: string;
  /** Describes the bug. */
  readonly mutant: string;
  /** The properties that were violated. */
  readonly breaks: readonly string[];
  readonly seeds: MutantHunt;
  /** The result of random walks, or undefined if a search can't detect the bug. */
  readonly walk?: MutantHunt | undefined;
  readonly breadthFirst?: MutantHunt | undefined;
}

/** Adds a record to the report. Outside `npm run test:full`, prints it. */
export function recordCampaign(record: CampaignRecord): void {
  append('DSM_CAMPAIGN_RECORDS', record);
}

/** Adds a planted bug to the document about all of them. Outside `npm run test:full`, prints it. */
export function recordMutant(record: MutantRecord): void {
  append('DSM_MUTANT_RECORDS', record);
}

export function readCampaigns(file: string): readonly CampaignRecord[] {
  return readRecords(file) as readonly CampaignRecord[];
}

export function readMutants(file: string): readonly MutantRecord[] {
  return readRecords(file) as readonly MutantRecord[];
}

function append(variable: string, record: CampaignRecord | MutantRecord): void {
  const file = process.env[variable];
  if (file === undefined) console.log(record);
  else appendFileSync(file, `${JSON.stringify(record)}\n`);
}

/** Reads the records in a file. Returns an empty list if no campaign has written any. */
function readRecords(file: string): readonly unknown[] {
  if (!existsSync(file)) return [];
  return readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as unknown);
}
