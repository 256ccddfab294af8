/** The dictionary of DynamoDB's inside. The replicas' election has the words of Multi-Paxos. */
import type { Reference } from '../../../shared/contract/simulation.ts';
import type { InsideMessage, InsideNote } from '../../../engine/protocols/dynamodb-inside/messages.ts';
import { wordsFrom } from '../kit/dictionary.ts';
import { inWords, percent, whole } from '../kit/format.ts';
import { flag, number, text } from '../kit/vocabulary.ts';
import { MULTI_PAXOS_ENTRIES } from '../multi-paxos/words.ts';
import { FAILURES, sayCall } from './phrases.ts';
import { INSIDE_FIELDS, roleOf, ROLES } from './view.ts';

const paper = (section: string): Reference => ({ source: 'Elhemali et al. 2022', section: `section ${section}` });

const OUTAGE: Reference = { source: 'AWS', section: 'summary of the DynamoDB disruption, September 2015' };

const NEEDS_MEMBERSHIP =
  'A server regularly renews its membership, the list of its partitions, with the metadata service. It serves only if the answer comes in time.';

const OPERATIONS = {
  pause: [
    'Membership requests are paused',
    'No server asks the metadata service. In this model, those that still serve continue to.',
  ],
  resume: ['Membership requests resume', 'Every server without a membership asks again.'],
  restart: ['All storage servers restart', 'A server needs its membership before it can serve.'],
  add: ['New storage servers start', 'A server needs its membership before it can serve.'],
} as const;

const { Prepare, Promise: promise, Preempted, CatchUp, Decided } = MULTI_PAXOS_ENTRIES.messages;
const { campaign, preempted, 'out-of-service': outOfService } = MULTI_PAXOS_ENTRIES.notes;

const CALL = [
  text('operation', '"write", "strong read" or "eventual read".'),
  number('attempt', 'Which attempt it is, from 1.'),
];

