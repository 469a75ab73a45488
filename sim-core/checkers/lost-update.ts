/**
 * Lost updates. A client reads a value, computes a new one, and overwrites another client's write
 * that happened in between (Gray and Reuter, "Transaction Processing", 1993, section 7.6, the first
 * anomaly).
 *
 *     A  read 10 ──────────── write 11
 *     B        read 10 ── write 11       two updates, of which only one survives
 */
import { count } from '../base/text/format.ts';
import type { Json } from '../base/json.ts';
import type { TraceEvent } from '../trace/event.ts';
import { formatWords } from '../trace/words/values.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from './claims/claim.ts';
import { projectMap, stateUntilDecided } from './claims/monitor-state.ts';
import { readFact } from './claims/stated.ts';

interface VersionSighting {
  readonly version: number;
  readonly event: number;
}

/**
 * Violated if a client overwrites an update that it has not read. Clients are identified by their
 * request ids: `A#1` belongs to A.
 */
export function lostUpdate(info: ClaimInfo): Claim {
  return {
    ...info,
    memory: { eventKinds: ['read', 'committed'] },
    monitor(onBreach) {
      /** The last read by client and key, and the last write by key. */
      const reads = new Map<string, VersionSighting>();
      const writes = new Map<string, VersionSighting & { readonly value: Json }>();
      let updates = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const client = getClient(event);
          const read = readFact(event, 'read');
          if (read) {
            reads.set(`${client} ${read.key}`, { version: read.version, event: event.index });
          }
          const commit = readFact(event, 'committed');
          if (!commit) return;
          const { key, version, value } = commit;
          const basis = reads.get(`${client} ${key}`);
          const before = writes.get(key);
          writes.set(key, { version, value, event: event.index });
          if (client === '') return;
          // A client knows the version that it wrote itself.
          reads.set(`${client} ${key}`, { version, event: event.index });
          if (!basis) return;
          updates++;
          if (basis.version === version - 1) return;
          const lost = `${client} overwrote an update to ${key} without reading it`;
          const change = before && `${formatWords(before.value)} with ${formatWords(value)}`;
          const sentence = change ? `${lost}: it replaced ${change}.` : `${lost}.`;
          const witness = [basis.event, ...(before ? [before.event] : []), event.index];
          violation = keepFirst(violation, violated(sentence, witness), onBreach);
        },
        state: () =>
          stateUntilDecided(
            violation,
            projectMap(reads, ({ version }) => version),
          ),
        verdict() {
          if (violation) return { ...violation, premises: updates };
          return holds(`${count(updates, 'update')}, none lost.`, updates);
        },
      };
    },
  };
}

/** Returns the client's name, or '' if the request id does not have the form `A#1`. */
function getClient({ request }: TraceEvent): string {
  return request.slice(0, Math.max(0, request.lastIndexOf('#')));
}
