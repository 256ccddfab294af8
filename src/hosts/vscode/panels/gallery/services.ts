/** What a gallery needs from the rest of the extension. */
import type { CourseService } from '../../course/course-service.ts';
import type { NextStep } from '../../course/next-step.ts';
import type { ProgressService } from '../../course/progress-service.ts';
import type { VsCode } from '../../host.ts';
import type { SimulationSubject } from '../simulation/subject.ts';

export interface GalleryServices {
  readonly vscode: VsCode;
  readonly course: Pick<CourseService, 'catalog' | 'onDidChange'>;
  readonly progress: Pick<ProgressService, 'current' | 'onDidChange'>;
  readonly next: Pick<NextStep, 'openItem'>;
  open(subject: SimulationSubject): Promise<void>;
  choose(): Promise<void>;
}
