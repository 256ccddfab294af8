/** Versions and their clocks. */
import type { Grading } from 'dsim/grading';
import { cite, type Found } from '../../../../../shared-tests/patterns/evidence.ts';

export type Clock = Readonly<Record<string, number>>;

export interface Version {
  readonly value: string;
  readonly clock: Clock;
}

export function version(value: string, clock: Clock): Version {
  return { value, clock };
}

/** Checks the shape of what the learner's code has passed or returned. */
export function expectVersions(t: Grading, actual: unknown, message: string, event: Found): readonly Version[] {
  const isVersion = (each: Partial<Version> | null): boolean =>
    typeof each?.value === 'string' && typeof each.clock === 'object' && each.clock !== null;
  if (Array.isArray(actual) && actual.every(isVersion)) return actual as readonly Version[];
  return t.expect.fail(message, {
    expected: [version('milk', { ada: 1 })],
    actual,
    hint: '',
    evidence: [cite.failure(event, 'not a list of versions')],
  });
}

/** Returns the distinct versions that no other version replaces. */
export function latestOf(versions: readonly Version[]): readonly Version[] {
  const distinct = versions.filter((version, index) => versions.findIndex((other) => isSame(other, version)) === index);
  return distinct.filter(
    (version) => !distinct.some((other) => other !== version && knows(other.clock, version.clock)),
  );
}

export function knows(one: Clock, other: Clock): boolean {
  return Object.entries(other).every(([client, writes]) => (one[client] ?? 0) >= writes);
}

/** Compares values as well as clocks, so that two versions that wrongly share a clock don't pass for one. */
export function isSame(one: Version, other: Version): boolean {
  return one.value === other.value && knows(one.clock, other.clock) && knows(other.clock, one.clock);
}

export function valuesOf(versions: readonly Version[]): readonly string[] {
  return versions.map(({ value }) => value).sort();
}

/** Whether the version is among these, or one of them replaces it. */
export function covers(versions: readonly Version[], { clock }: Version): boolean {
  return versions.some((each) => knows(each.clock, clock));
}

export function show({ value, clock }: Version): string {
  const entries = Object.entries(clock).map(([client, writes]) => `${client}: ${writes}`);
  return `"${value}" at ${entries.length > 5 ? `a vector of ${entries.length} clients` : `{ ${entries.join(', ')} }`}`;
}
