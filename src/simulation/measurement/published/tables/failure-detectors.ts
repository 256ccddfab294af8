/** Failure detectors: when SWIM first probes a crashed member, and the values of phi. */
import { power } from '../../../catalog/kit/model/numbers.ts';
import { MEMBERS, PHI, probeId } from '../measurements/failure-detectors.ts';
import type { PublishedRow, PublishedTable } from '../table.ts';

function phiRow(quantity: string, what: string, value: number, tolerance: number): PublishedRow {
  return {
    id: `${PHI}, ${quantity}`,
    what,
    unit: 'number',
    claim: { kind: 'relative', value, tolerance, stated: true },
    reproduction: PHI,
    quantity,
  };
}

export const detectionTables: readonly PublishedTable[] = [
  {
    section: '6.1',
    model: 'failure-detectors',
    title: 'Periods until a crash is first probed',
    source: 'Das, Gupta and Motivala, SWIM',
    place: 'section 3.2',
    year: 2002,
    setting: 'Each member probes one other per period, chosen at random. One member crashes.',
    remark:
      'The published figure is the formula 1 / (1 − (1 − 1/(n − 1))^(n − 1)), which comes close to e / (e − 1) = 1.582 in large clusters.',
    rows: MEMBERS.map((members) => ({
      id: `${probeId(members)}, periods`,
      what: `${members} members`,
      unit: 'number',
      claim: {
        kind: 'relative',
        value: Number((1 / (1 - power(1 - 1 / (members - 1), members - 1))).toFixed(3)),
        tolerance: 0.02,
        stated: true,
      },
      reproduction: probeId(members),
      quantity: 'periods',
    })),
  },
  {
    section: '6.2',
    model: 'failure-detectors',
    title: 'Phi after a silence',
    source: 'Akka, PhiAccrualFailureDetector',
    place: 'logistic approximation',
    year: 2020,
    setting:
      'Five heartbeats, one each second, then silence. The first interval is estimated at 500 ms, and the deviation counts as 500 ms at least.',
    remark: 'The panel’s detector uses the normal distribution itself, as in the paper below.',
    rows: [
      phiRow('after 1 s', 'φ after 1 s', 0.434, 0.01),
      phiRow('after 3 s', 'φ after 3 s', 5.533, 0.01),
      phiRow('after 5 s', 'φ after 5 s', 23.671, 0.01),
    ],
  },
  {
    section: '6.3',
    model: 'failure-detectors',
    title: 'Phi as a timeout',
    source: 'Hayashibara et al., The φ Accrual Failure Detector',
    place: 'definition of φ, for normally distributed intervals',
    year: 2004,
    setting:
      'How many standard deviations above the average interval a silence has to last until φ reaches a threshold.',
    remark: '',
    rows: [
      phiRow('deviations at 1', 'φ = 1', 1.282, 0.001),
      phiRow('deviations at 3', 'φ = 3', 3.09, 0.001),
      phiRow('deviations at 8', 'φ = 8', 5.612, 0.001),
    ],
  },
];
