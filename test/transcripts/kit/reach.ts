/** Which transcripts a change can reach, so that `npm test -- --changed` plays only those. */
import { dependsOn } from '../../../scripts/test/dependencies.ts';

/** The subject of one transcript, for a test file that plays all simulations or all topics. */
export interface Subject {
  readonly simulations: readonly string[];
  readonly topic: string | undefined;
}

export function canReach(changed: readonly string[], folder: string, name: string, subject: Subject): boolean {
  const texts = ['test', 'transcripts', folder].join('/');
  const isOfAnother = (file: string): boolean => {
    if (file.startsWith(`${texts}/`)) return file !== `${texts}/${name}.txt`;
    const [top, , , topic] = file.split('/');
    return top === 'exercises' && topic !== subject.topic;
  };
  const own = changed.filter((file) => !isOfAnother(file));
  return dependsOn(`${texts}.test.ts`, own, subject.simulations);
}
