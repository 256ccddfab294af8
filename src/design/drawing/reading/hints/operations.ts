/** Deploys, monitoring and configuration, and the boxes that only sound like them. */
import { among, isSource, ROUTERS, SERVICES, type BoxInContext } from '../surroundings.ts';
import { entering, isDatabase, isWorker, type Hint } from './hint.ts';

const RELEASE = /\b(?:git|deploy|build|bundle|config|secret)/;
const DASHBOARD = /\b(?:grafana|kibana)\b/;

const isPlainlyOperations = ({ meaning, weight }: BoxInContext): boolean => meaning === 'operations' && weight >= 8;

export const OPERATIONS: readonly Hint[] = [
  {
    of: [...SERVICES, 'frontend'],
    senses: { operations: 5.5 },
    because: 'it has to do only with deploys and monitoring.',
    applies: ({ arrows }) => arrows.length > 0 && arrows.every(({ other }) => other.meaning === 'operations'),
  },
  {
    of: ['operations'],
    senses: { service: 6 },
    because: 'it takes calls, and has a database of its own.',
    applies: (box) =>
      entering(box).some(({ other }) => among([...ROUTERS, ...SERVICES])(other)) &&
      box.arrows.some(({ from, other }) => from === box.id && isDatabase(other)),
  },
  {
    of: ['operations'],
    senses: { service: 8 },
    because: 'requests pass through it.',
    applies(box) {
      const calls = box.arrows.filter(({ link, other }) => link.stroke === 'solid' && !isPlainlyOperations(other));
      const mayCall = (caller: BoxInContext): boolean => !RELEASE.test(box.words) || isWorker(caller);
      return (
        !isPlainlyOperations(box) &&
        calls.some(({ to, other }) => to === box.id && mayCall(other)) &&
        calls.some(({ from }) => from === box.id)
      );
    },
  },
  {
    of: ['operations'],
    senses: { service: 20 },
    because: 'people use it, and their queries reach a service only through it.',
    applies: ({ id, words, arrows }) =>
      DASHBOARD.test(words) &&
      arrows.some(({ to, other }) => to === id && other.meaning === 'users') &&
      arrows.some(({ from, other }) => from === id && other.meaning === 'service' && other.callers.length === 0),
    isConfirmed: () => true,
  },
  {
    of: ['operations'],
    senses: { note: 20 },
    because: 'the only way to some services leads through it, so requests pass it.',
    applies(box) {
      const solid = box.arrows.filter(({ link }) => link.stroke === 'solid');
      const isBehind = (other: BoxInContext): boolean => among(SERVICES)(other) && isSource(other);
      return (
        isPlainlyOperations(box) &&
        solid.some(
          ({ to, other }) => to === box.id && among([...ROUTERS, 'service'])(other) && other.callers.length > 0,
        ) &&
        solid.some(({ from, other }) => from === box.id && isBehind(other))
      );
    },
  },
];
