/**
 * Builds a topic's tasks. A plan can cover a topic at three depths: `visit`, `study` and `master`.
 */
import { hasArgument } from '../pack/arguments.ts';
import { coreOf, deeperOf } from '../pack/core.ts';
import { isInterviewQuestion, isOptional, type InterviewQuestion } from '../pack/interview-questions.ts';
import type { DistributedSystemsTopic, Pack } from '../pack/model.ts';
import { MINUTES, minutesOfLesson, minutesOfQuestion, minutesToAnswer } from '../practice/minutes.ts';
import { isForLevel, topicsOf } from '../practice/syllabus.ts';
import { experimentKey } from '../progress/experiments.ts';
import { listSceneKeys } from '../progress/lessons.ts';
import { questionsIn } from '../progress/mastery.ts';
import { firstDoneAt } from '../progress/first-done.ts';
import { isOpen } from '../progress/path.ts';
import { interviewGoal } from '../progress/preparation.ts';
import { idOf, lessonKey, questionKey, type ItemKey, type Progress } from '../progress/progress.ts';
import { exerciseStep, stepsOf, type TopicStep } from '../progress/steps.ts';
import { closedAt, deduplicate, wantedAt, type TopicTask } from './task.ts';

type Topic = DistributedSystemsTopic;

/** A visit takes less than this, including its spoken question. */
const VISIT_MINUTES = 10;

const TASK_KINDS = {
  lesson: 'learn',
  scene: 'watch',
  puzzle: 'break',
  'flow-question': 'break',
  exercise: 'build',
  quiz: 'quiz',
} as const satisfies Record<TopicStep['kind'], TopicTask['kind']>;

export class TopicTasks {
  private readonly progress: Progress;
  private readonly packs: readonly Pack[];

  constructor(progress: Progress, packs: readonly Pack[]) {
    this.progress = progress;
    this.packs = packs;
  }

  /**
   * To study a topic, the learner reads its lesson, and does its hands-on task. A topic without a lesson teaches
   * through its quiz.
   */
  study(topic: Topic): TopicTask[] {
    const learn = topic.lesson === null ? this.shortQuiz(topic) : this.lesson(topic);
    return [...learn, ...this.handsOn(topic)];
  }

  /**
   * A visit is a few minutes on a topic without its lesson, for a plan that has no time for more. For example, the
   * learner runs one experiment in the Raft simulator. If the topic has no hands-on task that is short enough, a
   * scene takes its place. A spoken question needs the lesson, so only a topic without one adds that.
   */
  visit(topic: Topic): TopicTask[] {
    const quick = this.handsOn(topic).filter(({ minutes }) => minutes + MINUTES.spoken < VISIT_MINUTES);
    const shown = quick.length > 0 ? quick : this.core(topic, 'scene').slice(0, 1);
    return topic.lesson === null ? [...shown, ...this.say(topic)] : shown;
  }

  /** To master a topic, the learner studies it, and takes every other step that isn't under "Go deeper". */
  master(topic: Topic): TopicTask[] {
    return deduplicate([
      ...this.lesson(topic),
      ...this.withoutLessonScenes(topic, this.core(topic, 'scene')),
      ...this.handsOn(topic),
      ...this.core(topic, 'puzzle', 'flow-question', 'exercise', 'quiz'),
      ...this.say(topic),
      ...this.arguments(topic),
      ...this.added(topic),
    ]);
  }

  /** What a plan gains if the learner adds the topic: its study, and its arguments. */
  addition(topic: Topic): TopicTask[] {
    return [...this.study(topic), ...this.arguments(topic)];
  }

  /** The tasks of a topic that the learner has added to their plan. */
  added(topic: Topic): TopicTask[] {
    if (Object.keys(this.progress.putBackAt).length === 0) return [];
    const all = [...this.addition(topic), ...this.allExercises(topic)];
    return all.filter((task) => wantedAt(this.progress, task) !== undefined);
  }

  lesson(topic: Topic): TopicTask[] {
    if (topic.lesson === null) return [];
    return this.task('learn', topic, topic.title, [lessonKey(topic)], minutesOfLesson(topic));
  }

  /** The task of a topic's short quiz. A quiz with a whole design gets none, because a mock interview covers it. */
  shortQuiz(topic: Topic): TopicTask[] {
    return coreOf(topic).questions.some(({ kind }) => kind === 'design') ? [] : this.core(topic, 'quiz');
  }

  exercises(topic: Topic): TopicTask[] {
    return this.core(topic, 'exercise');
  }

  /** The exercises, also those under "Go deeper". */
  allExercises(topic: Topic): TopicTask[] {
    return topic.exercises.flatMap((exercise) => this.buildStepTask(topic, exerciseStep(topic, exercise)));
  }

  /** A task for each argument, whatever the learner's level. */
  arguments(topic: Topic): TopicTask[] {
    return topic.questions.filter(hasArgument).flatMap((question) => this.buildSpokenTask(topic, question));
  }

  /** A task for each step, also for those under "Go deeper". */
  steps(topic: Topic): TopicTask[] {
    const steps = [...stepsOf(coreOf(topic)), ...stepsOf(deeperOf(topic))].filter(({ kind }) => kind !== 'lesson');
    return [
      ...this.lesson(topic),
      ...this.withoutLessonScenes(
        topic,
        steps.flatMap((step) => this.buildStepTask(topic, step)),
      ),
    ];
  }

