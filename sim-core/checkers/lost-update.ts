/**
 * Lost updates. A client reads a value, computes a new one, and overwrites another client's write
 * that happened in between (Gray and Reuter, "Transaction Processing", 1993, section 7.6, the first
 * anomaly).
 *
 *     A  read 10 ──────────── write 11
 *     B        read 10 ── write 11       two updates, of which only one survives
 */
import { count } from '../base/numbers-in-words.ts';
import type { TraceEvent } from '../trace/event.ts';
import { holds, violated, type Claim, type ClaimWords, type Judgement } from './claim.ts';
import { byKey, keptUntil } from './kept.ts';
import { stated } from './stated.ts';

interface Seen {
  readonly version: number;
  readonly event: number;
}

/** Clients are identified by their request ids: `A#1` belongs to A. */
export function lostUpdate(words: ClaimWords): Claim {
  return {
    ...words,
    memory: { eventKinds: ['read', 'committed'] },
    monitor() {
      /** The last read by client and key, and the last write by key. */
      const reads = new Map<string, Seen>();
      const writes = new Map<string, Seen>();
      let updates = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const party = partyOf(event);
          const read = stated(event, 'read');
          if (read) {
            reads.set(`${party} ${read.key}`, { version: read.version, event: event.index });
          }
          const commit = stated(event, 'committed');
          if (!commit) return;
          const { key, version } = commit;
          const [basis, before] = [reads.get(`${party} ${key}`), writes.get(key)];
          writes.set(key, { version, event: event.index });
          if (party === '') return;
          // A client knows the version that it wrote itself.
          reads.set(`${party} ${key}`, { version, event: event.index });
          if (!basis) return;
          updates++;
          if (basis.version === version - 1 || broken) return;
          const sentence = `${party} overwrote an update to ${key} without reading it.`;
          broken = violated(sentence, [
            basis.event,
            ...(before ? [before.event] : []),
            event.index,
          ]);
        },
        state: () =>
          keptUntil(
            broken,
            byKey(reads, ({ version }) => version),
          ),
        verdict() {
          if (broken) return { ...broken, premises: updates };
          return holds(`${count(updates, 'update')}, none lost.`, updates);
        },
      };
    },
  };
}

/** Returns '' if the request id does not have the form `A#1`. */
function partyOf({ request }: TraceEvent): string {
  return request.slice(0, Math.max(0, request.lastIndexOf('#')));
}
