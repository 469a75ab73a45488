/**
 * Read confirmation by request id: a bug that etcd had until 2026 (etcd issue 20418). A heartbeat
 * round is identified not by a number that the leader chooses, but by the caller's id for the
 * newest read. A reply confirms that read and all reads that have waited longer. But a caller that
 * retries uses the same id, so a reply to the first attempt counts for the second:
 *
 *     S1   a sent, confirmed by S2     b sent    a retried        old reply of S3 to a
 *     waiting:  a | -                    b         b, a             -   both are served
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { isQuorum } from './configuration.ts';
import type { Round } from './messages.ts';
import type { PendingRead, ReadState } from './reads.ts';
import type { Server } from './server.ts';

export function isByName({ mistake }: Server): boolean {
  return mistake === 'names rounds after reads';
}

/** Returns the round that a heartbeat carries. The newest read represents all pending reads. */
export function getRound(server: Server, { round, waiting }: ReadState): Round {
  if (!isByName(server)) return round;
  return waiting.findLast(({ readIndex }) => readIndex !== null)?.request ?? round;
}

/** True if the read is already pending. It keeps its position in the queue. */
export function isRetry(server: Server, { request }: PendingRead): boolean {
  return (
    isByName(server) && (server.reading?.waiting ?? []).some((read) => read.request === request)
  );
}

export function acknowledgeByName(reading: ReadState, from: NodeId, name: string): ReadState {
  const waiting = reading.waiting.map((read) => {
    const { request, acknowledgedBy = [] } = read;
    return request === name ? { ...read, acknowledgedBy: [...acknowledgedBy, from] } : read;
  });
  return { ...reading, waiting };
}

/** Returns the reads up to the newest one that a majority has confirmed. */
export function readableByName(
  { configuration, self }: Server,
  { waiting }: ReadState,
): readonly PendingRead[] {
  const last = waiting.findLastIndex(({ acknowledgedBy = [] }) => {
    return isQuorum(configuration, [self, ...acknowledgedBy]);
  });
  return waiting.slice(0, last + 1);
}
