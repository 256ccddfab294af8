/** Boxes that pass each request on to one of several, and those that only sound like it. */
import { withoutNumber } from '../labels.ts';
import { among, isCalledOnlyBy, isEndOfAService, ROUTERS, SERVICES } from '../surroundings.ts';
import { isHolder, STORES, type Hint } from './hint.ts';

/** Code that stands for one of several implementations. */
const CHOOSES = /\b(?:rout(?:er|ing)|select(?:ion|or)|switch|port|interface|contract|strategy|factory)$/;

export const ROUTING: readonly Hint[] = [
  {
    of: [...SERVICES, 'outside-service', 'frontend', 'users'],
    senses: { balancer: 14 },
    because: 'it is named like a choice, so each request takes only one of its arrows.',
    applies: (box) =>
      [box.name, box.words].some((words) => CHOOSES.test(words)) &&
      isCalledOnlyBy(box, among([...SERVICES, ...ROUTERS, 'worker', 'function'])) &&
      box.callees.length > 1 &&
      box.callees.every(among([...SERVICES, 'outside-service'])),
  },
  {
    of: [...SERVICES, 'outside-service'],
    senses: { balancer: 14 },
    because: 'it is drawn as a diamond, so each request takes only one of its arrows.',
    applies: ({ shape, callees }) =>
      shape === 'diamond' && callees.length > 1 && (callees.every(among(STORES)) || !callees.some(isHolder)),
  },
  {
    of: [...SERVICES, 'network'],
    senses: { balancer: 14 },
    because: 'it leads only to copies of one server.',
    applies({ meaning, name, callees }) {
      const names = new Set(callees.map(({ words }) => withoutNumber(words)));
      const mayBalance =
        !meaning || /^(?:k8s |kubernetes |cluster ip )?(?:service|svc)\b|\b(?:router|dispatcher)$/.test(name);
      return (
        mayBalance &&
        callees.length > 1 &&
        names.size === 1 &&
        callees.every(({ words }) => /\b(?:pod|instance|server)\b/.test(words))
      );
    },
  },
  {
    of: ['gateway'],
    senses: { 'outside-service': 5 },
    because: 'only your services call it, and nothing is behind it.',
    applies: isEndOfAService,
  },
];
