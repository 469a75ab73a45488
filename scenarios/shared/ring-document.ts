/** Source document of the ring lessons. */
import type { Source } from '../../sim-core/lesson/lesson.ts';

export const DOCUMENT = 'Summary of My Explorative Work on the RPC Library';

export function masterServer(where: string): Source {
  return { document: DOCUMENT, where: `MasterServer, ${where}` };
}
