/** Boxes that pass each request on to one of several, and those that only sound like it. */
import { among, isEndOfAService, isLeaf, ROUTERS, SERVICES } from '../surroundings.ts';
import { isHolder, STORES, type Hint } from './hint.ts';

export const ROUTING: readonly Hint[] = [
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
      const names = new Set(callees.map(({ words }) => words.replace(/ \d+\b| [a-z]$/g, '')));
      const hasPods = callees.every(({ words }) => /\bpod/.test(words));
      const isService = (hasPods ? /\b(?:service|svc)\b/ : /^(?:k8s |kubernetes )?(?:service|svc)\b/).test(name);
      const mayBalance = !meaning || isService || /\b(?:router|dispatcher)$/.test(name);
      return mayBalance && callees.length > 1 && names.size === 1 && callees.every(among(['service']));
    },
  },
  {
    of: ['gateway'],
    senses: { note: 14 },
    because: 'nothing is behind it, so it is a feature of the gateway that leads to it.',
    applies: (box) => isLeaf(box) && box.callers.every(among(['gateway'])),
  },
  {
    of: ['gateway'],
    senses: { 'outside-service': 5 },
    because: 'only your services call it, and nothing is behind it.',
    applies: isEndOfAService,
  },
  {
    of: ['balancer'],
    senses: { balancer: -6 },
    because: 'nothing is behind it, so it answers requests itself.',
    applies: (box) => isLeaf(box) && /nginx|caddy/.test(box.words) && box.callers.some(among([...ROUTERS, 'cdn'])),
  },
];
