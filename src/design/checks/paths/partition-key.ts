/** Whether the partition key of the busiest table makes a hot partition. In the run, its values become the keys. */
import type { PartitionKey } from '../../../shared/contract/conditions.ts';
import type { DesignQuestion, WalkedOperation } from '../../../shared/contract/judgment.ts';
import { atEndOfRange } from '../../run/ranges.ts';
import { computeCapacity, type Limit } from '../../report/capacity/capacity.ts';
import { withChanges } from '../../drawing/model/changes.ts';
import type { Component, RunnableModel } from '../../drawing/model/model.ts';
import { settingsUsedBy } from '../../drawing/reading/statements.ts';
import type { RawFinding } from './findings.ts';
import { getsEveryRequest, type Scale } from './scale.ts';
import type { Walkthrough } from './walkthrough.ts';

const QUESTION_ID = 'partition key';

/** The candidate is only asked about the key if some of the usual choices overload a partition, and others don't. */
export function withPartitionKey(scale: Scale, walkthrough: Walkthrough): Scale {
  const { conditions, assignments, operations, answers } = walkthrough;
  const { partitioning } = conditions;
  const assignment = assignments.find(({ responsibility }) => responsibility.id === partitioning?.responsibility);
  const store = assignment?.isCertain ? assignment.component : undefined;
  if (!partitioning || store?.role !== 'database' || !getsEveryRequest(store, walkthrough)) return scale;
  const isOverloadedAnyway = scale.findings.some(({ kind, subject }) => kind === 'overload' && subject === store.id);
  if (isOverloadedAnyway) return scale;

  const passing = operations.filter(({ path }) => path.includes(store.id));
  const share = rateOf(passing.filter(({ name }) => partitioning.operations.includes(name))) / rateOf(passing);
  const hot = partitioning.keys.flatMap((key) => hotPartition(scale.model, store, key, share || 0) ?? []);
  if (hot.length === 0 || hot.length === partitioning.keys.length) return scale;

  const options = [
    ...partitioning.keys.map(({ name }) => ({ id: name, label: `By ${name}` })),
    { id: 'other', label: 'By something else, whose values each get little traffic' },
  ];
  const option = options.find(({ id }) => id === answers[QUESTION_ID])?.id;
  const question: DesignQuestion = {
    id: QUESTION_ID,
    text: `How is ${store.name} partitioned?`,
    operations: partitioning.operations.slice(0, 1),
    options,
    ...(option !== undefined && { answer: { option, source: 'candidate' } }),
  };
  const questions = [...scale.questions, question];
  const chosen = hot.find(({ key }) => key.name === option);
  if (!chosen) return { ...scale, questions };
  const evidence = { component: store, key: chosen.key, limit: chosen.limit };
  const finding: RawFinding = { kind: 'partition', subject: 'key', restsOn: 'reading', evidence, shownBy: 'load' };
  return { ...scale, questions, findings: [...scale.findings, finding], model: chosen.model };
}

function rateOf(operations: readonly WalkedOperation[]): number {
  return operations.reduce((sum, { rate }) => sum + rate, 0);
}

interface HotPartition {
  readonly key: PartitionKey;
  readonly limit: Limit;
  /** The design with that key. */
  readonly model: RunnableModel;
}

/**
 * Checks a key for a hot partition. Returns undefined if the partition holds at the favorable end of our assumptions.
 * @param share the share of the store's requests that touch the table
 */
function hotPartition(
  sized: RunnableModel,
  store: Component,
  key: PartitionKey,
  share: number,
): HotPartition | undefined {
  const hottest = Number((key.hottest * share).toPrecision(2));
  const users = sized.design.boxes.filter(({ kind }) => kind === 'users');
  // The requests share a partition, and not a row.
  const locksRows = store.kind && settingsUsedBy(store.kind).includes('lockTime');
  const model = withChanges(sized, 'confirmed', [
    ...(locksRows ? [{ id: store.id, setting: 'lockTime', value: 0 } as const] : []),
    ...users.map(({ id }) => ({ id, setting: 'hotKey', value: hottest }) as const),
  ]);
  const { limits = [] } =
    computeCapacity(atEndOfRange(model.design, 'favorable')).find(({ id }) => id === store.id) ?? {};
  const limit = limits.find(({ resource, utilization }) => resource === 'hot key' && utilization > 1);
  return limit && { key, limit, model };
}
