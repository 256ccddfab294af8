/** The path on Home, and the learner's place on it. */
import { coreOf, partOf } from '../../../course/pack/core.ts';
import type { CourseModule, DistributedSystemsTopic } from '../../../course/pack/model.ts';
import { resultsOf } from '../../../course/progress/assessment.ts';
import { countMastered, masteryOf, missedQuestions, requiredQuestions } from '../../../course/progress/mastery.ts';
import { isOpen, stepState } from '../../../course/progress/path.ts';
import { questionKey, type ItemKey, type Progress } from '../../../course/progress/progress.ts';
import { hasItem, itemsInOrder, stepsOf, type Step } from '../../../course/progress/steps.ts';
import type { HomeLink, HomeState, PathStop } from '../../../shared/contract/home.ts';
import { commandOf } from '../commands.ts';
import type { Catalog } from '../course/catalog.ts';
import { commandTo, partWith } from '../course/next-step.ts';
import { effortInWords, kindInWords, masteredInWords, stageInWords, standingInWords } from '../course/path-words.ts';
import type { VsCode } from '../host.ts';
import { assessmentInWords } from '../interview-results.ts';
import type { HomeActions } from './actions.ts';

type Stages = NonNullable<HomeState['next']>['stages'];

export class PathView {
  private readonly vscode: VsCode;
  private readonly catalog: Catalog;
  private readonly progress: Progress;
  private readonly item: ItemKey | undefined;
  private readonly topic: DistributedSystemsTopic | undefined;
  private readonly actions: HomeActions;

  /** @param item the learner's next step */
  constructor(vscode: VsCode, catalog: Catalog, progress: Progress, item: ItemKey | undefined, actions: HomeActions) {
    this.vscode = vscode;
    this.catalog = catalog;
    this.progress = progress;
    this.item = item;
    this.topic = item && catalog.topic(item)?.topic;
    this.actions = actions;
  }

  next(skip: (label: string, keys: readonly ItemKey[]) => HomeLink): HomeState['next'] {
    const { vscode, item, topic, progress } = this;
    if (!item || !topic) return null;
    const { l10n } = vscode;
    const part = partWith(topic, item);
    const steps = stepsOf(partOf(topic, part));
    const step = steps.find((each) => hasItem(each, item));
    if (!step) return null;
    const rest = steps.flatMap(({ items }) => items).filter((key) => isOpen(progress, key));
    const kind = kindInWords(vscode, step);
    return {
      ...this.actions.link({
        label: step.title,
        detail: step.title === topic.title ? kind : `${kind} · ${topic.title}`,
        command: commandTo(vscode, topic, item),
      }),
      effort: effortInWords(vscode, step),
      stages: part === 'core' ? this.stages(topic, steps, step) : [],
      skips: [
        skip(l10n.t('Skip'), step.items),
        ...(rest.some((key) => !hasItem(step, key)) ? [skip(l10n.t('Skip topic'), rest)] : []),
      ],
    };
  }

  modules(): HomeState['modules'] {
    return this.catalog.packs.flatMap(({ packId, modules }) =>
      modules.filter(({ topics }) => topics.length > 0).map((module) => this.module(packId, module)),
    );
  }

  private module(packId: string, { moduleId, title, topics, assessment }: CourseModule): HomeState['modules'][number] {
    const { vscode, progress } = this;
    return {
      id: `${packId}/${moduleId}`,
      title,
      mastered: masteredInWords(vscode, countMastered(progress, topics)),
      isCurrent: topics.some((topic) => topic === this.topic),
      topics: topics.map((topic) => this.stop(topic)),
      assessment: assessment
        ? this.actions.link({
            label: vscode.l10n.t('Assessment'),
            detail: assessmentInWords(vscode, resultsOf(progress, assessment)),
            command: commandOf('takeAssessment', '', { packId, moduleId }),
          })
        : null,
    };
  }

  /** It leads to the first of the misses that it counts, or else to where the learner left the topic. */
  private stop(topic: DistributedSystemsTopic): PathStop {
    const { vscode, progress } = this;
    const mastery = masteryOf(progress, topic);
    const detail = standingInWords(vscode, mastery) || (topic.optional ? vscode.l10n.t('optional') : '');
    const [missed] = missedQuestions(progress, topic, requiredQuestions(topic));
    const open = itemsInOrder(coreOf(topic)).find((each) => isOpen(progress, each));
    const key = missed ? questionKey(topic, missed) : (open ?? itemsInOrder(topic)[0]);
    return {
      ...this.actions.link({ label: topic.title, detail, command: key && commandTo(vscode, topic, key) }),
      state: mastery.state,
      isCurrent: topic === this.topic,
    };
  }

  private stages(topic: DistributedSystemsTopic, steps: readonly Step[], current: Step): Stages {
    const stageOf = (step: Step): string => stageInWords(this.vscode, step);
    return [...new Set(steps.map(stageOf))].map((name) => ({
      name,
      steps: steps.filter((step) => stageOf(step) === name).map((step) => this.step(topic, step, step === current)),
    }));
  }

  private step(topic: DistributedSystemsTopic, step: Step, isCurrent: boolean): PathStop {
    const command = commandTo(this.vscode, topic, step.items[0]);
    return {
      ...this.actions.link({ label: command.title, detail: kindInWords(this.vscode, step), command }),
      state: stepState(this.progress, step),
      isCurrent,
    };
  }
}
