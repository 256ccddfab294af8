/** Where load comes from, when the words of a box don't say so. */
import { among, CLIENTS, ENTRANCES, isSource, ROUTERS, SERVICES, type BoxInContext } from '../surroundings.ts';
import { entering, othersSend, type Hint } from './hint.ts';

const SERVER = /\b(?:service|svc|api|server|back ?end|ec 2|ecs|cloud run|docker|vm|pod|heroku|vercel)|\b(?:py|js|sh)$/;
/** Servers that are the customers of this design. */
const CALLERS =
  /\b(?:client|caller|calling|upstream|internal|other|producer|product)s?\b|(?:services|servers|hosts|pods|instances)\b/;

const usesData = among(['database', 'key-value-store', 'search-index', 'cache']);
const isWayIn = (box: BoxInContext): boolean => among(ENTRANCES)(box) || box.callers.some(among(CLIENTS));

export const LOAD: readonly Hint[] = [
  {
    of: SERVICES,
    senses: { users: 12 },
    because: 'the arrows start there, so we take it for a source of load.',
    applies(box, all) {
      const { meaning, words, name, callees } = box;
      if (!isSource(box) || callees.some(usesData) || entering(box).some(({ other }) => other.meaning === 'operations'))
        return false;
      const hasUsers = othersSend(box, all, CLIENTS);
      if (SERVER.test(words)) {
        const isOneOfSeveral = callees.length === 1 && callees[0]!.callers.filter(isSource).length > 1;
        return CALLERS.test(name) || (!hasUsers && (isOneOfSeveral || callees.every(among(ROUTERS))));
      }
      const hasItsOwnWayIn =
        !meaning && callees.every((callee) => among(SERVICES)(callee) && callee.callers.length === 1);
      return !hasUsers || hasItsOwnWayIn || (meaning ? callees.every(isWayIn) : callees.some(isWayIn));
    },
    isConfirmed: ({ name }) => /^(?:client|caller|calling|upstream|producer)s? .*s$/.test(name),
  },
  {
    of: ['operations'],
    senses: { users: 20 },
    because: 'the arrows start there, and what it sends has a way in of its own.',
    applies: ({ id, name, arrows }) =>
      /\b(?:agent|collector|shipper)s?$/.test(name) &&
      arrows.every(({ from }) => from === id) &&
      arrows.some(({ other }) => among([...ROUTERS, 'service'])(other) && isSource(other)),
    isConfirmed: ({ name }) => /\bagents$/.test(name),
  },
  {
    of: ['log'],
    senses: { users: 12 },
    because: 'the arrows start there, and nothing else sends requests.',
    applies: (box, all) => box.weight <= 7 && isSource(box) && !othersSend(box, all, CLIENTS),
  },
  {
    of: ['worker'],
    senses: { users: 20 },
    because: 'it only uses a frontend, like a person.',
    applies: (box) => isSource(box) && box.callees.every(among(['frontend'])),
  },
  {
    of: ['outside-service'],
    senses: { users: 30 },
    because: 'nothing calls it, and it sends requests.',
    applies: (box, all) =>
      isSource(box) &&
      !box.callees.some(among(['users'])) &&
      (box.callees.some(among(ROUTERS)) || !othersSend(box, all, [...CLIENTS, 'network', undefined])),
  },
];
