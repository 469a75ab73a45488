/** The child machines that a node runs, which the inspector shows like its parts. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { toOwnData } from '../../../../sim-core/trace/display-message.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { listChildMachines } from '../../../../sim-core/trace/words/user-script.ts';
import { findInputRange, formatState, type PartView } from '../../../model/trace-index/changes.ts';
import { diffValues } from '../../../model/trace-index/difference.ts';

/** Returns the child machines after the event's input is handled, with their changes. */
export function listChildViews(trace: Trace, event: number): PartView[] {
  const { first, last } = findInputRange(trace, event);
  const listAt = (at: number) =>
    listChildMachines(trace.stateAt(trace.lane(event), at)?.parts[0]?.runtime);
  const earlier = new Map(listAt(first - 1));
  return listAt(last).map(([ref, child]) => {
    const name = `${String(child['actor'])} (child machine)`;
    const read = ({ value = null, context = null } = child) => {
      return { state: formatState(value), fields: getFields(toOwnData(context)) };
    };
    const before = read(earlier.get(ref));
    const after = read();
    const was = before.state === after.state ? '' : before.state;
    return { name, value: after.state, was, fields: diffValues(name, before.fields, after.fields) };
  });
}
