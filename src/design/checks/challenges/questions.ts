/** The questions of a challenge. Each takes the candidate's answer, or else proposes what the drawing says. */
import {
  NO_BOX,
  NO_LIMIT,
  SOMETHING_ELSE,
  type Approach,
  type ChallengeOption,
  type ChallengeQuestion,
  type MechanismId,
} from '../../../shared/contract/challenge.ts';
import { KINDS, settingsOf } from '../../run/kinds.ts';
import { affirms } from '../../drawing/model/mentions.ts';
import { titleOf, type Component, type DesignModel } from '../../drawing/model/model.ts';
import type { Choice, Option, Target } from './challenge.ts';
import { MECHANISMS, parseAmount, type Use } from '../mechanisms.ts';
import { meets } from './needs.ts';
import { roleIn } from './roles.ts';

export type Replication = 'none' | 'asynchronous' | 'synchronous';

const REPLICATION: readonly { readonly id: Replication; readonly label: string }[] = [
  { id: 'none', label: 'Once it is on its own disk; backups run every night' },
  { id: 'asynchronous', label: 'Once one node has it; a replica follows within a second' },
  { id: 'synchronous', label: 'Once a standby or a quorum has it too' },
];

const OTHER = { id: SOMETHING_ELSE, label: 'Something else' };

/** The candidate's statement on replication, which a run takes on trust. */
export function tellReplication(replication: Replication): string {
  const { label } = REPLICATION.find(({ id }) => id === replication)!;
  return `We took your word for when it confirms a write: “${label}”.`;
}

export function optionFor(box: Component, model: DesignModel): ChallengeOption {
  return { id: box.id, label: titleOf(box, model) };
}

export class Questions {
  readonly asked: ChallengeQuestion[] = [];
  private readonly model: DesignModel;
  private readonly answers: ReadonlyMap<string, string>;

  constructor(model: DesignModel, answers: Approach['answers']) {
    this.model = model;
    this.answers = new Map(Object.entries(answers));
  }

  /** The boxes that are named, by the id of their target. */
  askBoxes(targets: readonly Target[]): ReadonlyMap<string, Component> {
    return new Map(
      targets.flatMap((target) => {
        const box = this.askBox(target);
        return box ? [[target.id, box] as const] : [];
      }),
    );
  }

  private askBox({ id, ask, by, words, box, needs, prefersFirstRole }: Target): Component | undefined {
    const { model } = this;
    const pinned = box === undefined ? undefined : model.components.get(box);
    if (pinned) return pinned;
    const all = [...model.components.values()];
    const fitting = all.filter((each) => by.includes(roleIn(each)));
    // A kind that we only guessed rules nothing out.
    const able = [
      ...new Set([...fitting, ...all.filter(({ kindOrigin, role }) => kindOrigin === 'assumed' && role !== 'client')]),
    ];
    // "Location store" is likelier to have the data than "Location service".
    const likely = needs
      ? by.flatMap((role) => fitting.filter((each) => roleIn(each) === role && meets(each, needs)))
      : fitting;
    const named = words.map((word) => likely.find((each) => affirms(each.words, [word]))).find(Boolean);
    const first = fitting.find((each) => roleIn(each) === by[0] && each.kind !== 'search-index');
    const proposed = named ?? (fitting.length === 1 ? fitting[0] : prefersFirstRole ? first : undefined);
    const options = [...able.map((each) => optionFor(each, model)), { id: NO_BOX, label: 'None of my boxes' }, OTHER];
    return model.components.get(this.ask({ id, kind: 'box', text: ask, options }, proposed?.id) ?? NO_BOX);
  }

  askChoice({ id, ask, options }: Choice): Option | undefined {
    const { components, connections } = this.model;
    const labels = [...components.values(), ...connections];
    const named = options.filter(({ words }) => labels.some((each) => affirms(each.words, words)));
    // Authors tend to list the best option last.
    const sorted = options.toSorted((one, other) => (one.label < other.label ? -1 : 1));
    const offered = [...sorted.map((option) => ({ id: option.id, label: option.label })), OTHER];
    const answer = this.ask(
      { id, kind: 'choice', text: ask, options: offered },
      named.length === 1 ? named[0]!.id : undefined,
    );
    return options.find((option) => option.id === answer);
  }

  askReplication(box: Component): Replication | undefined {
    const text = `When does ${box.name} confirm a write?`;
    const options = REPLICATION.filter(({ id }) => id !== 'synchronous' || roleIn(box) !== 'cache');
    const answer = this.ask(
      { id: 'replication', kind: 'choice', text, options: [...options, OTHER] },
      drawnReplication(box),
    );
    return options.find(({ id }) => id === answer)?.id;
  }

  /** Asks for the number of a mechanism. Empty while it is open, and for "none". */
  askAmount(mechanism: MechanismId, box: Component, text: string): readonly Use[] {
    const id = `${mechanism} ${box.id}`;
    const typed = this.answers.get(id) ?? '';
    const value = parseAmount(mechanism, typed);
    const isNone = mechanism !== 'servers' && typed.trim().toLowerCase() === NO_LIMIT;
    const answer = (value !== undefined || isNone) && { answer: { value: typed, source: 'candidate' as const } };
    if (!this.asked.some((question) => question.id === id))
      this.asked.push({ id, kind: 'number', text, options: [], unit: MECHANISMS[mechanism].unit!, ...answer });
    return value === undefined ? [] : [{ mechanism, box, value }];
  }

  private ask(question: ChallengeQuestion, proposed: string | undefined): string | undefined {
    const offered = (answer: string | undefined) => question.options.find(({ id }) => id === answer)?.id;
    const given = offered(this.answers.get(question.id));
    const value = given ?? offered(proposed);
    const source = given === undefined ? 'drawing' : 'candidate';
    this.asked.push(value === undefined ? question : { ...question, answer: { value, source } });
    return value;
  }
}

function drawnReplication({ kind, kindOrigin, drawnSettings }: Component): Replication | undefined {
  const isStated = drawnSettings.synchronous !== undefined || drawnSettings.multiZone === true;
  if (drawnSettings.replicas === 0) return 'none';
  if (!kind || !(isStated || (KINDS[kind].isManaged && kindOrigin === 'drawn'))) return undefined;
  const { synchronous, durable } = settingsOf({ kind, settings: drawnSettings });
  return synchronous || durable ? 'synchronous' : 'asynchronous';
}
