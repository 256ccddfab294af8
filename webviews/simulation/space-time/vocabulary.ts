/**
 * The look of roles and message types. The view model can use any names. Common words for leaders, and for nodes that
 * want to lead, wait in doubt or spread news, have their own shapes, so they are easy to recognize.
 */
import type { Signal } from '@preact/signals';
import type { SimulationView } from '../../../src/shared/contract/simulation.ts';

export type RoleStyle = 'lead' | 'contender' | 'member';

const LEADS = new Set(['leader', 'primary', 'coordinator', 'master', 'sequencer', 'holder']);
const CONTENDERS = new Set(['candidate', 'proposer', 'pre-candidate', 'preparing', 'in doubt', 'spreading', 'alarmed']);

export function styleOfRole(role: string): RoleStyle {
  const word = role.toLowerCase();
  if (LEADS.has(word)) return 'lead';
  return CONTENDERS.has(word) ? 'contender' : 'member';
}

const MESSAGE_INKS = ['blue', 'amber', 'purple', 'green'] as const;

export interface Mark {
  readonly ink: (typeof MESSAGE_INKS)[number];
  /** For answers, so they differ from requests in more than color. */
  readonly hollow: boolean;
}

/** Gives each message type a mark when it first appears. A request and its answer have the same color. */
export class Marks {
  private readonly marks = new Map<string, Mark>();
  /** The requests, in the order in which they or their answers appeared. */
  private readonly exchanges: string[] = [];
  private readonly answers: () => SimulationView['answers'];
  private readonly seen: Signal<readonly string[]>;

  /** @param seen the types that got a mark in an earlier page; new ones are added */
  constructor(answers: () => SimulationView['answers'], seen: Signal<readonly string[]>) {
    this.answers = answers;
    this.seen = seen;
    for (const type of seen.peek()) this.of(type);
  }

  of(type: string): Mark {
    const known = this.marks.get(type);
    if (known !== undefined) return known;
    const seen = this.seen.peek();
    if (!seen.includes(type)) this.seen.value = [...seen, type];
    const answered = this.answers()[type];
    const request = answered ?? type;
    if (!this.exchanges.includes(request)) this.exchanges.push(request);
    const ink = MESSAGE_INKS[this.exchanges.indexOf(request) % MESSAGE_INKS.length]!;
    const mark = { ink, hollow: answered !== undefined };
    this.marks.set(type, mark);
    return mark;
  }
}
