/**
 * The clocks of one Go process, in nanoseconds. Each reading takes a short, seeded time. Two
 * readings therefore differ, as on a real machine, and a loop that waits for the clock ends. The
 * process can get ahead of the simulator in this way, until the simulator catches up.
 */
import type { Micros } from '../../sim-core/base/time.ts';
import type { RandomStream } from './random.ts';

export class ProcessClock {
  /** The monotonic clock, since the start of the run. */
  private now = 0;
  private wallOffset = 0;
  private readings = 0;
  private isStarted = false;
  private readonly random: RandomStream;

  constructor(random: RandomStream) {
    this.random = random;
  }

  beginStep(steady: Micros, wall: Micros): void {
    // Nodes start together, and many seed a generator with the time.
    const startUp = this.isStarted ? 0 : this.random.next() % MAX_START_UP_NANOS;
    this.isStarted = true;
    this.now = Math.max(this.now, steady * 1000 + (this.random.next() % 1000) + startUp);
    this.wallOffset = (wall - steady) * 1000;
    this.readings = 0;
  }

  /** Readings slow down within a step, so that a long busy wait costs little. */
  readSteady(): number {
    const slowing = Math.min(this.readings++ >> 6, MAX_READING_NANOS);
    return (this.now += 16 + (this.random.next() & 31) + slowing);
  }

  /** The wall clock, since `EPOCH_MILLIS`. */
  readWall(): number {
    return this.readSteady() + this.wallOffset;
  }

  findDeadline(delayMillis: number): Micros {
    return Math.ceil(this.now / 1000) + delayMillis * 1000;
  }
}

const MAX_START_UP_NANOS = 500_000;
const MAX_READING_NANOS = 4000;
