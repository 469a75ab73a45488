/** Request ids by session. A client that loses its disk reuses its ids, but in a new session. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Monitor } from '../../../../sim-core/checkers/claims/claim.ts';
import { getField, isFact } from './facts.ts';

/** Renames a request that is executed in another session than the first request with its id. */
export function bySession(monitor: Monitor): Monitor {
  const { eventKinds, outcomeEvents } = monitor;
  const firstSessions = new Map<string, Json>();
  // A server reports an entry just before it executes the entry's command.
  let session: Json = null;
  return {
    ...monitor,
    eventKinds: eventKinds && [...eventKinds, 'applied'],
    outcomeEvents: outcomeEvents && [...outcomeEvents, 'applied'],
    verdict: (run) => monitor.verdict(run),
    see(event) {
      if (isFact(event, 'applied'))
        session = getFields(getField(event, 'command'))['session'] ?? null;
      if (session === null || !isFact(event, 'executed')) return monitor.see(event);
      const id = String(getField(event, 'request'));
      if (!firstSessions.has(id)) firstSessions.set(id, session);
      const request = firstSessions.get(id) === session ? id : `${id} of session ${session}`;
      monitor.see({ ...event, data: { request } });
    },
  };
}
