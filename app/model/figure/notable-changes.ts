/**
 * The overview of a counterexample has no room for every change of every value. It names those that
 * explain the violation. The frames and the final values have the others.
 */
import { isObject } from '../../../sim-core/base/text/fields.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { formatOwnValue } from '../../../sim-core/trace/value-intervals.ts';
import type { ValueInterval } from '../trace-index/lane-values.ts';

/** True if a violated claim read this value, on any node. */
export function isReadValue({ data }: Trace, name: string): boolean {
  return data.claimReads?.some((read) => read.name === name.split('.')[0]) ?? false;
}

/** Returns a step's changes of the values that the claim read, unless its input states them. */
export function listNotableChanges(trace: Trace, { step, changes }: ValueInterval): string[] {
  const input = trace.cause(step);
  const body = input < 0 ? null : (trace.event(input).said?.data ?? null);
  const fields = isObject(body) ? Object.entries(body) : [];
  const stated = fields.map(([name, value]) => `${name} = ${formatOwnValue(value)}`);
  return changes
    .filter(({ name, text }) => isReadValue(trace, name) && !stated.includes(text))
    .map(({ text }) => text);
}
