/**
 * The names of XState's own events. In the kernel, a delay has the name of its timer, and a machine
 * without an id has the name of its role. The user's code gets and gives the names that XState has.
 */
import { nameTimer } from './actions.ts';
import type { Chart } from './definition.ts';

const AFTER = 'xstate.after.';
const DONE = 'xstate.done.state.';

/** Translates an event's type, a pattern of types, or the id of a delayed event. */
export function toKernelType(chart: Chart, type: string): string {
  // A name that only the kernel has must match nothing.
  if (toXStateType(chart, type) !== type) return `${type}?`;
  if (type.startsWith(DONE)) return DONE + toKernelId(chart, type.slice(DONE.length));
  if (!type.startsWith(AFTER)) return type;
  const rest = type.slice(AFTER.length);
  const delay = chart.afterDelays.find((one) => rest.startsWith(`${one}.`));
  if (delay === undefined) return type;
  return `${AFTER}${nameTimer(delay)}.${toKernelId(chart, rest.slice(`${delay}.`.length))}`;
}

export function toXStateType(chart: Chart, type: string): string {
  if (type.startsWith(DONE)) return DONE + toXStateId(chart, type.slice(DONE.length));
  if (!type.startsWith(AFTER)) return type;
  const [timer, ...id] = type.slice(AFTER.length).split('.');
  const delay = chart.afterDelays.find((one) => nameTimer(one) === timer);
  return delay === undefined ? type : `${AFTER}${delay}.${toXStateId(chart, id.join('.'))}`;
}

export function toKernelTarget(chart: Chart, target: string): string {
  return target.startsWith('#') ? `#${toKernelId(chart, target.slice(1))}` : target;
}

function toKernelId({ machine, kernelId }: Chart, id: string): string {
  return replaceRoot(id, machine.id, kernelId);
}

function toXStateId({ machine, kernelId, stateIds }: Chart, id: string): string {
  return stateIds.has(id) ? id : replaceRoot(id, kernelId, machine.id);
}

function replaceRoot(id: string, root: string, other: string): string {
  return id === root || id.startsWith(`${root}.`) ? other + id.slice(root.length) : id;
}
