/** Home: a welcome for newcomers or a student's classes, and then the plan. Until then, no plan is loaded or built. */
import { isClass } from '../../../course/pack/classes.ts';
import { hasOnlyPlayed } from '../../../course/progress/levels.ts';
import type { HomeContract } from '../../../shared/contract/course/home.ts';
import { commandId } from '../commands.ts';
import { describeShortcut } from '../course/shortcuts.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import { watchCode } from '../exercises/code-watch.ts';
import type { PanelContent } from '../panels/content.ts';
import { HomeActions } from './actions.ts';
import { firstLevelOf, hostLevel } from './first-level.ts';
import type { HomeServices } from './services.ts';

/** The shortcuts on a newcomer's Home. */
const MORE_PRACTICE = ['codingExercises', 'findRace', 'drawDesign'] as const;

export function homeContent(services: HomeServices): PanelContent<HomeContract> {
  const { vscode, course, progress, plan, written, work, copies } = services;
  const disposables = new Disposables();
  const changed = disposables.add(new vscode.EventEmitter<void>());
  for (const source of [course, progress, plan]) disposables.add(source.onDidChange(() => changed.fire()));
  let watching: Disposable | undefined;
  const actions = new HomeActions(vscode, services.next);
  const { methods, figureOf } = hostLevel(services, actions, disposables);
  let hasChosen = false;
  const hasWorked = (): boolean => Object.keys(written.all).length > 0 || work.all().length > 0;
  /** A candidate who leaves the date empty goes on to the whole page. One who cancels stays on the welcome. */
  const prepare = async (): Promise<void> => {
    if ((await vscode.commands.executeCommand(commandId('setInterviewDate'))) === undefined) return;
    hasChosen = true;
    changed.fire();
  };
  const buildPlan = async () => (await import('./plan-state.ts')).buildPlanState(services, actions);
  return {
    title: vscode.l10n.t('Home'),
    onDidChange: changed.event,
    async state() {
      const catalog = await course.catalog();
      if (catalog.packs.some(isClass)) {
        watching ??= disposables.add(
          watchCode(
            vscode,
            (file) => copies.contains(file),
            () => changed.fire(),
          ),
        );
        const student = await (await import('./classes.ts')).buildClasses(services, catalog, actions);
        return 'plans' in student ? student : { ...(await buildPlan()), ...student };
      }
      const first = firstLevelOf(catalog);
      // The level stays on the page after it's won, for its explanation and the replay.
      const isNewcomer = !hasChosen && !hasWorked() && hasOnlyPlayed(progress.current, first);
      if (!isNewcomer || catalog.topics.length === 0) return buildPlan();
      const level = first ? await figureOf(first) : null;
      const ways = {
        learn: actions.offer('learn', () => services.next.open()),
        prepare: actions.offer('prepare', prepare),
      };
      const shortcuts = MORE_PRACTICE.map((name) => actions.link(describeShortcut(vscode, name)));
      return { welcome: { ...ways, level }, shortcuts };
    },
    methods: {
      ...methods,
      async act({ action }) {
        await actions.run(action);
        return null;
      },
    },
    restoreData: () => undefined,
    dispose: () => disposables.dispose(),
  };
}
