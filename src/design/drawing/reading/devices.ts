/** People and their devices are often drawn as separate boxes. Load comes from the one that makes the calls. */
import type { DrawnCall } from './call.ts';
import { assumedNumbers, overrideNumbers, settingsIn } from './numbers.ts';
import type { BoxReading } from './reading.ts';

/**
 * The boxes, with the users' load on their devices. In `Users --> Browser --> API`, the browser sends the users'
 * requests. They mustn't count twice.
 */
export function onDevices(boxes: readonly BoxReading[], calls: readonly DrawnCall[]): readonly BoxReading[] {
  const result = new Map(boxes.map((box) => [box.id, box]));
  const isUsers = (id: string): boolean => boxes.some((box) => box.id === id && box.kind === 'users');
  const sends = (id: string): boolean => calls.some(({ arrow }) => arrow?.from === id);
  for (const person of boxes) {
    if (person.kind !== 'users' || sends(person.id)) continue;
    const ends = new Set([person.id]);
    for (const id of ends)
      for (const { edge } of calls) if (edge.from === id && !sends(id) && isUsers(edge.to)) ends.add(edge.to);
    const devices = [...result.values()].filter(({ id, kind }) => kind === 'users' && ends.has(id) && sends(id));
    const { id, label, line } = person;
    const isRecipient = calls.some(({ arrow }) => arrow?.to === id);
    const isConnected = calls.some(({ edge }) => edge.from === id || edge.to === id);
    if (devices.length === 0 && (isRecipient || !isConnected)) continue;
    const names = devices.map((device) => `"${device.label}"`).join(' and ');
    const why = names ? `Its requests come from ${names}.` : 'It sends no requests to a component.';
    result.set(id, isRecipient ? { ...person, why } : { id, label, line, why, isGuess: false, numbers: [] });
    const given = settingsIn(person.numbers, assumedNumbers('users'));
    const handed = person.numbers
      .filter(({ name }) => name in given)
      .map((number) =>
        ['rate', 'connections'].includes(number.name)
          ? { ...number, value: Number(number.value) / devices.length }
          : number,
      );
    for (const device of devices) {
      const own = device.numbers.filter(({ isStated }) => isStated);
      result.set(device.id, { ...device, numbers: overrideNumbers(device.numbers, [...handed, ...own]) });
    }
  }
  return [...result.values()];
}
