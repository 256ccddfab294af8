/** Who takes each responsibility of a question: what the candidate has answered, or else what the drawing says. */
import { affirms } from './mentions.ts';
import type { Conditions, Responsibility } from '../../../shared/contract/conditions.ts';
import type { DesignQuestion, Finding } from '../../../shared/contract/judgment.ts';
import { parseGoal } from '../reading/comments.ts';
import { titleOf, type Drawing, type DrawnBox } from './drawing.ts';
import { canTake, evidenceFor } from './evidence.ts';
import { areTwins, type Walk } from './paths.ts';

export interface Assignment {
  readonly duty: Responsibility;
  readonly question: DesignQuestion;
  /** Missing if nothing does it, and while that is open. */
  readonly box?: DrawnBox;
  /** Whether no other box could be meant, so that what is true of this one counts. */
  readonly isCertain: boolean;
  readonly gap?: Finding;
}

/** The option for "nothing does". A box's id can't contain a space. */
const NOTHING = 'no box';

/** @param walks by the name of the operation */
export function assign(
  conditions: Conditions,
  drawing: Drawing,
  walks: ReadonlyMap<string, Walk>,
  answers: Readonly<Record<string, string>>,
): readonly Assignment[] {
  const busy = new Set<string>();
  return responsibilitiesOf(conditions).map((duty): Assignment => {
    const able = [...drawing.boxes.values()].filter(
      (box) => canTake(duty, box) || (duty.regions !== undefined && box.role === 'server'),
    );
    const asked = {
      id: duty.id,
      text: `Which box ${duty.does}?`,
      operations: duty.operations,
      options: [
        ...able.map((box) => ({ id: box.id, label: titleOf(box, drawing) })),
        { id: NOTHING, label: 'Nothing does' },
      ],
    };
    const settled = (box: DrawnBox | undefined, source: 'drawing' | 'candidate') => {
      if (box && duty.by) busy.add(box.id);
      return { duty, question: { ...asked, answer: { option: box?.id ?? NOTHING, source } }, ...(box && { box }) };
    };

    const answer = answers[duty.id];
    const chosen = able.find(({ id }) => id === answer);
    if (chosen) return { ...settled(chosen, 'candidate'), isCertain: true };
    if (answer === NOTHING) return { ...settled(undefined, 'candidate'), isCertain: true, gap: gapOf(duty, 'reading') };

    const own = duty.operations.flatMap((name) => walks.get(name) ?? []);
    const evidence = evidenceFor(duty, drawing, own, busy);
    if (evidence.says === 'unclear') return { duty, question: asked, isCertain: false };
    if (evidence.says === 'missing')
      return { ...settled(undefined, 'drawing'), isCertain: true, gap: gapOf(duty, 'drawing', evidence.against) };
    const box = likeliest(duty, evidence.boxes, own[0]);
    const isCertain = evidence.boxes.every((other) => other === box || areTwins(box, other));
    return { ...settled(box, 'drawing'), isCertain };
  });
}

/** A request does its work at the first box of the usual kind. Those that only pass it on come last. */
function likeliest(duty: Responsibility, boxes: readonly DrawnBox[], walk: Walk | undefined): DrawnBox {
  const rankOf = ({ role, kind, words }: DrawnBox): number => {
    if (role === 'client' || kind === undefined || (role === 'gateway' && !affirms(words, duty.words))) return 2;
    return duty.by?.includes(role) === false ? 1 : 0;
  };
  const costOf = (box: DrawnBox): number => Math.min(walk?.costOf(box) ?? 0, Number.MAX_SAFE_INTEGER);
  return boxes.toSorted((one, other) => rankOf(one) - rankOf(other) || costOf(one) - costOf(other))[0]!;
}

function gapOf(duty: Responsibility, restsOn: Finding['restsOn'], against?: DrawnBox): Finding {
  const seen = against ? `, going by what the drawing says at ${against.name}` : '';
  return {
    id: `gap ${duty.id}`,
    area: duty.area,
    restsOn,
    statement: `Nothing ${duty.does}${seen}. ${duty.otherwise}`,
    followUp: `What in your design ${duty.does}, and what happens without it?`,
    remedy: duty.remedy,
    boxes: against ? [against.id] : [],
  };
}

/** A question that lists none, such as one from an older pack, has those that its goals imply. */
function responsibilitiesOf({ responsibilities, requests, goals }: Conditions): readonly Responsibility[] {
  if (responsibilities) return responsibilities;
  const names = requests.map(({ name }) => name);
  const kinds = goals.map((goal) => parseGoal(goal, names)?.kind);
  const operations = requests.filter(({ does }) => does !== 'reads').map(({ name }) => name);
  return [
    ...(kinds.includes('nothing-lost') ? [{ ...KEEP_WRITES, operations }] : []),
    ...(kinds.includes('charged-once') || kinds.includes('stored-once') ? [{ ...WRITE_ONCE, operations }] : []),
  ];
}

const KEEP_WRITES: Omit<Responsibility, 'operations'> = {
  id: 'keep-writes',
  does: 'keeps the writes durably',
  otherwise: 'A restart loses writes that were confirmed.',
  remedy: 'Store each write in a replicated database before confirming it.',
  area: 'failures',
  by: ['database', 'object store'],
  evident: ['database', 'object store'],
  words: [],
  unless: [],
  doubts: ['memory only'],
};

const WRITE_ONCE: Omit<Responsibility, 'operations'> = {
  id: 'write-once',
  does: 'recognizes a write that is sent a second time',
  otherwise: 'Every retry takes effect again.',
  remedy: 'Send an idempotency key with each write, and store it with the result.',
  area: 'failures',
  evident: [],
  words: ['idempotency key'],
  unless: [],
  doubts: [],
};
