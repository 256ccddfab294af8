/** Before a load could test a hot key, an interview asked for the partition key, and calculated what it does. */
import type { Conditions, PartitionKey } from '../../../../shared/contract/conditions.ts';
import { affirms, splitIntoClauses } from '../../../../design/drawing/model/mentions.ts';
import type { InterviewGuide } from '../../model.ts';

/** These keys make a hot partition in any system. */
const POOR_KEYS: readonly PartitionKey[] = [
  {
    name: 'a date or time',
    words: ['date', 'time', 'day', 'hour', 'minute', 'month', 'week', 'created', 'updated', 'ts'],
    hottest: 1,
  },
  { name: 'a status, type or country', words: ['status', 'state', 'type', 'country', 'category'], hottest: 0.5 },
];

export function withPartitioning(conditions: Conditions, guide: InterviewGuide | undefined): Conditions {
  if (!guide?.partitioning) return conditions;
  const { responsibility, operations, keys } = guide.partitioning;
  const unlisted = POOR_KEYS.filter(
    (poor) => !keys.some(({ words }) => affirms(splitIntoClauses(poor.words[0]!), words)),
  );
  return { ...conditions, partitioning: { responsibility, operations, keys: [...keys, ...unlisted] } };
}
