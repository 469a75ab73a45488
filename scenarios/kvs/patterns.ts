/** Event patterns shared by this family's questions. */
import type { Pattern } from '../../sim-core/kernel/pattern.ts';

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
