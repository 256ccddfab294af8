/** Gives what each label says to the box or the arrow that it is about, and keeps the numbers that we can't use. */
import { KINDS, type Kind } from '../../run/kinds.ts';
import { SETTINGS, type SettingName } from '../../run/settings.ts';
import type { DrawnCall } from './call.ts';
import type { Roles } from './boxes.ts';
import type { Edge } from './flowchart.ts';
import { phrasesIn } from './label-phrases.ts';
import { oneLine } from './labels.ts';
import type { SourcedStatement } from './numbers.ts';
import { quantityIn } from './quantities.ts';
import {
  callSettingsUsedBy,
  DELIVERIES,
  idiomIn,
  isStore,
  namesIn,
  settingIn,
  type LabelStatement,
  type PhraseSubject,
} from './statements.ts';
import { formatPhrase, type Value } from './values.ts';

interface Owner {
  readonly subject: PhraseSubject;
  /** The id of a box, or the key of an arrow. */
  readonly id: string;
}

export const keyOf = ({ from, to }: Pick<Edge, 'from' | 'to'>): string => `${from} ${to}`;

export class LabelSettings {
  /** Sentences about numbers that we don't use as they are written. */
  readonly notes: string[] = [];
  private readonly said = new Map<string, SourcedStatement[]>();
  private readonly unused = new Set<string>();
  private readonly roles: Roles;
  private readonly calls: readonly DrawnCall[];
  private readonly weighed: ReadonlySet<string>;

  /** @param weighed the labels whose share or rate is that of an operation */
  constructor(roles: Roles, calls: readonly DrawnCall[], weighed: ReadonlySet<string>) {
    this.weighed = weighed;
    this.roles = roles;
    this.calls = calls;
    for (const call of calls) this.readArrow(call);
    for (const [id, { kind, label }] of roles) if (kind) this.readBox(id, kind, label);
    if (this.unused.size > 0) this.notes.push(noteAbout([...this.unused]));
  }

  /** @param id the id of a box, or the key of an arrow */
  about(id: string): readonly SourcedStatement[] {
    return this.said.get(id) ?? [];
  }

  private readBox(id: string, kind: Kind, label: string): void {
    const { found, unused } = phrasesIn(label, [this.owner(id)]);
    const source = (words: string): string => `The label of "${oneLine(label)}" says "${words}"`;
    const replicas = kind === 'cache' ? this.leaving(id).filter(({ arrow }) => arrow!.isToReplica).length : 0;
    if (replicas > 0) this.add(id, { stated: { replicas } }, 'Its replicas are drawn beside it');
    for (const { words, statement } of found)
      if (!statement.stated.parallel || this.leaving(id).length > 1)
        this.add(id, statement, `Its label says "${words}"`);
    const taken = new Set<string>();

    // A box that calls nobody says how it is called: "Stripe (idempotency key)". One that stores keys serves all calls.
    if (this.leaving(id).length === 0 && KINDS[kind].behavior !== 'users')
      for (const { words, statement } of phrasesIn(label, [{ subject: 'arrow' }]).found) {
        if (statement.stated.size !== undefined || isStandIn(words, statement, kind)) continue;
        const isForAll = statement.stated.idempotencyKey === true && KINDS[kind].behavior !== 'server';
        for (const arrow of this.entering(id)) this.add(isForAll ? arrow.from : keyOf(arrow), statement, source(words));
        taken.add(words);
      }
    // "WebSocket servers (5M connections)" are held open by the users.
    const crowd = this.calls.find(({ arrow }) => arrow && this.roles.get(arrow.from)!.kind === 'users')?.arrow!.from;
    for (const words of KINDS[kind].behavior === 'server' ? unused : []) {
      const statement = idiomIn(words, 'users');
      if (crowd === undefined || statement?.stated.connections === undefined) continue;
      this.add(crowd, statement, source(words));
      taken.add(words);
    }
    const isLoad = (words: string): boolean => kind === 'users' && ['count', 'rate'].includes(unitOf(words));
    for (const words of unused)
      if (!isLoad(words) && ![...taken].some((phrase) => phrase.includes(words)))
        this.unused.add(`"${words}" in "${oneLine(label)}"`);
  }

