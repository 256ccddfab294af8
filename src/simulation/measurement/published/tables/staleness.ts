/** The staleness of reads in stores with small quorums. */
import type { PublishedClaim } from '../claim.ts';
import {
  EXPONENTIAL_QUORUM,
  freshAfter,
  PRODUCTION_QUORUMS,
  quorumId,
  REGIONAL_QUORUMS,
  type PublishedQuorum,
} from '../measurements/staleness.ts';
import type { PublishedRow, PublishedTable } from '../table.ts';

const SOURCE = 'Bailis et al., Probabilistically Bounded Staleness for Practical Partial Quorums';

/** The 99.9th percentiles of reads and writes, in milliseconds, in the order of the settings. */
const SLOWEST: readonly (readonly [read: number, write: number])[] = [
  [0.66, 0.66],
  [1.63, 0.65],
  [0.65, 4.09],
  [0.66, 10.99],
  [1.63, 10.9],
  [0.65, 112.65],
];

/** The 99.9th percentiles of reads and writes across three regions, in milliseconds. */
const SLOWEST_BETWEEN_REGIONS: typeof SLOWEST = [
  [3.4, 55.12],
  [151.3, 56.36],
  [3.44, 241.55],
];

/** The share of reads that are fresh right at the commit, with R = W = 1. */
const AT_ONCE = { exponential: 0.41, 'LNKD-SSD': 0.973, 'LNKD-DISK': 0.436, WAN: 0.33 } as const;

function row(
  quorum: PublishedQuorum,
  quantity: string,
  what: string,
  claim: PublishedClaim,
  unit: PublishedRow['unit'] = 'probability',
): PublishedRow {
  const reproduction = quorumId(quorum);
  return { id: `${reproduction}, ${quantity}`, what, unit, claim, reproduction, quantity };
}

/**
 * The published time is the point at which a noisy curve first reaches 99.9%, so the true share is only close to that.
 */
function freshRow(quorum: PublishedQuorum): PublishedRow {
  const claim: PublishedClaim =
    quorum.after === 0
      ? { kind: 'above', bound: 0.9984, stated: false }
      : { kind: 'range', minimum: 0.9984, maximum: 0.9992, stated: false };
  return row(
    quorum,
    freshAfter(quorum.after),
    `Reads that are fresh ${quorum.after === 0 ? 'at once' : `after ${quorum.after} ms`}`,
    claim,
  );
}

/** @param slowest the 99.9th percentiles of reads and writes */
function rowsOf(
  quorum: PublishedQuorum,
  [read, write]: (typeof SLOWEST)[number],
  within: { readonly tolerance: number; readonly stated: boolean },
): readonly PublishedRow[] {
  const time = (value: number): PublishedClaim => ({ kind: 'relative', value, ...within });
  const rows = [
    ...(quorum.writeQuorum === 1 && quorum.readQuorum === 1
      ? [
          row(quorum, freshAfter(0), 'Reads that are fresh at once', {
            kind: 'relative',
            value: AT_ONCE[quorum.latencies],
            tolerance: quorum.latencies === 'WAN' ? 0.03 : 0.01,
            stated: false,
          }),
        ]
      : []),
    freshRow(quorum),
    row(quorum, 'read, p99.9', 'Read, 99.9th percentile', time(read), 'ms'),
    row(quorum, 'write, p99.9', 'Write, 99.9th percentile', time(write), 'ms'),
  ];
  return rows.map((each) => ({
    ...each,
    what: `${quorum.latencies}, R = ${quorum.readQuorum}, W = ${quorum.writeQuorum}: ${each.what.slice(0, 1).toLowerCase()}${each.what.slice(1)}`,
  }));
}

export const stalenessTables: readonly PublishedTable[] = [
  {
    section: '2.1',
    model: 'replicated-store',
    title: 'Fresh reads, with exponential latencies',
    source: SOURCE,
    place: 'section 5.3',
    year: 2012,
    setting: 'N = 3, R = W = 1. A write is on its way to a replica for 10 ms on average, every other message for 1 ms.',
    remark:
      'A read at the moment of the commit is more likely stale than fresh, and after a few latencies hardly any read is.',
    rows: [
      row(EXPONENTIAL_QUORUM, freshAfter(0), 'Reads that are fresh at once', {
        kind: 'relative',
        value: AT_ONCE.exponential,
        tolerance: 0.03,
        stated: false,
      }),
      freshRow(EXPONENTIAL_QUORUM),
    ],
  },
  {
    section: '2.2',
    model: 'replicated-store',
    title: 'Fresh reads, with latencies from production',
    source: SOURCE,
    place: 'Table 4',
    year: 2012,
    setting:
      'N = 3, with latencies as measured at LinkedIn, on solid-state drives (LNKD-SSD) and on disks (LNKD-DISK).',
    remark: 'The paper gives the time after which 99.9% of the reads are fresh. We look at how many are at that time.',
    rows: PRODUCTION_QUORUMS.flatMap((quorum, index) =>
      rowsOf(quorum, SLOWEST[index]!, { tolerance: 0.02, stated: true }),
    ),
  },
  {
    section: '2.3',
    model: 'replicated-store',
    title: 'Fresh reads between three regions',
    source: SOURCE,
    place: 'Table 4',
    year: 2012,
    setting:
      'N = 3, with the latencies of LNKD-DISK. Each replica is in a region of its own, and a message to another region takes 75 ms more.',
    remark:
      'With R = W = 1, reads and writes stay in their region, and two of three reads at the commit are stale. The slowest writes are so rare that the figures of the paper vary by 2%, and so do ours.',
    rows: REGIONAL_QUORUMS.flatMap((quorum, index) =>
      rowsOf(quorum, SLOWEST_BETWEEN_REGIONS[index]!, { tolerance: 0.05, stated: false }),
    ),
  },
];
