/** Reads from a Multi-Paxos trace who leads and what is chosen, and compares the picture with that. */
import { checkSteps } from '../story-steps.ts';
import { beginsStep, judgeClaims, judgeTally, namesIn, setIn, watchClients } from './claims.ts';

export const AUDITORS = [
  {
    simulator: 'multi-paxos',
    steps: 250,
    variants: [
      { nodes: 5 },
      { nodes: 4 },
      { snapshotInterval: 2 },
      ...[1, 2, 3, 4, 5, 6, 7].map((flaw) => ({ flaw })),
      { flaw: 8, snapshotInterval: 2 },
    ],
    start(values) {
      const run = new MultiPaxosRun(values.nodes);
      return {
        read: (event) => run.read(event),
        *check(moment) {
          yield* (moment.view.main.kind === 'log' ? checkLog : check)(run, moment.view);
          yield* checkSteps(moment, listSteps);
          yield* checkMajority(moment);
        },
      };
    },
  },
];

function textOf({ kind, request }) {
  if (kind === 'no-op') return kind;
  const { op, key, value } = request.command;
  return op === 'set' ? `${key}=${value}` : `${op} ${key}`;
}

class MultiPaxosRun {
  /** The highest ballot that has taken over, and its server. */
  latest = { ballot: 0 };
  /**
   * `acceptors` has the servers that have accepted each slot, ballot and value. `chosen` has the values that a majority
   * has accepted in each slot.
   */
  acceptors = new Map();
  chosen = new Map();
  clients = watchClients();
  step = { notes: {} };

  constructor(size) {
    // `slots` has the ballot and the value of a server's latest acceptance in each slot.
    this.servers = Array.from({ length: size }, () => ({
      role: 'down',
      highest: 0,
      executed: 0,
      slots: new Map(),
    }));
  }

  isMajority = ({ size }) => 2 * size > this.servers.length;
  isChosen = (slot, text) => this.chosen.get(slot)?.has(text) ?? false;

  read(event) {
    const { id, time, kind, node, payload } = event;
    const server = this.servers[node];
    this.clients.read(event);
    if (kind === 'note') return server && this.readNote(server, node, payload);
    if (!beginsStep(event, this.step)) return;
    const { from, message } = kind === 'deliver' ? payload : {};
    this.step = { first: id, time, node, message, notes: {}, highest: server?.highest };
    if (kind === 'start' && server) server.role = 'follower';
    if (kind === 'crash' && server) Object.assign(server, { role: 'down', executed: 0 });
    if (!server || message?.ballot !== server.ballot) return;
    if (message?.type === 'Promise' && server.role === 'candidate' && !server.promises.has(from))
      server.promises.set(
        from,
        message.entries.map((entry) => ({ ...entry, text: textOf(entry.value) })),
      );
    if (message?.type === 'Accepted' && server.role === 'leader') setIn(server.confirmed, message.slot).add(from);
  }

  readNote(server, id, note) {
    const { slot, ballot } = note;
    this.step.notes[note.note] ??= note;
    if (['campaign', 'promised', 'accepted'].includes(note.note)) server.highest = Math.max(server.highest, ballot);
    switch (note.note) {
      case 'campaign':
        return Object.assign(server, { role: 'candidate', ballot, promises: new Map([[id, []]]) });
      case 'took-over':
        if (ballot >= this.latest.ballot) this.latest = { ballot, id, promises: server.promises };
        server.promises.set(id, [...server.slots.values()]);
        return Object.assign(server, { role: 'leader', confirmed: new Map() });
      case 'preempted':
        return Object.assign(server, { role: 'follower' });
      case 'recovered':
        return Object.assign(server, { role: 'follower', executed: note.executed });
      case 'executed':
        return Object.assign(server, { executed: note.last });
      case 'transferred':
        return Object.assign(server, { executed: slot });
      case 'proposed':
        setIn(server.confirmed, slot).add(id);
        return Object.assign(this.step, { proposal: note.value });
      case 'accepted': {
        const text = textOf(
          server.role === 'leader' && this.step.proposal ? this.step.proposal : this.step.message.value,
        );
        server.slots.set(slot, { slot, ballot, text });
        if (this.isMajority(setIn(this.acceptors, `${slot} ${ballot} ${text}`).add(id)))
          setIn(this.chosen, slot).add(text);
      }
    }
  }
}