  private readArrow({ edge, arrow }: DrawnCall): void {
    const { label } = edge.link;
    if (this.roles.get(edge.to)!.takesDeadLetters) return this.addDeadLetters(edge);
    if (!arrow || label === '') return;
    const [from, to] = [this.owner(arrow.from), this.owner(arrow.to)];
    const source = (words: string): string => `The label of an arrow says "${words}"`;
    const { found, unused } = phrasesIn(label, [{ subject: 'arrow', id: keyOf(arrow) }, to, from]);
    const refused: string[] = [];
    for (const { owner, words, statement } of found) {
      if (statement.stated.synchronous !== undefined && isStore(from.subject)) continue;
      if (isStandIn(words, statement, to.subject)) continue;
      if (statement.stated.callShare !== undefined && this.weighed.has(label)) continue;
      const used = callSettingsUsedBy(from.subject as Kind);
      if (owner.subject === 'arrow' && !namesIn(statement).some((name) => used.includes(name))) {
        if (quantityIn(words)) refused.push(words);
      } else this.add(statement.stated.parallel === undefined ? owner.id : from.id, statement, source(words));
    }
    const synchronous = this.replicationOn({ edge, arrow });
    if (synchronous !== undefined) {
      // On a primary, the setting goes for all of its replicas.
      const others = this.leaving(from.id).filter((call) => this.isReplication(call));
      const ends = others.every((call) => this.replicationOn(call) === synchronous) ? [from, to] : [to];
      for (const { id } of ends) this.add(id, { stated: { synchronous } }, source(oneLine(label)));
    }
    const isLoad = (words: string): boolean =>
      this.weighed.has(label)
        ? ['rate', 'share'].includes(unitOf(words))
        : from.subject === 'users' && unitOf(words) === 'rate';
    for (const words of [...refused, ...unused])
      if (!isLoad(words)) this.unused.add(`"${words}" on the arrow to "${oneLine(this.roles.get(edge.to)!.label)}"`);
  }

  private isReplication({ arrow }: Pick<DrawnCall, 'arrow'>): boolean {
    const [from, to] = [arrow!.from, arrow!.to].map((id) => this.owner(id).subject);
    return from === to && isStore(from!) && !arrow!.isFeed;
  }

  /** Whether an arrow to a replica is synchronous, if it says so. There, a bare "async" can mean nothing else. */
  private replicationOn(call: Pick<DrawnCall, 'edge' | 'arrow'>): boolean | undefined {
    if (!this.isReplication(call)) return undefined;
    const { label } = call.edge.link;
    const phrase = phrasesIn(label, [{ subject: 'database' }]).found.find(
      ({ statement }) => 'synchronous' in statement.stated,
    );
    return (phrase?.statement ?? settingIn(label, 'database'))?.stated.synchronous;
  }

  /** The arrow to a dead-letter queue starts at the queue, or at its consumer. */
  private addDeadLetters({ from, link }: Edge): void {
    const { amount = 0, unit } = quantityIn(link.label) ?? {};
    const maxDeliveries = unit === 'count' && Number.isInteger(amount) && amount > 0 ? amount : DELIVERIES;
    for (const id of [from, ...this.entering(from).map((arrow) => arrow.from)])
      this.add(id, { stated: { maxDeliveries } }, 'The drawing has a dead-letter queue');
  }

  private add(id: string, statement: LabelStatement, source: string): void {
    const stated = Object.entries(statement.stated).flatMap(([name, value]): [string, Value][] => {
      const { least, most } = SETTINGS[name as SettingName];
      if (typeof value === 'boolean' || (value >= least && value <= most)) return [[name, value]];
      if (value < least) return [];
      const remedy = name === 'replicas' ? ` If they are shards, write "${value + 1} shards".` : '';
      const where = this.roles.has(id) ? `"${oneLine(this.roles.get(id)!.label)}"` : 'an arrow';
      this.notes.push(`We run ${where} with ${formatPhrase(name as SettingName, most)}, which is our limit.${remedy}`);
      return [[name, most]];
    });
    this.said.set(id, [...this.about(id), { ...statement, stated: Object.fromEntries(stated), source }]);
  }

  private owner(id: string): Owner {
    return { subject: this.roles.get(id)!.kind!, id };
  }

  private leaving(id: string): readonly DrawnCall[] {
    return this.calls.filter(({ arrow }) => arrow?.from === id);
  }

  private entering(id: string): readonly Pick<Edge, 'from' | 'to'>[] {
    return this.calls.flatMap(({ arrow }) => (arrow?.to === id ? arrow : []));
  }
}

/** "Fallback" at a store usually says that it stands in for a cache, and not that requests can do without it. */
function isStandIn(words: string, { stated }: LabelStatement, callee: PhraseSubject): boolean {
  return stated.fallback === true && isStore(callee) && !/open/i.test(words);
}

const unitOf = (words: string): string => quantityIn(words.replace(/^x/, ''))?.unit ?? '';

const MAX_NUMBERS = 8;

function noteAbout(unused: readonly string[]): string {
  const more = unused.length > MAX_NUMBERS ? `; and ${unused.length - MAX_NUMBERS} more` : '';
  return `The run doesn't use ${unused.slice(0, MAX_NUMBERS).join('; ')}${more}. To make a number count, name its setting, as in "timeout 2 s", "8 servers" or "size 4 MB".`;
}
