/**
 * Session guarantees (Terry, Demers, Petersen, Spreitzer, Theimer and Welch, "Session Guarantees
 * for Weakly Consistent Replicated Data", PDIS 1994, section 3). The checker compares what clients
 * saw with the versions that the store reports:
 *
 *   read your writes     a read returns no version older than the session's earlier writes
 *   monotonic reads      ... older than its earlier reads
 *   monotonic writes     a write creates no version older than the session's earlier writes
 *   writes follow reads  ... older than its earlier reads
 *
 *     A  |- writes 5 -|              |- reads 4 -|     violates read your writes
 *     B     |- reads 5 -|  |- reads 5 -|  |- reads 4 -|     violates monotonic reads
 *
 * For the last two, Terry also requires that no server has the later write without the earlier one.
 * With totally ordered versions that is equivalent, because a server that has a version has all
 * earlier ones.
 *
 * An operation is *earlier* if its reply arrived before the later operation began. A client's
 * concurrent calls are unordered, and a call with an unknown outcome never ends. A write counts as
 * earlier only if it was acknowledged, and a read if it got any reply. A write counts as later
 * whenever it took effect.
 *
 * If a request was executed more than once, the checker reports only definite violations. An
 * earlier read counts with its lowest version, and a later read with its highest. A write can be
 * read from its first version on. However, every version of a write must be in order: re-executing
 * an old write over a newer one undoes the newer one and violates monotonic writes. Two consecutive
 * executions violate only *exactly once*.
 *
 * The cost is a sort of the replies and one pass in event order.
 */
import type { SessionOperation, VersionStamp, VersionRange } from './record.ts';

export const SESSION_GUARANTEES = [
  'read your writes',
  'monotonic reads',
  'monotonic writes',
  'writes follow reads',
] as const;

export type SessionGuarantee = (typeof SESSION_GUARANTEES)[number];

/**
 * The scope of version numbers. With `each key`, every key has its own versions, which cannot be
 * compared across keys. With `the store`, versions are store-wide (etcd's revisions, Flux's root
 * numbers). A session is then constrained by what it saw of any key. For example, it cannot read a
 * reply to a post and then miss the post.
 */
export type VersionScope = 'each key' | 'the store';

/** A version of a key that an operation read or wrote. */
export interface VersionAccess extends VersionStamp {
  readonly by: SessionOperation;
  readonly key: string;
}

export interface SessionViolation {
  readonly guarantee: SessionGuarantee;
  /** The earlier access, which has the higher version. */
  readonly earlier: VersionAccess;
  readonly later: VersionAccess;
}

export interface SessionFindings {
  /** Sorted by the invocation of the later operation. */
  readonly violations: readonly SessionViolation[];
  /** Number of later accesses that had an earlier access to compare with. */
  readonly premises: number;
}

/** @param operations in order of invocation */
export function checkSessions(
  operations: readonly SessionOperation[],
  guarantee: SessionGuarantee,
  scope: VersionScope = 'each key',
): SessionFindings {
  const rule = RULES[guarantee];
  const completed = operations.filter(({ operation }) => Number.isFinite(operation.ended));
  completed.sort((a, b) => a.operation.ended - b.operation.ended);
  const floors = new Map<string, VersionAccess>();
  const violations: SessionViolation[] = [];
  let answers = 0;
  let premises = 0;
  for (const by of operations) {
    for (let ended = completed[answers]; isBefore(ended, by); ended = completed[++answers]) {
      raiseFloors(floors, rule.earlier(ended), scope);
    }
    if (floors.size === 0) continue;
    for (const later of rule.later(by)) {
      const earlier = floors.get(getFloorKey(later, scope));
      if (!earlier) continue;
      premises++;
      if (later.version < earlier.version) violations.push({ guarantee, earlier, later });
    }
  }
  return { violations, premises };
}

interface Rule {
  earlier(by: SessionOperation): readonly VersionAccess[];
  later(by: SessionOperation): readonly VersionAccess[];
}

const RULES: Readonly<Record<SessionGuarantee, Rule>> = {
  'read your writes': {
    earlier: (by) => listAcknowledged(by, 'low'),
    later: (by) => listReads(by, 'high'),
  },
  'monotonic reads': {
    earlier: (by) => listReads(by, 'low'),
    later: (by) => listReads(by, 'high'),
  },
  'monotonic writes': {
    earlier: (by) => listAcknowledged(by, 'high'),
    later: (by) => listAccesses(by, by.wrote, 'low'),
  },
  'writes follow reads': {
    earlier: (by) => listReads(by, 'low'),
    later: (by) => listAccesses(by, by.wrote, 'low'),
  },
};

function listReads(by: SessionOperation, end: keyof VersionRange): VersionAccess[] {
  return by.operation.outcome === 'info' ? [] : listAccesses(by, by.read, end);
}

/** A client does not count a rejected write as its own, even if it took effect. */
function listAcknowledged(by: SessionOperation, end: keyof VersionRange): VersionAccess[] {
  return by.operation.outcome === 'ok' ? listAccesses(by, by.wrote, end) : [];
}

function listAccesses(
  by: SessionOperation,
  spans: ReadonlyMap<string, VersionRange>,
  end: keyof VersionRange,
): VersionAccess[] {
  const accesses: VersionAccess[] = [];
  for (const [key, span] of spans) {
    const { version, event } = span[end];
    accesses.push({ version, event, by, key });
  }
  return accesses;
}

function raiseFloors(
  floors: Map<string, VersionAccess>,
  earlier: readonly VersionAccess[],
  scope: VersionScope,
): void {
  for (const one of earlier) {
    const floorKey = getFloorKey(one, scope);
    const floor = floors.get(floorKey);
    if (!floor || floor.version < one.version) floors.set(floorKey, one);
  }
}

function getFloorKey({ by, key }: VersionAccess, scope: VersionScope): string {
  return scope === 'each key' ? `${by.session} ${key}` : by.session;
}

function isBefore(
  earlier: SessionOperation | undefined,
  later: SessionOperation,
): earlier is SessionOperation {
  return earlier !== undefined && earlier.operation.ended < later.operation.begun;
}