function* check(run, view) {
  const { nodes, table } = view.main;
  for (const node of nodes) yield* node.kind === 'client' ? run.clients.judge(view, node) : checkServer(run, node);
  const first = Number(table.columns[0]);
  for (const { name, node, cells, bar } of table.rows) {
    const { executed } = run.servers[node];
    if (executed >= first && bar !== executed - first + 1) yield `${name}'s bar isn't at ${executed}`;
    for (const [column, cell] of cells.entries())
      if (['✓', '✗'].includes(cell?.tag) && run.isChosen(first + column, cell.text) !== (cell.tag === '✓'))
        yield `${name} shows ${cell.tag} on ${cell.text} in slot ${first + column}, but a majority has${cell.tag === '✓' ? "n't" : ''} accepted it`;
  }
  yield* judgeClaims(view, rulesOf(run, view));
}

function listSteps({ subject, notes, idOf }) {
  const number = Number(subject);
  const findTakeover = (name) =>
    notes.findLast(({ note, node, ballot }) => note === 'took-over' && node === idOf(name) && ballot === number);
  const isProposal = (step, name, slots) =>
    step.all({ type: 'Accept', ballot: number, from: idOf(name) }) &&
    step.sent.every(({ slot }) => slots.includes(slot));
  return [
    [/^(\w+) began phase 1/, (step, name) => step.all({ type: 'Prepare', ballot: number, from: idOf(name) })],
    [/^(.+) had promised a higher ballot$/, (step, names) => step.all({ type: 'Preempted' }) && step.isFrom(names)],
    [/^(.+) promised$/, (step, names) => step.all({ type: 'Promise', ballot: number }) && step.isFrom(names)],
    [/^(\w+) took over/, (_, name) => findTakeover(name) !== undefined],
    [
      /^(\w+) proposed a no-op/,
      (step, name) =>
        isProposal(step, name, findTakeover(name).holes) && step.sent.every(({ value }) => value.kind === 'no-op'),
    ],
    [/^(\w+) proposed .+ again$/, (step, name) => isProposal(step, name, findTakeover(name).adopted)],
    [
      /^(\w+) sent .+ to (\w+)$/,
      (step, client, name) => step.all({ type: 'ClientRequest', from: idOf(client), to: idOf(name), fate: 'arrived' }),
    ],
    [
      /^(\w+) proposed it, without phase 1$/,
      (step, name) => step.all({ type: 'Accept', slot: number, from: idOf(name) }),
    ],
    [/^(.+) accepted it$/, (step, names) => step.all({ type: 'Accepted', slot: number }) && step.isFrom(names)],
    [
      /^(\w+) answered (\w+)$/,
      (step, name, client) =>
        step.all({ type: 'ClientReply', from: idOf(name), to: idOf(client) }) && step.sent[0].result,
    ],
  ];
}

/** A story counts a majority exactly if its leader has, and then the same servers. */
function* checkMajority({ view, trace, step }) {
  const { story } = view.main;
  const { id } = story?.steps.find(({ label }) => ['prepare', 'accept'].includes(label))?.arrows[0] ?? {};
  if (id === undefined) return;
  const { from, message } = trace.at(id).payload;
  const { promises, acceptors = promises } =
    trace
      .notesUntil(step)
      .find(
        ({ event, node, note }) =>
          event > id &&
          node === from &&
          ['took-over', 'chosen'].includes(note.note) &&
          note.ballot === message.ballot &&
          note.slot === message.slot,
      )?.note ?? {};
  const { nodes, needs, text } = story.majority;
  if (acceptors ? String(acceptors.toSorted()) !== String(nodes) : nodes.length >= needs)
    yield `“${text}” counts ${nodes}, but the leader counted ${acceptors}`;
}

function* checkLog(run, view) {
  const { rows, columns, arrows } = view.main;
  const slotAt = (column) => Number(columns[column]);
  const abbreviate = (text) => text.replace(/^set (\S+) /, '$1=').replace(/^(\w+ \S+) .*/, '$1');
  const reportsIn = (column) => [...run.latest.promises.values()].flat().filter(({ slot }) => slot === slotAt(column));
  for (const [index, { name, node, status, records, markers }] of rows.entries()) {
    for (const { column, text, detail } of records) {
      const place = `${name} shows ${text} in slot ${slotAt(column)}`;
      if (detail === '✓ chosen' && !run.isChosen(slotAt(column), abbreviate(text))) yield `${place} as chosen`;
      if (node !== undefined) continue;
      const isReported = reportsIn(column).some((report) => text === 'a value' || report.text === abbreviate(text));
      if (text === 'nothing' ? reportsIn(column).length > 0 : !isReported) yield `${place}, unlike the promises`;
      if (
        !arrows.some(
          (arrow) => arrow.from === index && arrow.column === column && rows[arrow.to].node === run.latest.id,
        )
      )
        yield `${place}, without an arrow to the leader`;
    }
    if (
      node === undefined &&
      !namesIn(view).lists(status.text.replace('from ', ''), new Set(run.latest.promises.keys()))
    )
      yield `${name} didn't come ${status.text}`;
    for (const { from, text } of markers.filter((marker) => marker.text.startsWith('superseded'))) {
      const own = run.servers[node].slots.get(slotAt(from));
      const isRival = (key) => key.startsWith(`${own.slot} `) && Number(key.split(' ')[1]) > own.ballot;
      if (![...run.acceptors.keys()].some(isRival)) yield `${name} shows “${text}”, but no later ballot has that slot`;
    }
  }
}

