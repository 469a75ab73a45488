/** Event filtering, for a claim about part of a run, such as one store or one kind of request. */
import type { TraceEvent } from '../../trace/event.ts';
import type { Claim, Monitor } from './claim.ts';
import { findStateMethod } from './state-method.ts';
import { NEEDS_TIME } from './memory.ts';

/** Returns the claim with its monitors, including its memory's, restricted to matching events. */
export function withEventFilter(claim: Claim, matches: (event: TraceEvent) => boolean): Claim {
  const { memory } = claim;
  const filtered = (monitor: Monitor): Monitor => {
    const state = findStateMethod(monitor);
    return {
      eventKinds: monitor.eventKinds,
      outcomeEvents: monitor.outcomeEvents,
      ignoresPayloadText: monitor.ignoresPayloadText,
      see(event) {
        if (matches(event)) monitor.see(event);
      },
      verdict: (run) => monitor.verdict(run),
      ...(state ? { state } : {}),
    };
  };
  const restricted: Claim = { ...claim, monitor: (onBreach) => filtered(claim.monitor(onBreach)) };
  if (memory === undefined || memory === NEEDS_TIME) return restricted;
  const monitor = () => filtered(memory.monitor?.() ?? claim.monitor());
  return { ...restricted, memory: { ...memory, monitor } };
}
