/** Names of armed timers, for the edits that fire a timer early. */
import type { TimerName } from '../../../../sim-core/spec/spec.ts';
import type { DisplayNames } from '../../../../sim-core/trace/guide.ts';
import { displayTimer } from '../../../../sim-core/trace/display-message.ts';
import type { TimerSpan } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { EditContext } from './edit-context.ts';

/** Returns the timers that are armed at the time of the edit, on one lane or on all. */
export function armedTimers({ run: { trace }, moment }: EditContext, lane?: number): TimerName[] {
  const armed = moment.timers.filter((timer) => lane === undefined || timer.lane === lane);
  return armed.map((timer) => toTimerName(trace, timer));
}

/** Returns the display name, with the key if several timers of that name can be armed. */
export function formatTimer({ timer, key }: TimerName, words?: DisplayNames): string {
  const name = displayTimer(timer, words);
  // A numeric key distinguishes timers. Any other key is a state path, which would not help the
  // user.
  return /^\d+$/.test(key) ? `${name} ${key}` : name;
}

function toTimerName(trace: Trace, { set }: TimerSpan): TimerName {
  const { node, part, type, peerPart, n } = trace.event(set);
  return { node, part, timer: type, key: peerPart, n };
}
