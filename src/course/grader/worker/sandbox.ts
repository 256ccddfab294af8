/** The sandbox of a browser's worker. There is no `vm`, so each realm is an instance of QuickJS in WebAssembly. */
import type { Sandbox } from '../job/sandbox.ts';
import type { GraderJob } from '../messages.ts';
import { wrapModule } from '../realm/program.ts';
import { Realm } from '../realm/realm.ts';
import type { GradeRequest } from '../verdict.ts';
import { JobBudget } from './budget.ts';
import { compileBytecode } from './bytecode.ts';
import { SLOWDOWN } from './protocol.ts';
import { QuickJsEngine } from './quickjs-engine.ts';

/**
 * Opens the QuickJS sandbox in which the worker runs a job's code.
 * @param onOutOfMemory has to end the run, as the end of a child process would
 * @param onSlowCall gets a method that hasn't returned for a while, and undefined when the next call begins
 * @throws CodeError
 */
export async function openSandbox(
  { modules, entry }: GraderJob,
  limits: GradeRequest['limits'],
  onOutOfMemory: () => void,
  onSlowCall?: (method: string | undefined) => void,
): Promise<Sandbox> {
  let entered: string | undefined;
  const onEvent = (method: string | undefined): void => void (entered = method);
  const budget = new JobBudget(limits, onOutOfMemory, (isSlow) => onSlowCall?.(isSlow ? entered : undefined));
  const bytecode = await compileBytecode(modules);
  const files = new Map(modules.map(({ path }) => [path, path]));
  const engines = new WeakMap<Realm, QuickJsEngine>();
  return {
    slowdown: SLOWDOWN,
    async newRealm(output) {
      const engine = await QuickJsEngine.create(bytecode, budget);
      const realm = new Realm(
        { entry, files, locate: bytecode.locate, onEvent, start: (host) => engine.start(host, entry) },
        output,
      );
      engines.set(realm, engine);
      return realm;
    },
    // oxlint-disable-next-line no-eval -- A worker has no other way to give a script a name in stack traces.
    evaluate: ({ code }, name): unknown => (0, eval)(`${wrapModule(code)}\n//# sourceURL=${name}`),
    inTime(work) {
      try {
        work();
      } finally {
        // The test may have caught the error, or thrown another one because of it.
        budget.check();
      }
    },
    isInterrupted: async () => budget.isExceeded,
    watchRejections: (realm) => async () => engines.get(realm)?.unhandled() ?? [],
  };
}
