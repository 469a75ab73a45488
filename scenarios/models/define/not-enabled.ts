/**
 * Disabled actions. In a specification, a message stays pending while no action is enabled for it.
 * A simulated node must consume every message that arrives, so it notes that the step was not
 * enabled, and the search discards that step. In a timed run the message is consumed, as if it had
 * been lost.
 */
import { note } from '../../../sim-core/kernel/parts/machine.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';

const NOTE_TEXT = 'not enabled';

/** Fallback transition. List it last for a message type. */
export const NOT_ENABLED = { actions: note(() => NOTE_TEXT) };

export function isNotEnabled({ kind, data }: TraceEvent): boolean {
  return kind === 'note' && data === NOTE_TEXT;
}
