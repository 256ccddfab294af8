/**
 * Home: the question of what brings the learner here, or a student's classes, and then the plan. Until then, no plan is
 * loaded or built.
 */
import { isClass } from '#course/pack/classes.ts';
import { hasAskedForPlan } from '#course/progress/students.ts';
import type { HomeContract } from '#shared/contract/course/home.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import { watchCode } from '../exercises/code-watch.ts';
import type { PanelContent } from '../panels/content.ts';
import { HomeActions } from './actions.ts';
import { hostLevel } from './first-level.ts';
import { SETUP, type HomeServices } from './services.ts';
import { buildWelcome } from './welcome.ts';

export function homeContent(services: HomeServices, before?: unknown): PanelContent<HomeContract> {
  const { vscode, course, progress, plan, copies } = services;
  const disposables = new Disposables();
  const changed = disposables.add(new vscode.EventEmitter<void>());
  for (const source of [course, progress, plan]) disposables.add(source.onDidChange(() => changed.fire()));
  let watching: Disposable | undefined;
  const actions = new HomeActions(vscode, services.next);
  const { methods, figureOf } = hostLevel(services, actions, disposables);
  let isSettingUp = before === SETUP;
  let hasShownLevel = false;
  const showSetup = async (isShown: boolean): Promise<void> => {
    isSettingUp = isShown;
    changed.fire();
  };
  const buildPlan = async () => (await import('./plan-state.ts')).buildPlanState(services, actions);
  return {
    title: vscode.l10n.t('Home'),
    onDidChange: changed.event,
    async state() {
      const catalog = await course.catalog();
      if (isSettingUp) {
        const form = (await import('./setup.ts')).describeSetup(progress.current, catalog.packs, progress.clock());
        return { welcome: null, setup: { ...form, cancel: actions.offer('cancel', () => showSetup(false)) } };
      }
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
      if (hasAskedForPlan(progress.current) || catalog.topics.length === 0) return buildPlan();
      const page = { hasShownLevel, figureOf, showSetup: () => showSetup(true) };
      const state = await buildWelcome(services, catalog, actions, page);
      hasShownLevel = state.welcome.level !== null;
      return state;
    },
    methods: {
      ...methods,
      async act({ action }) {
        await actions.run(action);
        return null;
      },
      async setUp(values) {
        const { applySetup } = await import('./setup.ts');
        await progress.update((current, now) => applySetup(vscode, current, values, now));
        await showSetup(false);
        return null;
      },
    },
    goTo: (part) => void showSetup(part === SETUP),
    restoreData: () => (isSettingUp ? SETUP : undefined),
    dispose: () => disposables.dispose(),
  };
}
