/** What the steps of the nonblocking commit protocols' stories claim. */
const STATES = {
  'no precommit': 'uncertain',
  'the precommit': 'precommitted',
  committed: 'committed',
  aborted: 'aborted',
  'restarted in doubt': 'recovering',
};

const finderOf =
  ({ notes, subject }) =>
  (name, node) =>
    notes.findLast((each) => each.note === name && each.transaction === subject && each.node === (node ?? each.node));

export function listThreePhaseSteps(run) {
  const { subject: transaction, idOf, story } = run;
  const find = finderOf(run);
  const isSuccessor = (name) => find('terminating').node === idOf(name);
  const listReported = () =>
    story.steps.filter(({ arrows }) => arrows.some(({ fate }) => fate === 'arrived')).map(({ text }) => text);
  return [
    [/^(.+) asked each to prepare$/, (step, name) => step.all({ type: 'prepare', transaction }) && step.isFrom(name)],
    [
      /^(.+?) (?:locked, and )?voted (yes|no)/,
      (step, names, vote) => step.all({ type: 'vote', transaction, yes: vote === 'yes' }) && step.isFrom(names),
    ],
    [/^No vote came from/, () => find('decided', find('began').node).why === 'a-vote-is-missing'],
    [
      /^(.+) (?:sent the precommit|passed the precommit on)$/,
      (step, name) => step.all({ type: 'precommit', transaction }) && step.isFrom(name),
    ],
    [
      /^(.+) acknowledged it$/,
      (step, names) => step.all({ type: 'acknowledgement', transaction, to: find('began').node }) && step.isFrom(names),
    ],
    [
      /^(.+) timed out, and asked the others$/,
      (step, name) => isSuccessor(name) && step.all({ type: 'state-request', transaction }),
    ],
    [/^(.+) timed out, and reached no other/, (step, name) => isSuccessor(name) && step.node === idOf(name)],
    [
      /^(.+) restarted, and learned of the (\w+)$/,
      (step, name, decision) =>
        step.all({ type: 'state', transaction, to: idOf(name), fate: 'arrived' }) &&
        find('decided', idOf(name)).decision === decision &&
        run.inputs.some(({ kind, node, id }) => kind === 'restart' && node === idOf(name) && id > find('began').id),
    ],
    [
      /^(.+?) (?:found (no precommit|a precommit|a decision|that all had crashed), and )?(?<!had )(commit|abort)t?ed$/,
      (step, name, finding, decision) => {
        const decided = find('decided', idOf(name));
        const isContradicted =
          finding === 'no precommit' &&
          isSuccessor(name) &&
          listReported().some((text) => text.endsWith('had the precommit'));
        return (
          decided.decision === decision &&
          (finding === 'no precommit') === (decided.why === 'termination' && decided.found === 'uncertain') &&
          !isContradicted &&
          (step.node === idOf(name) || step.all({ type: 'decision', transaction, decision, from: idOf(name) }))
        );
      },
    ],
    [
      /^(.+?) had (.+)$/,
      (step, names, state) =>
        step.all({ type: 'state', transaction, state: STATES[state], to: find('terminating').node }) &&
        step.isFrom(names),
    ],
  ];
}

