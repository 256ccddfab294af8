/** Audits DynamoDB's transactions: each vote, decision and committed item, and the reason for each refusal. */
import { checkMarks, checkSentence, defineAuditor, listFaultRules, parseCardId } from '../service-audit.ts';

const isAccepted = ({ outcomes }) => outcomes.every(({ reason }) => reason === 'None');
const REASONS = { conflict: 'TransactionConflict', 'condition failed': 'ConditionalCheckFailed' };

/** Whether a leader had accepted another transaction on a key, and hadn't finished it since. */
function isHeld(ledger, { node, key, id }, ownTask) {
  return ledger.listSent('prepared').some(({ from, task, outcomes, id: voted }) => {
    if (from !== node || task === ownTask || voted > id) return false;
    const { actions } = ledger.listSent('prepare').find((each) => each.task === task && each.to === node);
    const place = actions.find((action) => action.key === key)?.place;
    const isFinished = ledger
      .listSent('finished')
      .some((each) => each.from === node && each.task === task && each.id > voted);
    return !isFinished && outcomes.some((each) => each.place === place && each.reason === 'None');
  });
}

function isCommitted(ledger, task) {
  const asked = ledger.listSent('prepare').filter((each) => each.task === task);
  const votes = ledger.listDelivered('prepared').filter((each) => each.task === task && isAccepted(each));
  return (
    asked.every(({ to }) => votes.some(({ from }) => from === to)) &&
    ledger.listSent('finish').some((each) => each.task === task && each.commits)
  );
}

function listClaims(ledger) {
  const conflicts = (step) =>
    isHeld(ledger, step.findNote('refused'), step.received.type === 'prepare' && step.received.task);
  return [
    [/TransactionConflict: another (?:write of the same item is in progress|transaction has prepared)/, conflicts],
    [
      /no older than this transaction’s timestamp/,
      (step) => ledger.listNotes('wrote').some(({ key }) => key === step.findNote('refused').key),
    ],
    [/Coordinator commits T(\d+)/, (_, task) => isCommitted(ledger, Number(task))],
    [/Coordinator cancels T(\d+)/, (_, task) => !isCommitted(ledger, Number(task))],
    [/ accepts: the conditions hold/, (step) => isAccepted(step.findSent('prepared'))],
    [
      /hears that Partition \d (accepts|rejects)/,
      ({ received }, verb) => isAccepted(received) === (verb === 'accepts'),
    ],
    [/writes the new values/, (step) => step.findNote('wrote')],
    [
      /has already written T(\d+)/,
      (step, task) => ledger.listNotes('wrote', step.node).some((each) => each.task === Number(task)),
    ],
    [/All leaders have confirmed, so/, (step) => step.findSent('response')],
  ];
}

function listRules(ledger) {
  // The router numbers its own tasks, and its card shows the latest. Here those are negative.
  const findRouted = () => ledger.listSent('carry-out').findLast(({ isTransaction }) => !isTransaction);
  const parseTask = (id) => (id.startsWith('task') ? Number(id.slice('task'.length)) : -findRouted().task);
  const taskOf = ({ to, task }) => (to === findRouted()?.from ? -task : task);
  const listAnswers = (task, leader) =>
    ledger.sent.filter((each) => each.outcomes && taskOf(each) === task && each.from === (leader ?? each.from));
  const hasCommitted = (task, leader) => ledger.listNotes('wrote', leader).some((each) => each.task === task);
  const hasFailed = (task) => !isCommitted(ledger, task);
  return [
    [/^✓ prepared$/, ([{ from, to }]) => listAnswers(parseTask(from), parseCardId(to)).some(isAccepted)],
    [/^✓ done$/, ([{ from, to }]) => listAnswers(parseTask(from), parseCardId(to)).some(isAccepted)],
    [
      /^✓ committed$/,
      ([line, card]) =>
        line.from
          ? hasCommitted(parseTask(line.from), parseCardId(line.to))
          : ledger.listNotes('wrote').findLast(({ key }) => card.title.startsWith(`${key} = `))?.value ===
            card.title.split(' = ')[1],
    ],
    [
      /^✗ (conflict|condition failed)$/,
      ([{ from, to }], reason) =>
        !hasCommitted(parseTask(to), parseCardId(from)) &&
        listAnswers(parseTask(to), parseCardId(from)).some(({ outcomes }) =>
          outcomes.some((each) => each.reason === REASONS[reason]),
        ),
    ],
    [
      /^✗ (was )?held by T(\d+)$/,
      ([{ from, to }], was, holder) => {
        const findOwn = (type) =>
          ledger.listSent(type).filter((each) => each.task === Number(holder) && each.from === parseCardId(from));
        const refusal = listAnswers(parseTask(to), parseCardId(from)).find((each) => !isAccepted(each));
        const holds = findOwn('prepared').filter(({ outcomes }) => outcomes.some(({ reason }) => reason === 'None'));
        const isHeldAt = (event) =>
          holds.some(({ id }) => id < event && !findOwn('finished').some((end) => end.id > id && end.id < event));
        return isHeldAt(refusal.id) && isHeldAt(Infinity) === !was;
      },
    ],
    [/^(?:free|not paid)$/, ([, { title }]) => ledger.listNotes('wrote').every(({ key }) => key !== title)],
    [/: ✓ commit(?:ted|ting)$/, ([, { id }]) => isCommitted(ledger, parseTask(id))],
    [/: ✓ done$/, ([, { id }]) => listAnswers(parseTask(id)).some(isAccepted)],
    [/: ✗ (?:canceled|canceling|failed)$/, ([, { id }]) => hasFailed(parseTask(id))],
    [/: ✗ refused$/, ([, { id }]) => !listAnswers(parseTask(id)).every(isAccepted)],
    [
      /^✗ (transaction canceled|transaction conflict|conditional check failed|internal server error|provisioned throughput exceeded)$/,
      ([, { node }], error) =>
        ledger.listNotes('answered', node).at(-1).result.toLowerCase().startsWith(error.replaceAll(' ', '')),
    ],
  ];
}

export const AUDITORS = [
  defineAuditor(
    'dynamodb-transactions',
    { variants: [{ clients: 3 }, { latencyMin: 10_000, latencyMax: 200_000 }] },
    (ledger) =>
      function* (moment) {
        yield* checkSentence(moment, listClaims(ledger));
        yield* checkMarks(moment.view.main, [...listFaultRules(ledger), ...listRules(ledger)]);
      },
  ),
];
