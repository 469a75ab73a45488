/** A clock for XState's own actors, which fires one timer at a time. It counts microseconds. */
interface Timer {
  readonly time: number;
  readonly fire: () => void;
}

export class XStateClock {
  private readonly timers = new Set<Timer>();
  private now = 0;

  /** @param end moves to the first instant that has two timers, whose order is not defined */
  constructor(public end: number) {}

  after(micros: number, fire: () => void): Timer {
    const timer = { time: this.now + micros, fire };
    this.timers.add(timer);
    return timer;
  }

  setTimeout(fire: () => void, milliseconds: number): Timer {
    return this.after(Math.round(milliseconds * 1000), fire);
  }

  clearTimeout(timer: Timer): void {
    this.timers.delete(timer);
  }

  /** Returns false if no timer is due before the end. */
  fireNext(): boolean {
    const [next, second] = [...this.timers].sort((a, b) => a.time - b.time);
    if (next && next.time === second?.time) this.end = Math.min(this.end, next.time);
    if (!next || next.time >= this.end) return false;
    this.timers.delete(next);
    this.now = next.time;
    next.fire();
    return true;
  }
}
