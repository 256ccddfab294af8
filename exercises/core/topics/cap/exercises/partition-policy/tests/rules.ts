/** What each of the shop's promises demands of a single decision. The network can split at any moment, so they always apply. */
import type { Operation } from './shop.ts';

export type Decision = { readonly operation: Operation; readonly replicas: number } & (
  | { readonly method: 'needed'; readonly result: number }
  | { readonly method: 'atDeadline'; readonly result: string }
);

export interface Objection {
  /** What goes wrong for a customer. */
  readonly consequence: string;
  readonly hint: string;
}

export type Rule = (decision: Decision) => Objection | undefined;

const majorityOf = (replicas: number): number => Math.floor(replicas / 2) + 1;

export const pricesAreConsistent: Rule = ({ method, operation, replicas, result }) => {
  if (operation !== 'set-price' && operation !== 'charge') return undefined;
  const harm = operation === 'charge' ? 'charge a stale price' : 'confirm a price that the other side never sees';
  if (method === 'atDeadline') {
    if (result === 'refuse') return undefined;
    return {
      consequence: `So a replica that is cut off from the majority can ${harm}.`,
      hint: `Which operations would rather fail than be wrong? Check what atDeadline() decides for ${operation}.`,
    };
  }
  if (result >= majorityOf(replicas)) return undefined;
  return {
    consequence: `That isn't a majority, so one side of a partition can ${harm}.`,
    hint:
      result * 2 === replicas
        ? `Exactly half isn't enough, because both halves could go ahead. Check the quorum for ${operation} with an even number of replicas.`
        : `Check the quorum for ${operation}. It has to be more than half of all replicas, and the number includes this replica.`,
  };
};

export const majorityIsEnough: Rule = ({ method, operation, replicas, result }) => {
  const majority = majorityOf(replicas);
  if (method !== 'needed' || result <= majority) return undefined;
  return {
    consequence: `A side with ${majority} replicas is a majority, but its customers would wait until the deadline.`,
    hint: `The quorum for ${operation} is too large. What is the smallest whole number that is more than half of ${replicas}?`,
  };
};

export const pageIsFreshAndAvailable: Rule = ({ method, operation, replicas, result }) => {
  if (operation !== 'show-price') return undefined;
  if (method === 'atDeadline') {
    if (result === 'answer') return undefined;
    return {
      consequence: 'So the product page fails in a partition, where it should show the price that it knows.',
      hint: 'A stale price on the page does no harm. At the deadline, show-price differs from the other price operations.',
    };
  }
  const majority = majorityOf(replicas);
  if (result + majority > replicas) return undefined;
  return {
    consequence: `The latest price may be on ${majority} other replicas only, so the page can show a stale one while the network is fine.`,
    hint: 'The quorum for show-price has to overlap with every majority. Leave it to atDeadline() to keep the page available.',
  };
};

export const cartsNeverWait: Rule = ({ method, operation, result }) => {
  if (method !== 'needed' || result === 1) return undefined;
  return {
    consequence: 'So the customer waits for another region, but a cart has to answer at once.',
    hint: `Which number lets a replica answer ${operation} alone?`,
  };
};