export function listPaxosCommitSteps(run) {
  const { subject: transaction, idOf, notes } = run;
  const find = finderOf(run);
  const hasBallot = (name, test) =>
    notes.some(
      (each) => each.note === 'ballot' && each.transaction === transaction && each.node === idOf(name) && test(each),
    );
  return [
    [/^(.+) asked for votes$/, (step, name) => step.all({ type: 'prepare', transaction }) && step.isFrom(name)],
    [
      /^(.+) sent (yes|no) to every acceptor$/,
      (step, names, vote) =>
        step.all({ type: 'phase-2a', transaction, ballot: 0 }) &&
        step.isFrom(names) &&
        step.sent.every(({ proposals }) => (proposals[0].value === 'prepared') === (vote === 'yes')),
    ],
    [
      /^(.+) confirmed storing a vote$/,
      (step, names) => step.all({ type: 'phase-2b', transaction, ballot: 0 }) && step.isFrom(names),
    ],
    [
      /^(.+) accepted ballot (\d+)$/,
      (step, names, ballot) =>
        step.all({ type: 'phase-2b', transaction, ballot: Number(ballot) }) && step.isFrom(names),
    ],
    [
      /^(.+) was in doubt, and asked (.+)$/,
      (step, name, server) =>
        step.all({ type: 'inquiry', transaction, from: idOf(name), to: idOf(server), fate: 'arrived' }) &&
        hasBallot(server, ({ why }) => why === 'inquiry'),
    ],
    [/^(.+) timed out$/, (_, name) => hasBallot(name, ({ why }) => why === 'timeout')],
    [
      /^(.+) began ballot (\d+)/,
      (step, name, ballot) => step.all({ type: 'phase-1a', transaction, ballot: Number(ballot), from: idOf(name) }),
    ],
    [
      /^(.+) reported (the stored|no) votes$/,
      (step, names, found) =>
        step.all({ type: 'phase-1b', transaction }) &&
        step.isFrom(names) &&
        step.sent.every(({ accepted }) => accepted.length > 0 === (found !== 'no')),
    ],
    [
      /^(.+?) (ran phase 2, and )?announced the (\w+)$/,
      (step, name, isLater, decision) =>
        step.all({ type: 'decision', transaction, decision, from: idOf(name) }) &&
        find('chosen', idOf(name)).ballot > 0 === Boolean(isLater),
    ],
  ];
}

export function listGroupSteps({ subject: transaction, idOf, notes, inputs }, groupOf) {
  const hasLed = (node) => notes.some((each) => each.note === 'leader' && each.node === node);
  const isBetweenLeaders = (step, wanted) =>
    step.all({ ...wanted, transaction }) &&
    step.sent.every(({ from, to }) => hasLed(from) && hasLed(to) && groupOf(from) !== groupOf(to));
  return [
    [
      /^(.+) asked (.+) to prepare$/,
      (step, name, others) => isBetweenLeaders(step, { type: 'prepare' }) && step.isFrom(name) && step.isTo(others),
    ],
    [
      /^(.+) voted (yes|no)$/,
      (step, names, vote) => isBetweenLeaders(step, { type: 'vote', yes: vote === 'yes' }) && step.isFrom(names),
    ],
    [
      /^(.+) told (.+) to (\w+)$/,
      (step, name, others, decision) =>
        isBetweenLeaders(step, { type: 'decision', decision }) && step.isFrom(name) && step.isTo(others),
    ],
    [
      /^(.+) replicated the (vote|decision) with Raft$/,
      (step, names, kind) =>
        step.isFrom(names) &&
        step.sent.every(({ entries }) =>
          entries.some(
            ({ record }) => record?.transaction === transaction && (record.record === 'prepare') === (kind === 'vote'),
          ),
        ),
    ],
    [
      /^(?:(\w+) crashed, and )?(\w+) was elected( with the yes in its log)?$/,
      (step, old, name, hasYes) => {
        const began = notes.find((each) => each.note === 'began' && each.transaction === transaction);
        const election = notes.findLast((each) => each.note === 'leader' && each.node === idOf(name));
        const hasCrashed = inputs.some(
          ({ kind, node, id }) => kind === 'crash' && node === idOf(old) && id < election.id,
        );
        const isRefused = notes.some(
          (each) => each.note === 'refused' && each.transaction === transaction && each.node === step.node,
        );
        return (
          step.node === election.node &&
          election.id > began.id &&
          (!old || (hasCrashed && hasLed(idOf(old)))) &&
          !(hasYes && isRefused)
        );
      },
    ],
  ];
}
