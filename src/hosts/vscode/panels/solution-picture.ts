/** Answers a page's request for a picture of a worked solution. */
import type { PictureName, SolutionPicture } from '../../../shared/contract/solution-picture.ts';
import type { Question } from '../../../course/pack/model.ts';
import { makePicture } from '../../../course/practice/solution-pictures.ts';
import type { WorkerPool } from '../../../simulation/workers/worker-pool.ts';
import type { RunService } from '../scenario/run-service.ts';

/** Makes the picture. A search or a run gets a thread, which ends with the request. */
export async function servePicture(
  runService: Pick<RunService, 'create'>,
  question: Question,
  name: PictureName,
  signal: AbortSignal,
): Promise<SolutionPicture> {
  let pool: WorkerPool | undefined;
  const stop = (): void => pool?.stop();
  signal.addEventListener('abort', stop);
  try {
    return await makePicture(question, name, async () => {
      pool = await runService.create([], 1);
      signal.throwIfAborted();
      return pool;
    });
  } finally {
    signal.removeEventListener('abort', stop);
    stop();
  }
}
