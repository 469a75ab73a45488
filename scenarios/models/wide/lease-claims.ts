/**
 * Claims of the wide lease models. Fencing hides a broken lease, and a lease hides most broken
 * fencing, so each layer has a claim of its own.
 */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { violated, type Claim, type ClaimInfo } from '../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../sim-core/checkers/claims/first-breach.ts';
import { readFact, toWitness } from '../../../sim-core/checkers/claims/stated.ts';
import { getWriter } from '../../locks/protocol/lease/claims/claims.ts';
import type { TokenChecks } from '../../locks/protocol/lease/index.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { REDIS_LOCKS } from '../../locks/lessons/documents.ts';
import { lookUp } from '../../shared/vocabulary.ts';

/** The period in which a process may rely on a lock. */
interface Tenure {
  readonly owner: string;
  readonly resource: string;
  readonly grant: TraceEvent;
  until: number;
}

/**
 * Mutual exclusion. A grant counts once its owner learns of it, because a crash of Redis may undo
 * any other grant. A second `holds` without a release is a renewal, which runs from its `wants`.
 *
 * @param leases each process's lease in milliseconds
 */
export function leasesOverlap(leases: Readonly<Record<string, number>>): Claim {
  const info = never('leases-overlap', 'Two processes hold unexpired leases on the same lock.');
  return firstBreach(info, 'A lease was exclusive', () => {
    const grants = new Map<unknown, TraceEvent>();
    const askedAt = new Map<string, number>();
    const open = new Map<string, Tenure>();
    const tenures = new Set<Tenure>();
    return (event) => {
      const { node: owner, at } = event;
      const written = readFact(event, 'committed');
      if (written?.store === 'Redis') grants.set(written.value, event);
      if (readFact(event, 'wants')) askedAt.set(owner, at);
      const current = open.get(owner);
      if (current && (readFact(event, 'releases') || event.kind === 'crash')) {
        current.until = Math.min(current.until, at);
        open.delete(owner);
      }
      const resource = readFact(event, 'holds')?.resource;
      if (resource === undefined) return null;
      const grant = current?.grant ?? grants.get(owner);
      if (!grant) return violated(`${owner} holds ${resource} without a grant.`, [event.index]);
      grants.delete(owner);
      const tenure = current ?? { owner, resource, grant, until: 0 };
      tenure.until = Math.max(grant.at, askedAt.get(owner) ?? 0) + ms(lookUp(leases, owner));
      open.set(owner, tenure);
      const rival = [...tenures.add(tenure)].find((other) => isOverlap(tenure, other));
      if (!rival) return 'fine';
      const witness = toWitness([rival.grant.index, grant.index, event.index]);
      return violated(`${owner} and ${rival.owner} both held a lease on ${resource}.`, witness);
    };
  });
}

/** The promise of `WAIT`. A run has one failover, which would rarely expose a broken promise. */
export function unreplicatedLease(): Claim {
  const info = never('unreplicated-lease', '`WAIT` confirms a lease that the replica lacks.');
  return firstBreach(info, 'A lease had reached the replica', () => {
    const grants = new Map<unknown, { readonly master: string; readonly version: number }>();
    const replicated = new Map<string, number>();
    return (event) => {
      const { kind, type, node, peer, index } = event;
      const written = readFact(event, 'committed');
      if (written) grants.set(written.value, { master: node, version: written.version });
      if (kind === 'deliver' && ['propagate', 'FULLRESYNC', 'REPLICAOF'].includes(type)) {
        const offset = Number(getFields(event.data)['offset']);
        replicated.set(peer, Math.max(offset, replicated.get(peer) ?? 0));
      }
      const grant = readFact(event, 'holds') && grants.get(node);
      if (!grant) return null;
      if (grant.version <= (replicated.get(grant.master) ?? 0)) return 'fine';
      return violated(`${node} relies on a lease that only ${grant.master} has.`, [index]);
    };
  });
}

/** The fencing rule itself. A request counts with the token that its sender had been given. */
export function staleTokenAccepted(checks: TokenChecks): Claim {
  const info = never('stale-token-accepted', 'The file accepts a token after a higher one.');
  return firstBreach(info, 'The file accepted the highest token so far', () => {
    const byProcess = new Map<string, number>();
    const byRequest = new Map<string, number>();
    let highest = { token: 0, index: 0 };
    return (event) => {
      const { kind, node, request, index } = event;
      const belief = readFact(event, 'believes');
      if (belief) byProcess.set(node, Number(belief.value));
      if (kind === 'send' && getWriter(event) === node) {
        byRequest.set(request, byProcess.get(node) ?? 0);
      }
      const isCheckedRead = checks === 'reads and writes' && readFact(event, 'read');
      if (!isCheckedRead && readFact(event, 'committed')?.store !== 'storage') return null;
      const token = byRequest.get(request) ?? 0;
      if (token < highest.token) {
        const sentence = `The file accepted token ${token} after token ${highest.token}.`;
        return violated(sentence, [highest.index, index]);
      }
      highest = { token, index };
      return 'fine';
    };
  });
}

/** Each update adds one to the count, and its process is told the truth or `info`. */
export function wrongCount(): Claim {
  const info = never('wrong-count', 'An update stores or reports a wrong result.');
  return firstBreach(info, 'An update had the right result', () => {
    type Update = { stored?: number; hasFailed?: boolean };
    const byProcess = new Map<string, Update>();
    const byRequest = new Map<string, Update | undefined>();
    let count = 0;
    return (event) => {
      const { kind, node, request, why, index } = event;
      if (kind === 'begin') byProcess.set(node, {});
      if (kind === 'send' && getWriter(event) === node) byRequest.set(request, byProcess.get(node));
      const written = readFact(event, 'committed');
      if (written?.store === 'storage') {
        const update = byRequest.get(request) ?? {};
        if (update.hasFailed) return violated('The file stored an update that failed.', [index]);
        // A resent write stores the same count again.
        update.stored ??= ++count;
        if (written.value === count) return 'fine';
        return violated(`The count is ${String(written.value)} after update ${count}.`, [index]);
      }
      if (kind !== 'end' || why === 'info') return null;
      const update = byProcess.get(node) ?? {};
      update.hasFailed = why === 'fail';
      if (getFields(event.data)['value'] === update.stored) return 'fine';
      return violated(`${node}’s result differs from what the file stored.`, [index]);
    };
  });
}

function never(name: string, sentence: string): ClaimInfo {
  return { name, kind: 'never', sentence, source: REDIS_LOCKS };
}

function isOverlap(one: Tenure, other: Tenure): boolean {
  const areRivals = one.owner !== other.owner && one.resource === other.resource;
  return areRivals && one.grant.at < other.until && other.grant.at < one.until;
}
