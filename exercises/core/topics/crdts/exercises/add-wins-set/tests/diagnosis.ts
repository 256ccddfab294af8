/** Describes a wrong cart by what the devices knew. The learner's state is opaque, so causes are only suspected. */
import { type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Expected } from './devices.ts';

export type Symptom = 'missing' | 'extra';

export type Action =
  | { readonly kind: 'add' | 'remove'; readonly item: string }
  | { readonly kind: 'restart' }
  | {
      readonly kind: 'merge';
      readonly from: string;
      readonly own: Expected;
      readonly other: Expected;
      readonly event: Found;
    };

interface Diagnosis {
  readonly message: string;
  readonly hint: string;
}

export function diagnose(device: string, action: Action, item: string, symptom: Symptom): Diagnosis {
  if (action.kind === 'merge') {
    const { message, hint } = diagnoseMerge(action.own, action.other, item, symptom);
    return { message: `The ${device} merged a state of the ${action.from}, and ${message}`, hint };
  }
  const outcome = `"${item}" is ${symptom === 'missing' ? 'missing from' : 'in'} the ${device}’s cart`;
  if (action.kind === 'restart')
    return {
      message: `After a restart, ${outcome}. A restart must not change the items.`,
      hint: 'Does the constructor restore everything that state() returned, including the additions of other devices?',
    };
  const message = `After ${action.kind}("${action.item}"), ${outcome}.`;
  if (item !== action.item)
    return { message, hint: `${action.kind}() may only affect the item with exactly this name, on this device.` };
  return {
    message,
    hint:
      action.kind === 'add'
        ? 'Does something hide the new addition, such as an earlier removal of the item?'
        : 'Does remove() drop every addition of the item that is here, whichever device made it?',
  };
}

function diagnoseMerge(own: Expected, other: Expected, item: string, symptom: Symptom): Diagnosis {
  const additionsIn = ({ here }: Expected) => [...here].filter((addition) => addition.item === item);
  const [ours, theirs] = [additionsIn(own), additionsIn(other)];
  if (symptom === 'extra') {
    if (ours.length > 0)
      return {
        message: `still has "${item}". That state has seen it being added and removed, so it has to go.`,
        hint: 'Does merge() drop each addition that the other state has seen but no longer holds? Decide for each addition, not for the item as a whole.',
      };
    return {
      message: `"${item}" came back, although the device already knew of its removal.`,
      hint: 'merge() may only take additions that this device has never seen. Does it check that, and can the record of what was seen ever shrink?',
    };
  }
  if (ours.some((addition) => other.here.has(addition)))
    return {
      message: `lost "${item}", although both hold the same addition of it.`,
      hint: 'An addition that both sides hold stays, even though both have seen it. Does merge() check for that, comparing additions by content?',
    };
  if (ours.some((addition) => !other.seen.has(addition)))
    return {
      message: `lost "${item}". That state has never seen one of its additions, so it can’t have removed that one.`,
      hint: 'merge() may only drop an addition that the other state has seen. Does it ask the other state’s record, for the device that made the addition?',
    };
  return {
    message: `lacks "${item}". That state holds an addition of it by the ${theirs.findLast((addition) => !own.seen.has(addition))?.device} that is new here.`,
    hint: 'Is the new addition taken for one that was already seen? Does add() always use a fresh number, and does merge() decide by what was seen before the merge?',
  };
}