  /** Everything that can be finished by itself: also each scene of the lesson, and each spoken question. */
  all(topic: Topic): TopicTask[] {
    return [
      ...this.steps(topic),
      ...this.core(topic, 'scene'),
      ...spokenOf(topic).flatMap((question) => this.buildSpokenTask(topic, question)),
    ];
  }

  /** The puzzle, flow question or exercise with this id. */
  named(topic: Topic, id: string): TopicTask[] {
    const step = stepsOf(topic).find(({ kind, items }) => kind !== 'quiz' && items[0].itemId === id);
    return step ? this.buildStepTask(topic, step) : [];
  }

  /** The tasks that a pack puts before the first mock, whatever its scenario. */
  warmUp(pack: Pack): TopicTask[] {
    return (pack.interview?.warmUp ?? []).flatMap((name) => {
      const [topicId, itemId] = name.split('/');
      const topic = topicsOf([pack]).find((each) => each.topicId === topicId);
      if (!topic) return [];
      return itemId === undefined ? this.lesson(topic) : this.named(topic, itemId);
    });
  }

  /** Leaves out the scenes that are part of the lesson. */
  private withoutLessonScenes(topic: Topic, tasks: readonly TopicTask[]): TopicTask[] {
    const scenes = listSceneKeys(topic).map(idOf);
    return tasks.filter(({ id }) => !scenes.includes(id));
  }

  /**
   * A topic's hands-on task is the experiment or the item that its pack lists under `handsOn`, or else the first puzzle
   * of its core.
   */
  handsOn(topic: Topic): TopicTask[] {
    const { handsOn = [] } = this.packs.find(({ packId }) => packId === topic.packId) ?? {};
    const { experiment, itemId } = handsOn.find(({ topicId }) => topicId === topic.topicId) ?? {};
    if (experiment) return this.experiment(topic, experiment);
    const id = itemId ?? coreOf(topic).examples.find(({ isPuzzle }) => isPuzzle)?.simulationId;
    return id === undefined ? [] : this.named(topic, id);
  }

  experiment(topic: Topic, experiment: NonNullable<TopicTask['experiment']>): TopicTask[] {
    const key = experimentKey({ packId: topic.packId, id: experiment.simulator }, experiment.id);
    return this.task('break', topic, experiment.title, [key], MINUTES.experiment).map((task) => ({
      ...task,
      experiment,
    }));
  }

  /**
   * The task of answering one question aloud, which fits the learner's level, and which the lesson hasn't just answered.
   * Any other of the topic's spoken questions counts in its place.
   */
  say(topic: Topic): TopicTask[] {
    const all = spokenOf(topic).filter(
      (question) => !isOptional(question) && !question.unfamiliar && !question.argument,
    );
    const fitting = all.filter((each) => this.isForLevel(each) && !topic.lessonAnswers?.includes(each.questionId));
    const usual = fitting.find(({ learnFirst }) => learnFirst) ?? fitting[0];
    if (!usual) return [];
    const tasks = [usual, ...all].flatMap((question) => this.buildSpokenTask(topic, question));
    const [first] = tasks.toSorted(
      (one, other) => (closedAt(this.progress, one) ?? Infinity) - (closedAt(this.progress, other) ?? Infinity),
    );
    return [{ ...first!, id: `say/${topic.packId}/${topic.topicId}` }];
  }

  /** The task of answering this question aloud, unless it doesn't fit the learner's level. */
  spoken(topic: Topic, id: string): TopicTask[] {
    return spokenOf(topic)
      .filter((question) => question.questionId === id && this.isForLevel(question))
      .flatMap((question) => this.buildSpokenTask(topic, question));
  }

  private isForLevel(question: InterviewQuestion): boolean {
    return isForLevel(question, interviewGoal(this.progress));
  }

  private buildSpokenTask(topic: Topic, question: InterviewQuestion): TopicTask[] {
    const [task] = this.task('say', topic, question.title, [questionKey(topic, question)], minutesOfQuestion(question));
    return [{ ...task!, isUnfamiliar: question.unfamiliar !== undefined, isArgument: hasArgument(question) }];
  }

  /** A topic's core is all of its steps except those under "Go deeper". */
  private core(topic: Topic, ...kinds: readonly TopicStep['kind'][]): TopicTask[] {
    return stepsOf(coreOf(topic)).flatMap((step) => (kinds.includes(step.kind) ? this.buildStepTask(topic, step) : []));
  }

  private buildStepTask(topic: Topic, step: TopicStep): TopicTask[] {
    return this.task(TASK_KINDS[step.kind], topic, step.title, step.items, minutesOfStep(topic, step));
  }

  private task(kind: TopicTask['kind'], topic: Topic, title: string, items: readonly ItemKey[], minutes: number) {
    const times = items.flatMap((key) => firstDoneAt(this.progress, key) ?? []);
    const isClosed = !items.some((key) => isOpen(this.progress, key));
    const doneAt = isClosed && times.length > 0 ? Math.max(...times) : undefined;
    return [{ id: idOf(items[0]!), kind, topic, title, items, minutes, doneAt }];
  }
}

function spokenOf({ questions }: Topic): InterviewQuestion[] {
  return questions.filter(isInterviewQuestion);
}

function minutesOfStep(topic: Topic, step: TopicStep): number {
  if (step.kind === 'quiz') return minutesToAnswer(questionsIn(topic, step));
  return step.minutes ?? (step.kind === 'puzzle' ? MINUTES.puzzle : Math.ceil(MINUTES.scene));
}
