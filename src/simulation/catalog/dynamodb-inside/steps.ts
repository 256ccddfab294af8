/** The numbered steps of a request to DynamoDB. Each attempt is a request of its own. */
import type { Attempt, InsideMessage, InsideNote } from '../../../engine/protocols/dynamodb-inside/messages.ts';
import type { Value } from '../../../engine/protocols/multi-paxos/messages.ts';
import type { Mark, RequestLook } from '../kit/views/architecture-requests.ts';
import { serviceEvent } from '../kit/views/architecture.ts';
import { FAILURES, sayCall } from './phrases.ts';

const of = ({ client, serial }: Attempt, mark: Mark): Mark => ({ request: `${client}.${serial}`, ...mark });
const ofRecord = (record: Value, mark: Mark): Mark => (record.kind === 'command' ? of(record.request, mark) : {});

export const STEPS: RequestLook<InsideMessage, InsideNote> = {
  markMessage(message, { from, to, nameOf }) {
    const [sender, receiver] = [nameOf(from), nameOf(to)];
    switch (message.type) {
      case 'request':
        return of(message, {
          text: `${receiver} authenticates it and checks the rate limit.`,
          word: `${OPERATIONS[message.command.op]}${message.command.op === 'set' ? `(${message.command.value})` : ''}`,
        });
      case 'lookup':
        return of(message, {
          text: message.isMiss
            ? `Cache miss: the router has to wait for ${receiver}.`
            : `The router refreshes its cached route from ${receiver}, without waiting.`,
          ...(message.isMiss && { word: 'cache miss' }),
        });
      case 'forward':
        return of(message, {
          text: message.isEventual
            ? `Any replica will do: it asks ${receiver}.`
            : `It needs the partition’s leader, and asks ${receiver}.`,
          word: message.isEventual ? 'any replica' : 'to the leader',
        });
      case 'Accept':
        return ofRecord(message.value, {
          text: `${sender} logs the write, and sends the record to its peers.`,
          word: 'replicate',
        });
      case 'result':
        return of(message, { text: `${sender} ${ANSWERS[message.basis].text}.`, word: ANSWERS[message.basis].word });
      case 'refusal': {
        const why = message.why === 'not-leader' ? 'it isn’t the leader' : FAILURES[message.why];
        return of(message, { text: `${sender} refuses: ${why}.`, tone: 'warning', word: 'refused' });
      }
      case 'response':
        return of(message, { text: `${receiver} gets 200 OK.`, word: '200 OK' });
      case 'error':
        return of(message, {
          text: `${receiver} gets an error: ${FAILURES[message.why]}.`,
          tone: 'warning',
          word: 'error',
        });
      case 'Heartbeat':
      case 'HeartbeatReply':
      case 'lookups':
      case 'routes':
      case 'membership-requests':
      case 'memberships':
      case 'standing':
      case 'publish':
      case 'offer':
        return undefined;
      default:
        return {};
    }
  },
  markNote(note, { node, nameOf }) {
    switch (note.note) {
      case 'called':
        return of(note, {
          begins: `${nameOf(node)}: ${sayCall(note, nameOf)}${note.attempt > 1 ? `, attempt ${note.attempt}` : ''}`,
        });
      case 'chosen':
        return ofRecord(note.value, { text: 'Two of three logs have the record on disk.', isCommit: true });
      case 'drops-election':
        return serviceEvent(`${nameOf(node)} starts no election: a peer still hears the leader.`);
      case 'replaced':
        return serviceEvent(`${nameOf(note.by)} joins the quorum in place of ${nameOf(note.member)}.`);
      case 'answered':
        return of(note, {
          ends:
            note.command.op === 'get'
              ? { text: `got ${note.value ?? 'nothing'}`, tone: 'plain' }
              : { text: 'OK', tone: 'good' },
        });
      case 'failed':
        return of(note, {
          ends: note.willRetry ? { text: 'failed', tone: 'warning' } : { text: 'gave up', tone: 'bad' },
          ...(note.why === 'no-router' && { text: 'No answer comes from the router.', tone: 'warning' }),
        });
      default:
        return undefined;
    }
  },
};

const OPERATIONS = { get: 'GetItem', set: 'PutItem', add: 'UpdateItem' };

const ANSWERS = {
  quorum: { text: 'acknowledges the write', word: 'committed' },
  lease: { text: 'holds a lease, so it answers without asking its peers', word: 'has lease' },
  copy: { text: 'answers from its own copy, which may be behind', word: 'own copy' },
};
