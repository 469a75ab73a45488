/** A clock for XState's own actors, which fires one timer at a time. It counts microseconds. */
interface Timer {
  readonly time: number;
  readonly fire: () => void;
  /** The step that has set it, if it is a delay of XState. */
  readonly step?: number;
}

export class XStateClock {
  private readonly timers = new Set<Timer>();
  now = 0;
  private step = 0;

  /** @param end moves to the first instant that has two timers whose order is not defined */
  constructor(public end: number) {}

  after(micros: number, fire: () => void, step?: number): Timer {
    const timer = { time: this.now + micros, fire, ...(step !== undefined && { step }) };
    this.timers.add(timer);
    return timer;
  }

  setTimeout(fire: () => void, milliseconds: number): Timer {
    return this.after(Math.max(0, Math.round(milliseconds * 1000)), fire, this.step);
  }

  clearTimeout(timer: Timer): void {
    this.timers.delete(timer);
  }

  /** Returns false if no timer is due before the end. */
  fireNext(): boolean {
    const [next, ...others] = [...this.timers].sort((a, b) => a.time - b.time);
    const races = ({ time, step = NaN }: Timer): boolean =>
      time === next?.time && step !== next.step;
    if (next && others.some(races)) this.end = Math.min(this.end, next.time);
    if (!next || next.time >= this.end) return false;
    this.timers.delete(next);
    this.now = next.time;
    this.step++;
    next.fire();
    return true;
  }
}
