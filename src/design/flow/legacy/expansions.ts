/**
 * The statements that each shorthand step stands for. They run as one step.
 *
 * A record is a row that lists the requests which it includes, and those which only hold it. A step loads that row into
 * `:requests`, `:held`, `:closed`, `:version` and `:fence`. A `note` names the outcome for a counterexample.
 */
import type { Action, FlowRecord, FlowStep, StepOption } from '../../../shared/contract/flow.ts';
import { MAX_RETRIES } from '../language/body.ts';
import { accumulates, isScarce } from '../rules/values.ts';
import type { Layout } from './layout.ts';

export interface Context {
  readonly layout: Layout;
  readonly step: FlowStep;
  /** The label of the next step. */
  readonly next: string;
  /** Statements that end the normal path: after a refusal, after running into another attempt, and to read again. */
  readonly refuse: string;
  readonly giveWay: string;
  readonly readAgain: string;
  /** Whether the step comes after "otherwise". */
  readonly isCompensation: boolean;
  /** Whether its handler works on a row that only another handler writes. */
  readonly needsRow: boolean;
}

type Lines = readonly (string | false | undefined)[];

const has = ({ step }: Context, option: StepOption): boolean => step.options.includes(option);

const recordOf = ({ layout, step }: Context): FlowRecord => layout.recordOf(step)!;

/** The variable in which an attempt remembers a field of the record. */
const seen = ({ layout, step }: Context, field = 'requests'): string => layout.memoryOf(step, field);

const keyOf = (context: Context): string => (recordOf(context).rule === 'one per request' ? ':user' : '1');

function consistencyClause(context: Context): string {
  if (has(context, 'via replica')) return ' on replica';
  return has(context, 'consistently') ? ' consistent' : '';
}

function load(context: Context, locks: boolean): Lines {
  const { layout, step } = context;
  const suffix = locks ? ' for update' : consistencyClause(context);
  const from = (box: string | undefined): string =>
    `requests, held, closed, version, fence = select requests, held, closed, version, fence from ${layout.rowsOf({ ...step, box })} where id = ${keyOf(context)}`;
  const isOverRows = has(context, 'over rows');
  const locksEntries = locks && isOverRows && layout.locksGaps(step);
  const entries = layout.entriesOf(step);
  const source = layout.sourceBehind(step);
  const own = recordOf(context).rule === 'one per request' ? ' where request = :user' : '';
  return [
    from(step.box) + (locks && isOverRows && (entries || !locksEntries) ? '' : suffix),
    source && `if rows = 0: ${from(source)}`,
    entries &&
      `entries = select array_agg(request) from ${entries}${own}${locks && !locksEntries ? ' consistent' : suffix}`,
    entries && 'requests = array_cat(requests, entries)',
  ];
}

function put(context: Context): string {
  const table = context.layout.rowsOf(context.step);
  const expires = has(context, 'with TTL');
  const values = `coalesce(:requests, ''), coalesce(:held, ''), coalesce(:closed, false), coalesce(:version, 0), coalesce(:fence, 0), ${expires}`;
  const changes = ['requests', 'held', 'closed', 'version', 'fence', 'expires'].map(
    (field) => `${field} = excluded.${field}`,
  );
  return `insert into ${table} values (${keyOf(context)}, ${values}) on conflict do update set ${changes.join(', ')}`;
}

function save(context: Context): Lines {
  const { layout, step } = context;
  const entries = layout.entriesOf(step);
  const own = recordOf(context).rule === 'one per request' ? ' where request = :user' : '';
  // An ordered row has its number in the place of a version. A single writer can simply count the rows.
  const numbering = [
    `if not version and not number: number = select coalesce(max(version), 0) + 1 from ${layout.rowsOf(step)} consistent`,
    'version = version or number',
  ];
  return [
    ...(recordOf(context).ordered ? numbering : [layout.usesVersions && 'version += 1']),
    put(context),
    entries && `delete from ${entries}${own}`,
    remember(context),
  ];
}

function remember(context: Context, outcome = 'done'): string {
  const assignments = ['requests', 'closed', 'version'].map((field) => `${seen(context, field)} = ${field}`);
  return `${assignments.join('; ')}; note '${outcome}', requests, held`;
}

/**
 * The statements that check a fencing token. The store remembers the highest token that it has seen, and rejects lower
 * ones.
 */
const fence = (context: Context): Lines =>
  has(context, 'with fencing token')
    ? [`if token < fence: note 'stale token'; ${context.giveWay}`, 'fence = token']
    : [];

const skipRepeat = (context: Context): string | false =>
  has(context, 'with key') &&
  `if contains(requests, :user): ${remember(context, 'already done')}; goto ${context.next}`;

