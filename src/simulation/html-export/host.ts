/** Runs inside a saved page, and answers its panel as the extension would. */
import { Channel, type MessagePort, type PanelModel } from '../../shared/contract/channel.ts';
import {
  simulationContract,
  type Notebook,
  type SimulationContract,
  type SimulationView,
} from '../../shared/contract/simulation.ts';
import { Throttle } from '../../shared/contract/throttle.ts';
import { UserError } from '../../shared/util/user-error.ts';
import { Playground } from '../playground/playground.ts';
import { methodsOfSession } from '../sessions/methods.ts';
import { definitionOfRun } from '../sessions/opening.ts';
import { resumedSession } from '../sessions/session.ts';
import type { PageRun } from './page.ts';

type Methods = PanelModel<SimulationContract>['methods'];

/** The panel offers none of these on a page. */
const NEED_THE_EDITOR = Object.fromEntries(
  Object.keys(simulationContract.methods).map((method) => [
    method,
    () => Promise.reject(new UserError('This only works in VS Code, with the extension Distributed Systems Mastery.')),
  ]),
) as unknown as Methods;

/** The shortest time between two updates of a job's progress. */
const PROGRESS_MS = 150;

export async function serve(run: PageRun, port: MessagePort, warn: (message: string) => void): Promise<void> {
  const session = resumedSession(await definitionOfRun(run), run.session, yieldToPage);
  const playground = run.play && (await Playground.open(session, run.play.script, yieldToPage, run.play.saved));
  let notebook: Notebook = { answers: {}, predictions: {}, bookmarks: [...(run.bookmarks ?? [])] };
  const named = async (view: Promise<SimulationView>): Promise<SimulationView> => ({
    ...(await view.then((shown) => playground?.complete(shown) ?? shown)),
    ...run.setting,
    notebook,
    isPage: true,
    // A search needs a thread, and more of the extension than a page has room for.
    bounds: null,
  });
  const methods: Methods = {
    ...NEED_THE_EDITOR,
    ...methodsOfSession(session, named),
    ...playground?.methods(named),
    setDown: (next) => {
      notebook = next;
      return named(session.snapshot());
    },
    configure: async (values) => {
      const view = await session.configure(values);
      notebook = { ...notebook, bookmarks: [] };
      return named(Promise.resolve(view));
    },
  };
  const channel = new Channel({
    contract: simulationContract,
    port,
    model: { state: () => named(session.snapshot()), methods, restoreData: () => undefined },
    onVersionMismatch: () => undefined,
    warn,
  });
  const updates = new Throttle(PROGRESS_MS, () => void channel.pushState());
  session.onJobChange(() => updates.trigger());
}

function yieldToPage(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve));
}
