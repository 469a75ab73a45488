/** Arrival helpers for this family's questions. They find when a request reached the server. */
import type { RunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';

/** Returns the client's first delivered request (of `types`, if given), or null. */
export function firstArrival(
  run: RunHistory,
  client: string,
  ...types: string[]
): TraceEvent | null {
  return arrivals(run, client, ...types)[0] ?? null;
}

/** Returns the client's requests in order of arrival. */
export function arrivals(
  run: RunHistory,
  client: string,
  ...types: string[]
): readonly TraceEvent[] {
  const calls = run.all({ kind: 'deliver', node: 'server', peer: client });
  return types.length === 0 ? calls : calls.filter(({ type }) => types.includes(type));
}

/** Returns B for A, and A for B. */
export function otherClient(client: string): string {
  return client === 'A' ? 'B' : 'A';
}

/** Returns the later event, so that playback continues until both have been shown. */
export function laterEvent(one: TraceEvent | null, other: TraceEvent | null): TraceEvent | null {
  return (one?.index ?? -1) > (other?.index ?? -1) ? one : other;
}
