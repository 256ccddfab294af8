/** Tells the names of components from the other texts on a board: prose, section titles and schemas. */
import { holdsData, likeliest, type Meaning } from '../reading/senses.ts';
import { termsIn, type VocabularyTerm } from '../reading/vocabulary.ts';

const MAX_WORDS = { name: 5, label: 12 };
const BULLET = /^(?:[-*•·+–>] ?|\d+[.)] )/;

const wordsIn = (text: string): number => text.split(/\s+/).filter((word) => /\p{L}/u.test(word)).length;

export const titleOf = (label: string): string => label.split('\n')[0]!;

/** Requirements, estimates and explanations, as opposed to names and labels. */
export const isProse = (label: string): boolean => wordsIn(label) > MAX_WORDS.label || /^[-*•] /.test(label);

export const isRequest = (label: string): boolean => /^(?:\d+[.)] )?(?:\/|(?:GET|POST|PUT|PATCH|DELETE)\b)/.test(label);

/** The number of a step, often in a circle. */
export const isStep = (label: string): boolean => /^\(?\d{1,2}[a-z]?[.)]?$/.test(label);

/** The title without what follows in parentheses, or after a comma, a colon or a dash. */
const nameIn = (label: string): string => titleOf(label).split(/ ?\(|[,:] | [-–—] /)[0]!;

/** Whether the label begins with a name. More may follow it, such as a list of what the component does. */
export function beginsWithName(label: string): boolean {
  const isSentence = /[?!]$|\p{L}{4}\.$| = |^[-*•] /u.test(nameIn(label));
  const isQuestion = /^(?:what|why|how|who|when|where|is|are|do|does|can|should)\b[^]*\?$/i.test(label);
  return (
    !isSentence &&
    !isQuestion &&
    !isRequest(label) &&
    !isSectionTitle(label) &&
    wordsIn(nameIn(label)) <= MAX_WORDS.name
  );
}

const NOTE_SECTION =
  /^(?:(?:non.?)?functional\b.*|n?frs?|(?:\S+ ){0,2}(?:requirements?|reqs|estimat\w+|assumptions|constraints|schemas?|entities|endpoints|questions|trade.?offs?|calculations|notes)|back.of.(?:the.)?envelope.*|out of scope|capacity|numbers|scale|goals|legend|key|note|to.?do|pros|cons|apis|api (?:design|spec\w*|contract)|data ?model\w*|erd?|er diagram|entity.relationship.*|(?:db|database) design|tables)$/i;
const DESIGN_SECTION =
  /^(?:high.level.*|hld|lld|deep.?dives?\b.*|(?:\S+ )?architecture|design\b.*|.* design|overview)$/i;
const VERSION =
  /\b(?:v|version|option|approach|iteration|attempt|take|draft|phase|alternative|solution) ?(?:\d|[a-d]\b)|^(?:before|after|naive|initial|first|simple|basic|mvp|old|new|current|proposed|improved|scaled|final|bad|good|great)(?: (?:design|version|solution|approach|architecture|attempt)\b|$)/i;

const bareTitle = (label: string): string => nameIn(label.replace(/^(?:#+|\d+[.)]) ?/, '')).replace(/:$/, '');

/** Whether what stands under this title is no architecture: "Functional requirements", "Data model", "Legend". */
export function isNoteTitle(label: string): boolean {
  const [, ...lines] = label.split('\n');
  return (
    NOTE_SECTION.test(bareTitle(label)) ||
    (/^api$/i.test(bareTitle(label)) && /^\d/.test(label) && lines.some(isRequest))
  );
}

export const isVersionTitle = (label: string): boolean => VERSION.test(bareTitle(label));
export const isSectionTitle = (label: string): boolean => isNoteTitle(label) || DESIGN_SECTION.test(bareTitle(label));

/** Whether a label is the title of a path or flow. "Write path" and "Read path" are views of one design. */
export const isPathTitle = (label: string): boolean => /\b(?:path|flow)$/i.test(bareTitle(label));

/** The known term that says what the name stands for. People break short names into lines. */
function findHeadTerm(label: string): VocabularyTerm | undefined {
  if (!beginsWithName(label)) return undefined;
  const names = wordsIn(label) <= MAX_WORDS.name ? [nameIn(label), label.replaceAll('\n', ' ')] : [nameIn(label)];
  return names
    .flatMap((name) => termsIn(name).findLast(({ isLast, use }) => isLast || use === 'product') ?? [])
    .find(({ senses }) => likeliest(senses) !== 'note');
}

/** A label's likeliest meaning; undefined unless it begins with a name that we know. */
export function meaningOf(label: string): Meaning | undefined {
  const head = findHeadTerm(label);
  return head && likeliest(head.senses);
}

export const namesUsers = (label: string): boolean => ['users', 'frontend'].includes(meaningOf(label) ?? '');
export const namesStore = (label: string): boolean => holdsData(meaningOf(label));

/**
 * Whether a label clearly names a component. "Order service" and "Redis" can only be components. "User", "Video" and
 * "Orders table" may be entities.
 */
export function namesComponent(label: string): boolean {
  const { use = 'last', senses = {} } = findHeadTerm(titleOf(label)) ?? {};
  const isEntity = use === 'generic' && ['users', 'object-store'].includes(likeliest(senses) ?? '');
  return use !== 'last' && !isEntity;
}

const TYPE =
  /\b(?:pk|fk|sk|primary key|uuid|(?:big|small)?int(?:eger)?|(?:var)?char|string|text|bool(?:ean)?|timestamp|date(?:time)?|decimal|float|enum)\b/i;
const IDENTIFIER = /\b(?:id|ID)\b|[a-z][A-Z_]/;

/** Whether the lines list the columns of a table, each on a line or with commas between them. */
export function areColumns(lines: readonly string[]): boolean {
  const items = lines
    .flatMap((line) => line.replace(/\(.*?\)/g, (inner) => inner.replaceAll(',', '')).split(/[,|]/))
    .map((item) => item.trim().replace(BULLET, ''))
    .filter((item) => /\p{L}/u.test(item));
  const isColumn = (item: string): boolean =>
    /^\w+(?: ?[:(].*)?$/.test(item) || (wordsIn(item) <= 4 && TYPE.test(item));
  const isTelling = (item: string): boolean => TYPE.test(item) || (IDENTIFIER.test(item) && !namesComponent(item));
  const columns = items.filter((item) => isColumn(item) && !item.includes('()'));
  return columns.length >= 2 && columns.length >= 0.6 * items.length && columns.some(isTelling);
}

/** A title with columns below it, or after it in parentheses or braces. */
export function hasColumns(label: string): boolean {
  const [title = '', ...lines] = label.split('\n');
  return areColumns([/[({](.*)[)}]/.exec(title)?.[1] ?? '', ...lines]);
}
