import type { CourseService } from '../../course/course-service.ts';
import type { NextStep } from '../../course/next-step.ts';
import type { ProgressService } from '../../course/progress-service.ts';
import type { ItemRef } from '../../course/refs.ts';
import type { VsCode } from '../../host.ts';

/** What the Coding Exercises page needs from the rest of the extension. */
export interface ExerciseListServices {
  readonly vscode: VsCode;
  readonly course: CourseService;
  readonly progress: ProgressService;
  readonly next: Pick<NextStep, 'findPlanned'>;
  openExercise(ref: ItemRef): Promise<void>;
  choose(): Promise<void>;
}
