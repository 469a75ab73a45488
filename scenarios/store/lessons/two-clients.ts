/** Story helper for two symmetric clients, A and B. The seed decides which is first. */
import type { Beat } from '../../../sim-core/lesson/lesson.ts';

/** Creates one story step for each client. */
export function forEachClient(beat: (client: string, other: string) => Beat): readonly Beat[] {
  return [beat('A', 'B'), beat('B', 'A')];
}
