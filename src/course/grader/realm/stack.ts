/** Finds the frames of the learner's own files in an error's stack. */
import type { StackFrame } from '../verdict.ts';

const FRAME = /^\s+at (?:(?:async )?(.*?) \()?(.*?):(\d+):(\d+)\)?$/;

/**
 * The frames of a stack trace that are in the learner's code.
 * @param files the script names of the learner's modules, and the path of each
 * @param respell as in `Program`
 * @returns innermost first
 */
export function parseFrames(
  stack: string,
  files: ReadonlyMap<string, string>,
  respell = (name: string): string => name,
): StackFrame[] {
  return stack.split('\n').flatMap((text) => {
    const match = FRAME.exec(text);
    const file = match && files.get(respell(match[2] ?? ''));
    if (!match || file === undefined || file === null) return [];
    // V8 names a timer's callback after its `this`, and QuickJS doesn't.
    return [
      {
        name: (match[1] ?? '').replace(/^new |^Timeout\.(?:<anonymous>)?/, ''),
        file,
        line: Number(match[3]),
        column: Number(match[4]),
      },
    ];
  });
}
