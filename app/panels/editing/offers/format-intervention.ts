/** Intervention titles. This file keeps the descriptions of faults out of the first load. */
import type { LinkKind } from '../../../../sim-core/spec/spec.ts';
import { stateIntervention } from '../../../../sim-core/lesson/words/describe-fault.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { nameEditedMessage } from '../../../../sim-core/trace/words/messages.ts';
import type { Intervention } from '../../../session/undo/history.ts';

/**
 * Describes an intervention: "Drop put 1 from A to server". Messages are numbered from 1.
 * @param trace if given, a message has the label of its arrow instead
 */
export function formatIntervention(
  intervention: Intervention,
  links: LinkKind,
  trace?: Trace,
): string {
  const text = stateIntervention(
    intervention,
    trace?.data.guide?.words,
    trace && ((name) => nameEditedMessage(trace, name)),
  );
  return links === 'ordered' && intervention.do === 'drop' ? `${text} (connection reset)` : text;
}