function* checkServer(run, node) {
  const { role, ballot, promises } = run.servers[node.node];
  const expected = role === 'leader' ? (ballot < run.latest.ballot ? '★ stale leader' : '★ leader') : role;
  const shown = node.caption?.text ?? 'down';
  if (shown !== expected) yield `${node.name} is "${expected}", but shows "${shown}"`;
  const tally = role === 'candidate' ? { count: promises.size, isEnough: run.isMajority(promises) } : undefined;
  yield* judgeTally(node, run.servers.length, tally);
}

function rulesOf(run, view) {
  const { idOf, lists } = namesIn(view);
  const { node, notes, highest } = run.step;
  const actor = run.servers[node];
  const listAcceptors = () => actor.confirmed.get(notes.chosen.slot);
  const reports = () => [...actor.promises.values()].flat();
  const slotsIn = (text) =>
    String(text)
      .split(/, | and /)
      .map(Number);
  const adoptsHighest = () => {
    const { adopted, holes } = notes['took-over'];
    const drawn = view.main.reasoning.lines
      .flatMap(({ strips = [] }) => strips)
      .find(({ name }) => name.endsWith(' now'));
    return [...adopted, ...holes]
      .sort((one, other) => one - other)
      .every((slot, column) => {
        const rivals = reports().filter((report) => report.slot === slot);
        const best = rivals.filter(({ ballot }) => rivals.every((other) => other.ballot <= ballot));
        const value =
          actor.slots.get(slot)?.ballot === actor.ballot ? actor.slots.get(slot).text : drawn?.cells[column].text;
        return (
          rivals.length === 0 ||
          (adopted.includes(slot) && (value === undefined || best.some(({ text }) => text === value)))
        );
      });
  };
  const isStale = ({ role, ballot }) => role === 'leader' && ballot < run.latest.ballot;
  return [
    [/^✓ It has promised no ballot above #(\d+)/, (ballot) => highest <= ballot],
    [/^✗ It had promised #(\d+), which is higher/, (ballot) => highest === ballot && ballot > run.step.message.ballot],
    [/^✓ It remembers its promise of #(\d+)/, (ballot) => ballot >= highest && ballot === notes.recovered.promised],
    [/^✗ It has forgotten its promise of #(\d+)/, (ballot) => ballot === highest && ballot > notes.recovered.promised],
    [/^✓ (.+?)(?: \(\d.*)? accepted it$/, (names) => lists(names, listAcceptors()) && run.isMajority(listAcceptors())],
    [/^✗ Only (.+) \(\d.* accepted it$/, (names) => lists(names, listAcceptors()) && !run.isMajority(listAcceptors())],
    [/knows that .+ is chosen in slot/, () => run.isMajority(listAcceptors())],
    [
      /^✓ No slot before it is open/,
      () => Array.from({ length: notes.chosen.slot - 1 }).every((_, offset) => run.chosen.has(offset + 1)),
    ],
    [
      /^✗ \w+ has no decision for slot (\d+) yet/,
      (slot) =>
        slot < notes.chosen.slot &&
        (slot > actor.executed || actor.executed >= notes.chosen.slot || !run.chosen.has(slot)),
    ],
    [/^✓ \w+ adopts the highest report/, adoptsHighest],
    [/^✗ \w+ ignores the highest report/, () => !adoptsHighest() || view.main.reasoning.columns === undefined],
    [
      /(?:report nothing|No promise reports anything) in slots? ([\d, and]*\d)/,
      (text) => !reports().some(({ slot }) => slotsIn(text).includes(slot)),
    ],
    [/The promises report nothing from slot (\d+) on/, (free) => reports().every(({ slot }) => slot < free)],
    [
      /^(\w+) took over in ballot #(\d+)/,
      (name, ballot) => run.latest.id === idOf(name) && run.latest.ballot === ballot,
    ],
    [/^(\w+) still acts as the leader/, (name) => isStale(run.servers[idOf(name)])],
  ];
}
