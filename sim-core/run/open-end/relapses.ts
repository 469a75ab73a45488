/** Claims about the end that are true for a while, and then become false for good. */
import type { Micros } from '../../base/time.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { EndClaim } from './ending.ts';
import type { Violation } from './watch-claims.ts';

/** The claims are evaluated whenever the run has grown by this factor. */
const GROWTH = 1.05;

interface Change {
  readonly events: number;
  readonly at: Micros;
}

export class Relapses {
  /** It must come after the recorder that feeds the claims. */
  readonly recorder: Recorder = {
    eventKinds: [],
    event: () => {},
    changed: (events, system) => {
      this.latest = { events, at: system.getTime() ?? 0 };
      if (events < this.due) return;
      this.due = events * GROWTH;
      this.examine();
    },
  };
  /** For each claim that has been true: since when it is false, or null. */
  private readonly falls = new Map<EndClaim, Change | null>();
  /** The latest change, unless it has been examined. */
  private latest: Change | null = null;
  private due = 0;

  constructor(private readonly claims: readonly EndClaim[]) {}

  /** Lists the falls of the claims that have been false since before this event. */
  list(before: number): Violation[] {
    this.examine();
    return [...this.falls].flatMap(([{ claim }, fall]) =>
      fall && fall.events < before ? { claim: claim.name, at: fall.at } : [],
    );
  }

  /** Returns the number of events at the last fall of a claim that is still false, or 0. */
  findLastFall(): number {
    this.examine();
    return Math.max(0, ...[...this.falls.values()].map((fall) => fall?.events ?? 0));
  }

  private examine(): void {
    if (!this.latest) return;
    const { events, at } = this.latest;
    this.latest = null;
    for (const one of this.claims) {
      const { outcome } = one.monitor.verdict({ events, cut: false, isOutcomeOnly: true });
      if (outcome !== 'violated') this.falls.set(one, null);
      else if (this.falls.get(one) === null) this.falls.set(one, { events, at });
    }
  }
}
