/**
 * Cluster time. Leaders stamp it on entries, and sessions expire by it. A leader continues from the
 * last entry's timestamp using its own monotonic clock. So the time never goes backwards, and stops
 * while there is no leader (thesis, section 6.3; LogCabin's `ClusterClock`).
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Server } from './server.ts';

/** Every input that may append an entry carries the server's monotonic clock. */
export interface TimestampedInput {
  readonly type: string;
  readonly steady?: Micros;
}

export function startClock(
  { log, snapshot }: Server,
  { steady = 0 }: TimestampedInput,
): Pick<Server, 'clock'> {
  const time = log.at(-1)?.clock ?? snapshot?.clock ?? 0;
  return { clock: { time, at: steady } };
}

export function advanceClock({ clock }: Server, { steady = 0 }: TimestampedInput): Partial<Server> {
  return clock ? { clock: { time: clock.time + steady - clock.at, at: steady } } : {};
}
