/**
 * Claims about brokers (ranks) that lag behind. `read your writes` covers only a client's own
 * commits. These claims cover all clients' commits, as a user with several terminals would expect.
 */
import { count } from '../../../../sim-core/base/text/format.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import {
  holds,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
} from '../../../../sim-core/checkers/claims/claim.ts';
import type { Judgement } from '../../../../sim-core/checkers/claims/claim.ts';
import {
  serializeState,
  type MonitorState,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import {
  createSessionRecorder,
  SESSION_EVENTS,
  type SessionOperation,
  type VersionStamp,
} from '../../../../sim-core/checkers/sessions/record.ts';
import { readFact, toWitness } from '../../../../sim-core/checkers/claims/stated.ts';
import {
  ACTED_BEFORE_THE_DATA,
  READ_OLDER_THAN_ACKNOWLEDGED,
} from './words/follower-claim-words.ts';

export function readOlderThanAcknowledged(): Claim {
  return noStaleReads(READ_OLDER_THAN_ACKNOWLEDGED);
}

/**
 * Violated if a notified client reads stale data. The check for stale reads suffices, because a
 * client is notified only after the commit is acknowledged. A client that reconnects also looks
 * up the key without a notification, and that asynchronous lookup does not count.
 */
export function actedBeforeTheData(): Claim {
  return noStaleReads(ACTED_BEFORE_THE_DATA, ({ operation }) => operation.name !== 'kvs.lookup');
}

function noStaleReads(info: ClaimInfo, counts = (_operation: SessionOperation) => true): Claim {
  return {
    ...info,
    memory: { eventKinds: SESSION_EVENTS },
    monitor(onBreach) {
      const { operations, see, state } = createSessionRecorder();
      const values = new Map<string, Json>();
      return {
        see(event) {
          see(event);
          const committed = readFact(event, 'committed');
          if (committed)
            values.set(`${committed.key} ${committed.version}`, committed.value ?? null);
        },
        state: () => serializeState([state(), findPredecessors(operations), values]),
        verdict: () => judge(operations.filter(counts), values, onBreach),
      };
    },
  };
}

/** Maps each request to the requests that had succeeded before it started. */
function findPredecessors(operations: readonly SessionOperation[]): MonitorState {
  const before = operations.map((later) => {
    const earlier = operations.filter((candidate) => isAcknowledgedBefore(candidate, later));
    return [
      later.operation.request,
      new Set(earlier.map(({ operation }) => operation.request)),
    ] as const;
  });
  return new Map(before);
}

/** @param values by key and version, because a repeated commit does not make a value stale */
function judge(
  operations: readonly SessionOperation[],
  values: ReadonlyMap<string, Json>,
  onBreach: BreachListener | undefined,
): Judgement {
  const pairs = operations.flatMap((later) =>
    operations.filter((earlier) => isAcknowledgedBefore(earlier, later)).flatMap(pairWith(later)),
  );
  const premises = pairs.length;
  const stale = pairs.filter(
    ({ key, read, wrote }) =>
      read.version < wrote.version &&
      values.get(`${key} ${read.version}`) !== values.get(`${key} ${wrote.version}`),
  );
  const describe = (pair: Lookup) => reportStale(pair, premises);
  const first = reportFirst(stale, onBreach, describe, ({ later }) => later.operation.begun);
  return first ?? holds(`${count(premises, 'lookup')} after a commit, none stale.`, premises);
}

/** A read of a key, and an earlier write of that key. */
interface Lookup {
  readonly key: string;
  readonly earlier: SessionOperation;
  readonly later: SessionOperation;
  readonly read: VersionStamp;
  readonly wrote: VersionStamp;
}

function reportStale({ earlier, later, read, wrote, key }: Lookup, premises: number): Judgement {
  const reader = later.operation.node;
  const writer = earlier.operation.node;
  const sentence =
    `${reader} read ${key} at version ${read.version}, after ${writer}’s commit of version ` +
    `${wrote.version} had been acknowledged.`;
  const { ended } = earlier.operation;
  const witness = toWitness([wrote.event, ended, later.operation.begun, read.event]);
  return violated(sentence, witness, premises);
}

function isAcknowledgedBefore(earlier: SessionOperation, later: SessionOperation): boolean {
  const { outcome, ended } = earlier.operation;
  return outcome === 'ok' && ended < later.operation.begun;
}

/** Pairs the later operation's reads with the earlier operation's writes of the same keys. */
function pairWith(later: SessionOperation) {
  return (earlier: SessionOperation) =>
    [...earlier.wrote].flatMap(([key, { low: wrote }]) => {
      const read = later.read.get(key)?.high;
      return read ? [{ key, earlier, later, read, wrote }] : [];
    });
}
