/** The cost of compaction in a log-structured merge tree. */
import { lsmId, RATIOS, SPACE } from '../measurements/storage-engines.ts';
import type { PublishedRow, PublishedTable } from '../table.ts';

function writesPerLevel(compaction: 'leveled' | 'tiered', ratio: number, value: number): PublishedRow {
  const id = lsmId({ compaction, ratio });
  return {
    id,
    what: `${compaction === 'leveled' ? 'Leveled' : 'Tiered'}, size ratio ${ratio}`,
    unit: 'number',
    claim: { kind: 'absolute', value, tolerance: 0, stated: true },
    reproduction: id,
    quantity: 'writes per level',
  };
}

export const storageTables: readonly PublishedTable[] = [
  {
    section: '13.1',
    model: 'storage-engines',
    title: 'How often a row is written per level',
    source: 'Callaghan, Minimizing write amplification in an LSM, and LSM math: fixing mistakes in my last post',
    place: 'Small Datum, posts of October 2018 and January 2019',
    year: 2019,
    setting:
      'An LSM tree whose levels grow by the size ratio. Each merge takes whole levels, and no row is written twice by clients. Counted are the levels that have a limit.',
    remark:
      'With a size ratio of T, leveled compaction writes a row (T + 1) / 2 times per level. The post also gets T / 2, if merges are counted differently, and quotes (T − 1) / 2 from equation 12 of the Dostoevsky paper (Dayan and Idreos 2018). With tiered compaction it is one write per level, whatever the ratio.',
    rows: RATIOS.flatMap((ratio) => [
      writesPerLevel('leveled', ratio, (ratio + 1) / 2),
      writesPerLevel('tiered', ratio, 1),
    ]),
  },
  {
    section: '13.2',
    model: 'storage-engines',
    title: 'Space amplification of leveled compaction',
    source: 'RocksDB blog, Dynamic Level Size for Level-Based Compaction',
    place: 'the estimate for levels of 1, 10, 100 and 1,000 GB',
    year: 2015,
    setting:
      'Each level is ten times larger than the one before, and the last one has all rows. They are updated at random. Measured is the most that was ever on disk.',
    remark: '',
    rows: [
      {
        id: SPACE,
        what: 'Size on disk, compared with the rows that there are',
        unit: 'number',
        claim: { kind: 'relative', value: 1.111, tolerance: 0.02, stated: false },
        reproduction: SPACE,
        quantity: 'most copies',
      },
    ],
  },
];