export const INSIDE_WORDS = wordsFrom<InsideMessage, InsideNote>({
  source: paper('3'),
  roles: ROLES,
  roleOf,
  fields: INSIDE_FIELDS,
  messages: {
    request: {
      meaning: 'An application calls DynamoDB.',
      label: sayCall,
      arrives: ({ receiver }) => [`${receiver} hashes the key, and finds its partition in the partition map.`],
    },
    forward: {
      title: 'forwarded request',
      meaning: 'A router sends a request to a storage node.',
      label: sayCall,
      arrives: ({ message, receiver }) => [
        message.isEventual
          ? 'Any storage replica can serve an eventually consistent read.'
          : `${receiver} serves this request only if it is the leader, and holds the lease.`,
      ],
    },
    result: {
      meaning: 'A storage node has served a request.',
      answers: 'forward',
      arrives: ({ receiver }) => [`${receiver} passes the result on to the application.`],
    },
    refusal: {
      meaning: 'A storage node can’t serve a request.',
      answers: 'forward',
      arrives: ({ sender, receiver }) => [
        `If ${sender} names another leader, ${receiver} asks that one. Otherwise the application gets an error.`,
        paper('6.6'),
      ],
    },
    response: {
      meaning: 'A request has succeeded.',
      label: () => '200 OK',
      answers: 'request',
      arrives: ({ receiver }) => [`${receiver}’s request has succeeded.`],
    },
    error: {
      meaning: 'A request has failed. A write may commit anyway.',
      answers: 'request',
      arrives: ({ message }) => [`The request has failed: ${FAILURES[message.why]}.`],
    },
    lookup: {
      meaning: 'A router asks where the partition is.',
      arrives: ({ message, sender }) => [
        message.isMiss
          ? `${sender} can’t route its request without this answer.`
          : `${sender} only refreshes its cache. No request waits for this.`,
        paper('6.6'),
      ],
    },
    route: {
      meaning: 'The partition’s replicas and leader, if the lookup succeeded.',
      label: ({ route }) => (route ? 'route' : 'no route'),
      answers: 'lookup',
      arrives: ({ message, receiver }) => [
        message.route ? `${receiver} caches the route, unless it has a newer one.` : 'The lookup has failed.',
        paper('6.6'),
      ],
    },
    publish: {
      title: 'map update',
      meaning: 'The leader reports the partition’s members.',
      arrives: () => [
        'Storage nodes are the authority on who has a partition. The map only follows them.',
        paper('6.6'),
      ],
    },
    lookups: {
      title: 'other lookups',
      meaning: 'One second of a router’s lookups for other tables.',
      label: ({ count }) => `${whole(count)} lookups`,
      arrives: ({ receiver }) => [`${receiver} answers as many as it has capacity for.`, paper('6.6')],
    },
    routes: {
      title: 'other routes',
      meaning: 'The answers to those lookups.',
      answers: 'lookups',
      arrives: ({ message }) => [`${percent(message.share)} of the lookups were answered.`, paper('6.6')],
    },
    Accept: {
      title: 'log record',
      meaning: 'The leader replicates a record of the write-ahead log.',
      label: ({ slot }) => `log record ${slot}`,
      arrives: ({ receiver }) => [
        `${receiver} appends it to its write-ahead log, unless it knows of a later election.`,
      ],
    },
    Accepted: {
      title: 'record persisted',
      meaning: 'A replica has a log record on disk.',
      answers: 'Accept',
      arrives: ({ receiver }) => [`${receiver} has the record too, so it needs only one such answer.`],
    },
    Heartbeat: {
      title: 'heartbeat',
      meaning: 'The leader asks to renew its lease, and says what is committed.',
      arrives: ({ sender, receiver }) => [`${receiver} hears that ${sender} is alive.`],
    },
    HeartbeatReply: {
      title: 'heartbeat reply',
      meaning: 'A replica still follows the leader.',
      answers: 'Heartbeat',
      arrives: ({ receiver }) => [`${receiver} can keep a lease only while such replies arrive.`],
    },
    'leader-check': {
      title: 'leader check',
      meaning: 'A follower asks its peers whether they hear the leader.',
      arrives: ({ sender }) => [`${sender} hears no leader, but its own link may be at fault.`, paper('6.2')],
    },
    'leader-health': {
      title: 'leader health',
      meaning: 'Whether a peer hears the leader.',
      answers: 'leader-check',
      arrives: ({ message, sender }) => [
        message.isHealthy ? `${sender} says that the leader is healthy.` : `${sender} hears no leader either.`,
        paper('6.2'),
      ],
    },
    Prepare,
    Promise: promise,
    Preempted,
    CatchUp,
    Decided,
    'needs-tree': {
      title: 'repair request',
      meaning: 'The partition lacks a storage replica.',
      arrives: ({ receiver }) => [`${receiver} has the missing storage replica rebuilt.`],
    },
    'membership-requests': {
      title: 'membership requests',
      meaning: 'One second’s requests of the storage fleet.',
      label: ({ count }) => `${whole(count)} membership requests`,
      fields: ({ megabytes }) => [{ label: 'megabytes', value: whole(megabytes) }],
      arrives: ({ receiver }) => [`${receiver} sends each server the list of its partitions.`, OUTAGE],
    },
    memberships: {
      meaning: 'The answers to a second’s membership requests.',
      arrives: () => ['A server whose answer took too long stops serving, and asks again.', OUTAGE],
    },
    standing: {
      title: 'membership status',
      meaning: 'Tells a storage node how its own membership request went.',
      arrives: ({ receiver }) => [`${receiver} is one of the fleet’s servers, and serves only with a membership.`],
    },
    rebuild: {
      title: 'repair order',
      meaning: 'Autoadmin has the next part of the B-tree copied.',
      arrives: ({ message, receiver }, nameOf) => [
        `${receiver} sends the next part to ${nameOf(message.target)}.`,
        paper('5.1'),
      ],
    },
    part: {
      title: 'copied data',
      meaning: 'One second’s worth of the log or the B-tree.',
      label: ({ of }) => `part of the ${of}`,
      arrives: () => ['The recent log takes seconds to copy, and the B-tree minutes.', paper('5.1')],
    },
    ready: {
      title: 'copy complete',
      meaning: 'A node has copied enough to join the group.',
      arrives: ({ sender }) => [`${sender} can take its zone’s place in the group.`, paper('5.1')],
    },
    offer: {
      title: 'offer to rejoin',
      meaning: 'A node with the B-tree has no leader, and tells the other node of its zone.',
      arrives: ({ sender, receiver }) => [
        `If ${receiver} is only a log replica, it hands its place back to ${sender}.`,
      ],
    },
    'hand-back': {
      title: 'request to hand back',
      meaning: 'A log replica asks the leader to bring back the replica that it replaced.',
      arrives: () => ['The returned replica still has its B-tree, so it needs only the records that it missed.'],
    },
  },
  notes: {
    called: {
      meaning: 'An application makes an attempt at a request.',
      fields: CALL,
      happens: (call, node, nameOf) => [
        `${node} sends ${sayCall(call, nameOf)}`,
        call.attempt > 1 ? 'The SDK retries. To DynamoDB, this is a new request.' : 'Any router can take it.',
      ],
    },
    answered: {
      meaning: 'An application’s request has succeeded.',
      fields: [...CALL, number('value', 'The item’s value.')],
      happens: ({ command, value, attempt }, node, { word }) => [
        `${node} is told that ${word(command.key)} = ${value ?? 'nothing'}`,
        attempt > 1
          ? `The SDK retried after each failure, and it took ${attempt} attempts.`
          : 'The first attempt succeeded.',
      ],
    },
    failed: {
      meaning: 'An attempt has failed.',
      fields: [
        text('why', `${inWords(Object.keys(FAILURES), 'or')}.`),
        flag('willRetry', 'Whether another attempt follows.'),
      ],
      happens: ({ why, willRetry }, node) => [
        `${node}’s attempt fails: ${FAILURES[why]}`,
        willRetry ? 'The SDK will retry.' : 'The SDK gives up, and the application gets the error.',
      ],
    },
    chosen: {
      meaning: 'The leader knows that a log record is committed.',
      fields: [number('slot', 'The record’s position in the log.')],
      happens: ({ slot, acceptors }, node, nameOf) => [
        `${node} commits log record ${slot}`,
        `${inWords(acceptors.map(nameOf), 'and')} have it on disk, so every later leader will find it.`,
      ],
    },
    'misses-leader': {
      meaning: 'A follower has stopped getting heartbeats.',
      happens: (_, node) => [
        `${node} hears no leader`,
        'The leader may be down, or only the link to it.',
        paper('6.2'),
      ],
    },
    'drops-election': {
      meaning: 'A follower starts no election, because a peer hears the leader.',
      happens: (_, node) => [
        `${node} starts no election`,
        'A peer still hears the leader. An election would stop writes for nothing.',
        paper('6.2'),
      ],
    },
    campaign,
    elected: {
      meaning: 'A replica has won an election.',
      happens: (_, node) => [
        `${node} is elected leader`,
        'The old leader may still be alive, and serve reads until its lease expires.',
        paper('6.2'),
      ],
    },
    'takes-over': {
      meaning: 'A new leader begins to serve.',
      happens: (_, node) => [
        `${node} begins to serve`,
        'It asks its peers for a lease, and takes writes and strongly consistent reads.',
      ],
    },
    'lease-expired': {
      meaning: 'A leader couldn’t renew its lease.',
      happens: (_, node) => [
        `${node}’s lease expires`,
        'It may have been replaced, so it refuses writes and strongly consistent reads.',
      ],
    },
    preempted,
    copied: {
      meaning: 'A storage node has finished a copy.',
      fields: [text('what', '"log" or "B-tree".')],
      happens: ({ what }, node) => [
        `${node} has copied the ${what}`,
        what === 'log'
          ? 'That is enough to count toward the write quorum.'
          : 'With the items, it can serve reads and lead.',
        paper('5.1'),
      ],
    },
    replaced: {
      meaning: 'The group has replaced a silent replica, or taken a returned one back.',
      happens: ({ member, by }, _, nameOf) => [
        `${nameOf(by)} replaces ${nameOf(member)}`,
        'New writes go to three logs again.',
        paper('6.1'),
      ],
    },
    overloaded: {
      meaning: 'Routers ask for more lookups than the metadata service can answer.',
      happens: (_, node) => [
        `${node} is overloaded`,
        'A cold router needs a lookup for nearly every request.',
        paper('6.6'),
      ],
    },
    'servers-unavailable': {
      meaning: 'The first servers of the storage fleet stop serving.',
      happens: () => ['Storage servers stop serving', NEEDS_MEMBERSHIP, OUTAGE],
    },
    'mostly-unavailable': {
      meaning: 'More than half of the storage fleet has stopped serving.',
      happens: () => ['Most storage servers have stopped serving', NEEDS_MEMBERSHIP, OUTAGE],
    },
    'fleet-recovered': {
      meaning: 'All servers of the storage fleet serve again.',
      happens: () => ['All storage servers serve again', 'Each has its membership, so none retries.', OUTAGE],
    },
    'fleet-operated': {
      meaning: 'An operator has acted on the storage fleet.',
      fields: [text('action', 'pause, resume, restart or add.')],
      happens: ({ action }) => OPERATIONS[action],
    },
    scaled: {
      meaning: 'An operator has tried to add capacity to the metadata service.',
      fields: [flag('isDone', 'Whether it worked.')],
      happens: ({ isDone }) =>
        isDone
          ? ['The metadata service has more capacity', 'It had time for the administrative request.', OUTAGE]
          : ['The request to add capacity times out', 'It goes to the metadata service, like any other.', OUTAGE],
    },
    'out-of-service': outOfService,
  },
  timers: {
    heartbeat: { meaning: 'The leader sends heartbeats.' },
    election: { meaning: 'A follower has heard no leader for too long.' },
    lease: { meaning: 'A lease ends, or a successor’s wait for it.' },
    upkeep: { meaning: 'A storage node reports to the map, and continues repairs.' },
    second: { meaning: 'A router sends a second’s lookups for other tables.' },
    renewal: { meaning: 'The storage fleet sends a second’s membership requests.' },
    timeout: { meaning: 'A router gives up on a request.', of: 'application' },
    retry: { meaning: 'An application stops waiting, or retries.' },
  },
  milestones: {
    answered: ({ command }) => ({ text: command.op === 'get' ? 'read done' : 'write done', tone: 'good' }),
    failed: ({ willRetry }) => (willRetry ? undefined : { text: 'request fails', tone: 'bad' }),
    'drops-election': () => ({ text: 'no election', tone: 'good' }),
    elected: (_, node) => ({ text: `${node} elected`, tone: 'warning' }),
    'takes-over': (_, node) => ({ text: `${node} serves`, tone: 'good' }),
    'lease-expired': () => ({ text: 'lease expires', tone: 'bad' }),
    replaced: ({ by }, _, nameOf) => ({ text: `${nameOf(by)} joins`, tone: 'good' }),
    overloaded: () => ({ text: 'overload', tone: 'bad' }),
    'mostly-unavailable': () => ({ text: 'outage', tone: 'bad' }),
    'fleet-recovered': () => ({ text: 'recovery', tone: 'good' }),
  },
  routine: {
    messages: [
      'Heartbeat',
      'HeartbeatReply',
      'publish',
      'lookups',
      'routes',
      'needs-tree',
      'rebuild',
      'part',
      'offer',
      'membership-requests',
      'memberships',
      'standing',
    ],
  },
});
