/** Makes the debugger stop in one call of the learner's code, and not in the earlier calls of the same method. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Sandbox } from '../job/sandbox.ts';
import type { GraderJob } from '../messages.ts';
import type { ExchangeLine } from '../realm/conversation.ts';

/**
 * Lets a call stop the debugger of a program in another language. Only the program can reach its debugger, so the event
 * says where to stop.
 */
export function makeStoppable(exchange: ExchangeLine): Pick<Sandbox, 'stopIn'> & { readonly marking: ExchangeLine } {
  let stops = false;
  return {
    marking(line) {
      const marked = stops ? `${line.slice(0, -1)},"stop":true}` : line;
      stops = false;
      return exchange(marked);
    },
    stopIn(_, call) {
      stops = true;
      return call();
    },
  };
}

/** Lets a call of TypeScript code stop the debugger, with a breakpoint that this process sets itself. */
export function createBreakpointHook({ root, program }: GraderJob): Pick<Sandbox, 'stopIn'> {
  if (root === null || program) return {};
  // Only a child that is being debugged may use the inspector.
  const { Session } = createRequire(process.execPath)('node:inspector') as typeof import('node:inspector');
  return {
    stopIn({ file, line, column }, call) {
      const session = new Session();
      session.connect();
      try {
        session.post('Debugger.enable');
        const url = pathToFileURL(join(root, file)).href;
        session.post('Debugger.setBreakpointByUrl', { url, lineNumber: line - 1, columnNumber: column - 1 });
        return call();
      } finally {
        session.disconnect();
      }
    },
  };
}