function allowed(context: Context, requests = 'requests', closed = 'closed'): string {
  const { rule, closes } = recordOf(context);
  const conditions = [
    closes && `not ${closed}`,
    isScarce(rule) && `cardinality(${requests}) < ${rule === 'limited stock' ? context.layout.units : 1}`,
    // Later clients offer more.
    rule === 'highest wins' && `(${requests} or '') < :user`,
  ];
  return `(${conditions.filter(Boolean).join(' and ') || 'true'})`;
}

const refuseUnless = (context: Context, condition: string): string =>
  `if not ${condition}: note 'refused'; ${context.refuse}`;

const include = (context: Context): string =>
  accumulates(recordOf(context).rule) ? 'requests = array_cat(requests, :user)' : "requests = :user; held = ''";

function read(context: Context, locks: boolean): Lines {
  const isFenced = has(context, 'with fencing token');
  return [
    ...load(context, locks || isFenced),
    ...fence(context),
    isFenced && `update ${context.layout.rowsOf(context.step)} set fence = :token where id = ${keyOf(context)}`,
    remember(context),
    context.needsRow && "if not requests: note 'none, so there is nothing to do'; stop",
  ];
}

function write(context: Context): Lines {
  return [
    accumulates(recordOf(context).rule) && `requests = ${seen(context)}`,
    skipRepeat(context),
    include(context),
    ...save(context),
  ];
}

function append(context: Context): Lines {
  const reads = has(context, 'with key') || has(context, 'with fencing token');
  return [
    ...(reads
      ? load(context, true)
      : [`requests = ${seen(context)}; closed = ${seen(context, 'closed')}; version = ${seen(context, 'version')}`]),
    ...fence(context),
    skipRepeat(context),
    `insert into ${context.layout.entriesOf(context.step)} values (:user)`,
    'requests = array_cat(requests, :user)',
    remember(context, 'a new row'),
  ];
}

function update(context: Context, holds: boolean): Lines {
  return [
    ...load(context, true),
    ...fence(context),
    skipRepeat(context),
    !has(context, 'unconditionally') && refuseUnless(context, allowed(context)),
    include(context),
    holds && 'held = array_cat(array_remove(held, :user), :user)',
    ...save(context),
  ];
}

const copy = (context: Context): Lines => [
  `requests = ${seen(context)}; version = ${seen(context, 'version')}; closed = ${seen(context, 'closed')}; held = ''; fence = 0`,
  put(context),
  "note 'done', requests",
];

const idsOf = ({ layout, step }: Context): string => layout.idsIn(step.box!);

const loadId = (context: Context, suffix: string): string =>
  `state = select state from ${idsOf(context)} where id = :user${suffix}`;

const saveId = (context: Context): string =>
  `insert into ${idsOf(context)} values (:user, 'pending') on conflict do nothing`;

const replay = ({ layout, step }: Context): Lines => [
  "if state = 'failed': note 'duplicate of a failed request'; goto refused",
  `if state${layout.tracksResults(step.box!) ? " = 'succeeded'" : ''}: note 'duplicate'; goto duplicate`,
];

const callsOf = ({ layout, step }: Context): string => layout.callsOf(step);

const loadCall = (context: Context): string =>
  `times, keyed = select times, keyed from ${callsOf(context)} where id = :user`;

