/** Compiles code for QuickJS. Realms get bytecode, so they need no parser, and learner code has no `eval`. */
import { JSException, QuickJS } from 'quickjs-wasi';
import binary from 'quickjs-wasi/quickjs.wasm';
import { GUEST_FILE, guestSource } from '../realm/guest/source.ts';
import { codeError, PREFIX, wrapModule, type CompiledModule } from '../realm/program.ts';
import { parseFrames } from '../realm/stack.ts';
import type { StackFrame } from '../verdict.ts';
import { locateAll, MarkedModule } from './marked-module.ts';

declare const WebAssembly: { compile(bytes: Uint8Array): Promise<object> };

export interface Bytecode {
  /** The compiled WebAssembly module of QuickJS itself. */
  readonly wasm: object;
  readonly guest: Uint8Array;
  /** The wrapper of each of the learner's modules, by its path. */
  readonly modules: ReadonlyMap<string, Uint8Array>;
  /** Finds the frames of a stack in the modules' own code. */
  readonly locate: (frames: readonly StackFrame[]) => readonly StackFrame[];
}

/** Compiling QuickJS begins when the worker starts, which is often long before its job comes. */
const compiling = WebAssembly.compile(binary);

/**
 * Compiles a program's modules into QuickJS bytecode.
 * @throws CodeError
 */
export async function compileBytecode(modules: readonly CompiledModule[]): Promise<Bytecode> {
  const wasm = await compiling;
  const compiler = await QuickJS.create({ wasm });
  for (const module of modules) checkSyntax(compiler, module);
  const marked = new Map(modules.map(({ path, code }) => [path, new MarkedModule(code)]));
  return {
    wasm,
    guest: compiler.compile(guestSource, GUEST_FILE),
    modules: new Map(Array.from(marked, ([path, { script }]) => [path, compiler.compile(script, path)])),
    locate: (frames) => locateAll(frames, marked),
  };
}

function checkSyntax(compiler: QuickJS, { path, code }: CompiledModule): void {
  try {
    // Unlike `compile`, this tells where an error is. It makes the wrapper, and doesn't call it.
    compiler.evalCode(wrapModule(code), path).dispose();
  } catch (error) {
    if (!(error instanceof JSException)) throw error;
    const [{ line, column } = { line: 1, column: 1 }] = parseFrames(error.stack ?? '', new Map([[path, path]]));
    const location = { file: path, line, column: line === 1 ? Math.max(1, column - PREFIX.length) : column };
    throw codeError(error.message, location, code.split('\n')[line - 1] ?? '');
  }
}
