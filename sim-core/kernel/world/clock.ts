/**
 * Node clocks, derived from true time in integer microseconds. The monotonic clock starts at 0 and
 * can drift. The wall clock is the monotonic clock plus an offset, and can jump.
 *
 * Timers run on the monotonic clock, so drift stretches them, jumps do not affect them, and a pause
 * makes them late. A state machine never sees true time. It reads the wall clock (`clock`) or the
 * monotonic clock (`steady`) only for inputs that its part declares in `reads`.
 */
import { assert } from '../../base/assert.ts';
import { at, type Instant, type Micros } from '../../base/time.ts';

const MILLION = 1_000_000;

export interface Clock {
  /** True time of the last drift change. `reading` is the monotonic clock at that time. */
  readonly since: Instant;
  readonly reading: Micros;
  /** Drift, in microseconds gained per second. */
  readonly ppm: number;
  /** Wall clock minus monotonic clock. */
  readonly offset: Micros;
}

export function newClock(): Clock {
  return { since: at(0), reading: 0, ppm: 0, offset: 0 };
}

/** Returns the monotonic clock's reading at a true time. */
export function monotonic({ since, reading, ppm }: Clock, now: Instant): Micros {
  const elapsed = now - since;
  return ppm === 0 ? reading + elapsed : reading + elapsed + Math.floor((elapsed * ppm) / MILLION);
}

/** Returns the wall clock's reading at a true time. */
export function wallClock(clock: Clock, now: Instant): Micros {
  return monotonic(clock, now) + clock.offset;
}

/** Returns the earliest true time at which the monotonic clock reaches `micros`. */
export function timeWhenClockReads(clock: Clock, micros: Micros): Instant {
  const { since, reading, ppm } = clock;
  const wait = micros - reading;
  if (ppm === 0) return at(since + Math.max(0, wait));
  let moment = at(since + Math.max(0, Math.ceil((wait * MILLION) / (MILLION + ppm))));
  while (monotonic(clock, moment) < micros) moment = at(moment + 1);
  while (moment > since && monotonic(clock, at(moment - 1)) >= micros) moment = at(moment - 1);
  return moment;
}

export function stepClock(clock: Clock, by: Micros): Clock {
  return { ...clock, offset: clock.offset + by };
}

/** Steps the monotonic clock, and so the wall clock too. It models timers on the wall clock. */
export function stepBothClocks(clock: Clock, by: Micros): Clock {
  return { ...clock, reading: clock.reading + by };
}

/** Changes the drift from `now` on. Throws if the clock would stop or run backwards. */
export function withDrift(clock: Clock, ppm: number, now: Instant): Clock {
  assert(Number.isInteger(ppm) && ppm > -MILLION, 'a drifting clock must still run forwards');
  return { ...clock, since: now, reading: monotonic(clock, now), ppm };
}
