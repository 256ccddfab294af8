/** The rows and claims from which the tables on Amazon's services are built. */
import type { ClaimUnit, PublishedClaim } from '../claim.ts';
import type { PublishedRow } from '../table.ts';

export function row(
  reproduction: string,
  quantity: string,
  what: string,
  unit: ClaimUnit,
  claim: PublishedClaim,
): PublishedRow {
  return { id: `${reproduction}, ${quantity}`, what, unit, claim, reproduction, quantity };
}

export const about = (value: number): PublishedClaim => ({ kind: 'relative', value, tolerance: 0.05, stated: false });

export const exactly = (value: number): PublishedClaim => ({ kind: 'absolute', value, tolerance: 0, stated: true });
