/**
 * The clocks of a process, in microseconds. Each read takes a microsecond, so that a busy wait ends
 * and two reads differ. The process can therefore be ahead of the simulator.
 */
import { host } from '../core/host.ts';

/** `hrtime` counts from the machine's boot, and is never zero. */
const BOOT_MICROS = 1_000_000_000;

export const clock = {
  now: 0,
  /** The wall clock minus the monotonic clock. */
  wallOffset: 0,
  startedAt: 0,
  startedAtMillis: 0,
};

export function setClocks(steady: number, wall: number): void {
  if (steady > clock.now) clock.now = steady;
  clock.wallOffset = wall - steady;
}

export function markStart(): void {
  clock.startedAt = clock.now;
  clock.startedAtMillis = host.epochMillis + (clock.now + clock.wallOffset) / 1000;
}

export function readWallMillis(): number {
  return host.epochMillis + Math.floor((++clock.now + clock.wallOffset) / 1000);
}

export function readUptimeMillis(): number {
  return (++clock.now - clock.startedAt) / 1000;
}

export function readMicrosSinceBoot(): number {
  return BOOT_MICROS + ++clock.now;
}
