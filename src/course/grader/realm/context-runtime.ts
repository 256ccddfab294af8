/** Runs JavaScript in a `vm` context with a microtask queue of its own. */
import * as inspector from 'node:inspector';
import { constants, createContext, Script } from 'node:vm';
import type { ContextGuest, HostBridge } from './bridge.ts';
import { GUEST_FILE, guestSource } from './guest/source.ts';
import { codeError, PREFIX, wrapModule, type CompiledModule } from './program.ts';
import type { RealmProgram, Runtime } from './runtime.ts';

export interface ScriptProgram extends RealmProgram {
  /** Each script evaluates to a wrapper: `(exports, require, module) => void`. */
  readonly scripts: ReadonlyMap<string, Script>;
}

const guestScript = new Script(guestSource, { filename: GUEST_FILE });
/**
 * An empty script that drains the microtask queue. The context runs its microtasks whenever one of its scripts ends.
 */
const drainScript = new Script('', { filename: GUEST_FILE });

/**
 * Compiles a program's modules into V8 scripts.
 * @param nameOf the name of a module's script. For a debugger, it is the file's address on disk
 * @throws CodeError
 */
export function compileProgram(
  modules: readonly CompiledModule[],
  entry: string,
  nameOf: (path: string) => string,
): ScriptProgram {
  const scripts = new Map<string, Script>();
  const files = new Map<string, string>();
  for (const { path, code } of modules) {
    const filename = nameOf(path);
    files.set(filename, path);
    scripts.set(path, compileModule({ path, code }, filename));
  }
  const program: ScriptProgram = {
    entry,
    scripts,
    files,
    start: (host) => startInContext(program, host),
  };
  return program;
}

/**
 * Compiles one module into a V8 script.
 * @throws CodeError
 */
export function compileModule({ path, code }: CompiledModule, filename: string): Script {
  try {
    return new Script(wrapModule(code), { filename, columnOffset: -PREFIX.length });
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    // V8 starts the stack with the position: `file:line`, the line itself, and a caret below the column.
    const [head = '', text = '', caret = ''] = (error.stack ?? '').split('\n');
    const line = Number(/:(\d+)$/.exec(head)?.[1] ?? 1);
    throw codeError(error.message, { file: path, line, column: Math.max(0, caret.indexOf('^')) + 1 }, text);
  }
}

function startInContext(program: ScriptProgram, host: HostBridge): Runtime {
  const context = createContext(constants.DONT_CONTEXTIFY, {
    name: 'learner code',
    microtaskMode: 'afterEvaluate',
    codeGeneration: { strings: false, wasm: false },
  });
  const assemble = guestScript.runInContext(context) as (
    host: HostBridge,
    entry: string,
    sealed: boolean,
  ) => ContextGuest;
  // A debugger defines names on the global object when it evaluates something.
  const sealed = inspector.url() === undefined;
  const guest: ContextGuest = { ...assemble(host, program.entry, sealed) };
  for (const [path, script] of program.scripts) guest.define(path, script.runInContext(context));
  return {
    ...guest,
    drain: () => void drainScript.runInContext(context),
    // Only a stack overflow gets past the guest's own handlers. The error may belong to the guest's realm, so it isn't
    // looked at.
    faultOf: () => undefined,
    stackAt(called) {
      const here = { stack: '' };
      // Stack traces are short, and the host's own frames would fill them.
      Error.captureStackTrace(here, called);
      return here.stack;
    },
  };
}
