/** Shows how far the latest transactions have come in each log. */
import type { Cell, InsetView } from '../../../shared/contract/insets.ts';
import { isInDoubt, ledgerOf, readable, type LogRecord } from '../../../engine/protocols/atomic-commitment/ledger.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { cell, rowOf, strips } from '../kit/insets.ts';

const SHOWN_TRANSACTIONS = 2;

const RECORDS: Readonly<Record<string, Cell>> = {
  prepare: cell('voted yes', 'active'),
  precommit: cell('precommit', 'active'),
  commit: cell('✓ commit', 'good'),
  abort: cell('✗ abort', 'bad'),
};

interface Party {
  readonly node: Node<unknown>;
  /** Null if they are unknown. */
  readonly records: readonly LogRecord[] | null;
}

export function partyOf(node: Node<unknown>): Party {
  return { node, records: [...readable(node.disk.log)] };
}

export function insetsOfCommit({ simulator: { nodes } }: PicturedMoment<unknown>): InsetView[] {
  return progressOf(nodes.map(partyOf));
}

export function progressOf(parties: readonly Party[]): InsetView[] {
  const inset = (title: string, transaction?: string): InsetView =>
    strips(
      title,
      parties.map(({ node, records }) =>
        rowOf(node, records ? cellsOf(records.filter((each) => each.transaction === transaction)) : []),
      ),
    );
  const latest = latestIn(parties);
  return latest.length === 0
    ? [inset('Votes and decisions')]
    : latest.map((each) => inset(`Votes and decisions on ${each}`, each));
}

/** The latest transactions. Logs have no common order, so these are the ones nearest to the end of a log. */
export function latestIn(parties: readonly Party[]): readonly string[] {
  const aged = parties.flatMap(({ records }) =>
    (records ?? []).toReversed().map(({ transaction }, age) => ({ transaction, age })),
  );
  const newestFirst = new Set(aged.sort((one, other) => one.age - other.age).map(({ transaction }) => transaction));
  return [...newestFirst].slice(0, SHOWN_TRANSACTIONS).sort();
}

function cellsOf(records: readonly LogRecord[]): Cell[] {
  const kinds = new Set(records.map(({ record }) => record));
  const cells = [...kinds].flatMap((kind) => RECORDS[kind] ?? []);
  if ([...ledgerOf(records).values()].some(isInDoubt)) return [...cells, cell('? in doubt', 'warning')];
  return cells.length > 0 ? cells : [cell('none', 'open')];
}
