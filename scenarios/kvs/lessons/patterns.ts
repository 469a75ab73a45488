/** Event patterns shared by this family's questions and stories. */
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';
import type { Beat } from '../../../sim-core/lesson/lesson.ts';

/** Matches a client updating its view of a value. */
export function believes(node: string, data: Pattern['data'] = {}): Pattern {
  return { kind: 'fact', type: 'believes', node, data };
}

/** Matches a committed write. */
export function commits(data: Pattern['data'] = {}): Pattern {
  return { kind: 'fact', type: 'committed', data };
}

/** Matches a rank adopting the given version. */
export function adopts(node: string, version: number): Pattern {
  return { kind: 'fact', type: 'adopted', node, data: { version } };
}

/** Matches a write that is committed in the same version as the previous write. */
export const SHARES_VERSION: Pick<Beat, 'when' | 'where'> = {
  when: commits(),
  where: { field: 'version', is: 'equal', latest: commits() },
};
