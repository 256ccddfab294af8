/** A race's operations as paths, each from where it starts through the service that runs it to the tables. */
import type { FlowTask } from '../../../shared/contract/flow.ts';
import { greatest } from '../../../shared/util/greatest.ts';
import { listed } from '../../../shared/util/text.ts';
import { affirms } from '../../drawing/model/mentions.ts';
import { holdsData, type Component, type DesignModel } from '../../drawing/model/model.ts';
import { linesOf } from '../../flow/language/compile.ts';
import { sectionsOf } from '../../flow/language/sections.ts';
import { PathFinder } from '../paths/paths.ts';
import type { Operation, RaceChallenge, Target } from './challenge.ts';

/** The id of the question about the box that keeps a race's tables. */
export const TABLES = 'tables';

/** "Payment service" is named for "pay", and "Expiry job" for "expire". */
const STEM_LENGTH = 5;
/** What makes a service the likelier one to run an operation. */
const MERITS = { callsOut: 16, named: 8, getsRequests: 4, hasArrow: 32 };

/** A race with what its question asks. */
export type Race = Pick<RaceChallenge, 'words' | 'sameAs'> & { readonly task: Pick<FlowTask, 'given' | 'calls'> };

/** The id under which the walk-through asks about one of a race's operations, or about its tables. */
export function askedAs({ sameAs = {} }: Race, name: string): string {
  return sameAs[name] ?? name;
}

/** As the race's statements call them. A consumer is left out, since it runs behind its queue. */
export function namesOfOperations({ task: { given = '' } }: Race): readonly string[] {
  const names = sectionsOf(linesOf(given)).operations.flatMap(({ text }) => /^\w+/.exec(text)?.[0].toLowerCase() ?? []);
  return names.filter((name) => name !== 'consumer');
}

export function operationsOf(race: Race): readonly Operation[] {
  return namesOfOperations(race).map((name) => ({
    name: askedAs(race, name),
    does: 'writes',
    words: [...(race.words?.[name] ?? []), stemOf(name)],
    reaches: [askedAs(race, TABLES)],
  }));
}

export function tablesOf({ task: { given = '' }, words = {} }: Race): Target {
  const unplaced = sectionsOf(linesOf(given)).declarations.filter(({ text }) => !/\) in /.test(text));
  const names = unplaced.flatMap(({ text }) => /^(?:create )?table (\w+)/i.exec(text)?.[1] ?? []);
  return {
    id: TABLES,
    ask: `Which box keeps the ${names.length === 1 ? 'table' : 'tables'} ${listed(names.map((name) => `“${name}”`))}?`,
    by: ['database', 'cache'],
    words: [...(words[TABLES] ?? []), ...names.map(stemOf)],
    prefersFirstRole: true,
    takes: {},
    allows: {},
  };
}

/** @param callsOut whether the operation calls an outside service */
export function proposeForRace(
  operation: Operation,
  tables: Component,
  callsOut: boolean,
  model: DesignModel,
): readonly string[] {
  const { components, connections } = model;
  const calleesOf = (box: Component): readonly Component[] =>
    connections.flatMap(({ from, to }) => (from === box.id ? components.get(to)! : []));
  const finder = new PathFinder(model, { ...operation, share: 1 }, []);
  /** Work that is fetched from a store begins at the box that fetches it. */
  const wayTo = ({ id }: Component): readonly string[] => {
    const chain = finder.chainTo(id);
    return chain.length === 0 || chain.some((each) => isStore(components.get(each)!)) ? [id] : chain;
  };
  const meritOf = (box: Component): number => {
    const callees = calleesOf(box);
    const isCaller = [...callees, ...callees.flatMap(calleesOf)].some(({ role }) => role === 'outside service');
    return (
      MERITS.hasArrow * Number(callees.includes(tables)) +
      MERITS.callsOut * Number(callsOut && isCaller) +
      MERITS.named * Number(affirms(box.words, operation.words)) +
      MERITS.getsRequests * Number(wayTo(box).length > 1) +
      callees.length / (callees.length + 1)
    );
  };
  const service = greatest(
    [...components.values()].filter(({ role }) => role === 'server'),
    meritOf,
  );
  return service ? [...wayTo(service), tables.id] : finder.chainTo(tables.id);
}

/** The ids of the services on a path. The last one before the tables comes first, and then those before it. */
export function servicesOn(path: readonly Component[], tables: Component): readonly string[] {
  const end = Math.max(0, path.lastIndexOf(tables));
  const ranked = [...path.slice(0, end).toReversed(), ...path.slice(end).toReversed()];
  return ranked.filter(({ role }) => role === 'server').map(({ id }) => id);
}

function isStore({ role }: Component): boolean {
  return holdsData(role) && role !== 'queue';
}

function stemOf(name: string): string {
  return `${name.replaceAll('_', ' ').slice(0, STEM_LENGTH).trim()}*`;
}
