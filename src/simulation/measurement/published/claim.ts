/** A source's statement about a quantity, and the check whether a measurement agrees. */
import * as v from 'valibot';

/** The kind of quantity, which determines its format. Shares and probabilities are between 0 and 1. */
export const ClaimUnit = v.picklist([
  'ms',
  'calls',
  'service times',
  'qps',
  'share',
  'probability',
  'yes or no',
  'number',
]);
export type ClaimUnit = v.InferOutput<typeof ClaimUnit>;

const stated = {
  /** Whether the source, or an earlier reproduction, gives the tolerance; otherwise it is ours. */
  stated: v.boolean(),
};

export const PublishedClaim = v.variant('kind', [
  /** The measurement may be off by at most this share of the value. */
  v.object({ kind: v.literal('relative'), value: v.number(), tolerance: v.number(), ...stated }),
  v.object({ kind: v.literal('absolute'), value: v.number(), tolerance: v.number(), ...stated }),
  /** The measurement may be that many times larger or smaller. */
  v.object({ kind: v.literal('factor'), value: v.number(), factor: v.number(), ...stated }),
  /** The same order of magnitude: the measurement is off by a factor of less than the square root of ten. */
  v.object({ kind: v.literal('magnitude'), value: v.number(), ...stated }),
  v.object({ kind: v.literal('range'), minimum: v.number(), maximum: v.number(), ...stated }),
  v.object({ kind: v.literal('above'), bound: v.number(), ...stated }),
  v.object({ kind: v.literal('below'), bound: v.number(), ...stated }),
]);
export type PublishedClaim = v.InferOutput<typeof PublishedClaim>;

export function isWithin(claim: PublishedClaim, measured: number): boolean {
  switch (claim.kind) {
    case 'relative':
      return Math.abs(measured - claim.value) <= claim.tolerance * Math.abs(claim.value);
    case 'absolute':
      return Math.abs(measured - claim.value) <= claim.tolerance;
    case 'factor':
      return measured <= claim.value * claim.factor && measured >= claim.value / claim.factor;
    case 'magnitude': {
      const factor = measured / claim.value;
      return factor * factor < 10 && factor * factor > 0.1;
    }
    case 'range':
      return measured >= claim.minimum && measured <= claim.maximum;
    case 'above':
      return measured > claim.bound;
    case 'below':
      return measured < claim.bound;
  }
}

/** The published figure as text. */
export function formatClaim(claim: PublishedClaim, unit: ClaimUnit): string {
  switch (claim.kind) {
    case 'range':
      return `${formatQuantity(claim.minimum, unit)} to ${formatQuantity(claim.maximum, unit)}`;
    case 'above':
      return `over ${formatQuantity(claim.bound, unit)}`;
    case 'below':
      return `under ${formatQuantity(claim.bound, unit)}`;
    default:
      return formatQuantity(claim.value, unit);
  }
}

/** The tolerance in words, and whether it is ours. */
export function formatTolerance(claim: PublishedClaim, unit: ClaimUnit): string {
  const demand = demandOf(claim, unit);
  return claim.stated ? demand : `${demand} (ours)`;
}

function demandOf(claim: PublishedClaim, unit: ClaimUnit): string {
  switch (claim.kind) {
    case 'relative':
      return `±${percent(claim.tolerance)}`;
    case 'absolute':
      return claim.tolerance === 0 ? 'the same' : `±${formatQuantity(claim.tolerance, unit)}`;
    case 'factor':
      return `a factor of ${claim.factor}`;
    case 'magnitude':
      return 'order of magnitude';
    default:
      return 'holds';
  }
}

/** The relative deviation from the published value; empty if that isn't a single number. */
export function formatDeviation(claim: PublishedClaim, measured: number, unit: ClaimUnit): string {
  if (!('value' in claim) || claim.value === 0 || unit === 'yes or no') return '';
  const deviation = measured / claim.value - 1;
  const size = percent(Math.abs(deviation));
  if (size === percent(0)) return size;
  return `${deviation < 0 ? '−' : '+'}${size}`;
}

export function formatQuantity(value: number, unit: ClaimUnit): string {
  switch (unit) {
    case 'share':
      return percent(value);
    case 'ms':
      return value >= 10_000 ? `${formatRounded(value / 1_000, 4)} s` : `${formatRounded(value, 3)} ms`;
    case 'probability':
    case 'number':
    case 'service times':
      return formatRounded(value, 4);
    case 'yes or no':
      return value === 1 ? 'yes' : 'no';
    default:
      return `${formatRounded(value, 3)} ${unit}`;
  }
}

/** Keeps a decimal below 10%, where a whole percentage would hide whether a result is within its tolerance. */
function percent(share: number): string {
  const hundredths = share * 100;
  return `${Number(hundredths.toFixed(Math.abs(hundredths) < 10 ? 1 : 0))}%`;
}

/** Rounds to this many digits. Large numbers stay whole. A table's figures aren't known any more precisely. */
function formatRounded(value: number, digits: number): string {
  if (Math.abs(value) >= 100) return String(Math.round(value));
  return String(Number(value.toPrecision(digits)));
}
