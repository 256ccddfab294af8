import * as grading from '../grading/index.ts';
import type { Cases, ResultShapes } from '../grading/api.ts';
import { guardCase } from '../grading/result-shapes.ts';
import { TESTS_ENTRY } from '../messages.ts';
import { resolveImport, type CompiledModule } from '../realm/program.ts';
import type { Sandbox } from './sandbox.ts';
import { isEnd } from './unfit.ts';

type Exports = Record<string, unknown>;
type Wrapper = (exports: Exports, require: (specifier: string) => Exports, module: { exports: Exports }) => void;

/**
 * Evaluates an exercise's tests in the main realm.
 * @throws Error that says what is wrong with them
 */
export function loadTests(modules: readonly CompiledModule[], sandbox: Pick<Sandbox, 'evaluate'>): Cases {
  const { default: cases, resultShapes } = evaluateTests(modules, sandbox);
  if (typeof cases !== 'object' || cases === null)
    throw new Error(`${TESTS_ENTRY} has to export default cases({ … }).`);
  if (!resultShapes) return cases as Cases;
  return Object.fromEntries(
    Object.entries(cases as Cases).map(([id, body]) => [id, guardCase(body, resultShapes as ResultShapes, isEnd)]),
  );
}

/** Returns the exports of the tests' entry. */
export function evaluateTests(modules: readonly CompiledModule[], sandbox: Pick<Sandbox, 'evaluate'>): Exports {
  const wrappers = new Map(modules.map((module) => [module.path, sandbox.evaluate(module, `exercise:${module.path}`)]));
  const loaded = new Map<string, { exports: Exports }>();

  const load = (path: string): Exports => {
    const known = loaded.get(path);
    if (known) return known.exports;
    const wrapper = wrappers.get(path) as Wrapper | undefined;
    if (!wrapper) throw new Error(`The exercise has no ${path}.`);
    const module = { exports: {} as Exports };
    loaded.set(path, module);
    const require = (specifier: string): Exports => {
      if (specifier === 'dsim/grading') return grading;
      const target = resolveImport(path, specifier, wrappers);
      if (target === undefined)
        throw new Error(`${path} imports "${specifier}"; tests import their own files and "dsim/grading".`);
      return load(target);
    };
    wrapper(module.exports, require, module);
    return module.exports;
  };

  return load(TESTS_ENTRY);
}