const EXPANSIONS: Readonly<Partial<Record<Action, (context: Context) => Lines>>> = {
  read: (context) => read(context, false),
  'read for update': (context) => read(context, true),
  check: (context) => [
    "note 'OK'",
    has(context, 'with key') && `if contains(${seen(context)}, :user): goto ${context.next}`,
    refuseUnless(context, allowed(context, seen(context), seen(context, 'closed'))),
  ],
  write: (context) => {
    if (!has(context, 'with new ID')) return [...load(context, true), ...fence(context), ...write(context)];
    if (!recordOf(context).ordered) return append(context);
    return [...load(context, true), skipRepeat(context), 'requests = array_cat(requests, :user)', ...save(context)];
  },
  update: (context) => update(context, false),
  hold: (context) => update(context, true),
  'write if unchanged': (context) => [
    ...load(context, true),
    `if version + 0 != ${seen(context, 'version')} + 0:`,
    has(context, 'or retry') &&
      `  if conflicts < ${MAX_RETRIES}: conflicts += 1; note 'changed, so it reads again'; ${context.readAgain}`,
    `  note 'version conflict'; ${has(context, 'or retry') ? context.refuse : context.giveWay}`,
    ...write(context),
  ],
  // A hold that has expired still counts as long as nobody else has taken its place.
  confirm: (context) => [
    ...load(context, true),
    ...(has(context, 'unconditionally')
      ? ["held = ''"]
      : [
          'if not contains(requests, :user):',
          `  ${refuseUnless(context, allowed(context))}`,
          `  ${include(context)}`,
          'confirmed = true; held = array_remove(held, :user)',
        ]),
    ...save(context),
  ],
  // Where there are holds, a release leaves alone what another attempt has confirmed.
  release: (context) => {
    const settled = context.layout.hasHolds(context.step) ? ' or not (contains(held, :user) or confirmed)' : '';
    const own = [
      `if not contains(requests, :user)${settled}: note 'no change'; goto ${context.next}`,
      'requests = array_remove(requests, :user); held = array_remove(held, :user)',
    ];
    return [
      ...load(context, true),
      ...(has(context, 'unconditionally') ? ["requests = ''; held = ''"] : own),
      ...save(context),
    ];
  },
  number: ({ layout, step }) => [
    `number = update ${layout.counterOf('sequence', step)} set last = last + 1 where id = 1 returning last`,
  ],
  close: (context) => [
    ...load(context, true),
    'closed = true',
    context.layout.usesVersions && 'version += 1',
    put(context),
  ],
  announce: (context) => [
    `insert into ${context.layout.marks} values ('result', ${seen(context)}) on conflict do update set value = excluded.value`,
    `note 'done', ${seen(context)}`,
  ],
  'look up ID': (context) => [
    loadId(context, has(context, 'consistently') ? ' consistent' : ''),
    ...replay(context),
    "note 'no result yet'",
  ],
  'save ID': (context) => [saveId(context), "if rows = 0: note 'already done'"],
  // A duplicate of an unfinished request waits for its result, as a client does that is told "in progress".
  'claim ID': (context) => [
    saveId(context),
    `if rows = 1: goto ${context.next}`,
    loadId(context, ' for share'),
    ...replay(context),
    has(context, 'with TTL') && `if overtaken():`,
    has(context, 'with TTL') ? "  if not _fault 'claim expired': wait" : 'wait',
    has(context, 'with TTL') && "note 'takes over the expired claim'",
  ],
  // The first result stands.
  'mark done': (context) => {
    const result = context.isCompensation ? 'failed' : 'succeeded';
    return [
      loadId(context, ' for update'),
      context.isCompensation
        ? "if state = 'succeeded': note 'duplicate'; goto duplicate"
        : refuseUnless(context, "state != 'failed'"),
      `if state = '${result}': note 'already done'`,
      `else: insert into ${idsOf(context)} values (:user, '${result}') on conflict do update set state = '${result}'`,
    ];
  },
  'delete ID': (context) => [`delete from ${idsOf(context)} where id = :user`],
  call: (context) => {
    const { marks } = context.layout;
    const isKeyed = has(context, 'with key');
    return [
      loadCall(context),
      'if not times and not keyed:',
      `  if _fault 'decline': insert into ${marks} values (:user, 'declined') on conflict do nothing`,
      `if exists (select 1 from ${marks} where id = :user): note 'declined'; ${context.refuse}`,
      isKeyed && "if keyed: note 'already done'",
      `${isKeyed ? 'else: ' : ''}update ${callsOf(context)} set times = least(times + 1, 7)${isKeyed ? ', keyed = true' : ''} where id = :user`,
      has(context, 'or refuse') && `if _fault 'no response': note 'done, but the response is lost'; ${context.refuse}`,
    ];
  },
  verify: (context) => [loadCall(context), refuseUnless(context, 'times')],
  // The provider keeps the key, so a later call with it reports the old success.
  refund: (context) => [
    `update ${callsOf(context)} set times = 0 where id = :user and times > 0`,
    "if rows = 0: note 'no change'",
    `else: insert into ${context.layout.marks} values ('refund', true) on conflict do nothing`,
  ],
  ack: () => ['ack'],
  'claim offset': ({ layout, step }) => [
    `update ${layout.counterOf('offset', step)} set last = offset() where id = 1 and last < offset()`,
    "if rows = 0: note 'duplicate'; goto duplicate",
  ],
  'start workflow': ({ layout, next }) => [
    `insert into ${layout.marks} values (concat('workflow of ', :user), true) on conflict do nothing`,
    `if rows = 0: note 'already done'; goto ${next}`,
  ],
  copy,
  'copy if newer': (context) => [
    `version = select version from ${context.layout.rowsOf(context.step)} where id = 1 for update`,
    `if rows = 1 and version >= ${seen(context, 'version')}: note 'no change'; goto ${context.next}`,
    ...copy(context),
  ],
  invalidate: ({ layout, step }) => [`delete from ${layout.rowsOf(step)} where id = 1`],
  reply: () => ['reply 200'],
  'reply pending': () => ['reply 202'],
};

/**
 * The lines that a shorthand step stands for. Empty for a step that is an instruction of its own, such as "lock" or
 * "publish".
 */
export function expandStep(context: Context): readonly string[] {
  return (EXPANSIONS[context.step.action]?.(context) ?? []).filter((line) => typeof line === 'string');
}
