/** Checks, on real runs, the assumptions that the model checker makes about a claim's memory. */
import { canonical } from '../base/json.ts';
import type { Claim, Judgement, Monitor } from '../checkers/claims/claim.ts';
import {
  isObserved,
  replayClaim,
  normalizeEvent,
  type ClaimMemory,
  type ReplayResult,
} from '../checkers/claims/memory.ts';
import type { TraceEvent } from '../trace/event.ts';

/** Maximum number of observed events per run that are checked one by one. */
const MAX_EVENTS = 100;

/** Number of points at which each run is also checked as if it were truncated. */
const CUTS = 3;

/** A monitor state, the events that first led to it, and the claim's result for them. */
interface KnownState extends ReplayResult {
  readonly events: readonly TraceEvent[];
  readonly atTheEnd: Judgement['outcome'];
  /** Successor states, by event. */
  readonly next: Map<string, KnownState>;
}

/** Checks one claim on many runs, and compares equal monitor states across all of them. */
export class MemoryChecker {
  /** The claim's outcomes in the runs so far. */
  readonly outcomes = new Set<Judgement['outcome']>();
  private readonly known = new Map<string, KnownState>();

  constructor(
    private readonly claim: Claim,
    private readonly memory: ClaimMemory,
  ) {}

  /** Returns an error message if the memory is unsound in this run, or else null. */
  findProblem(events: readonly TraceEvent[], cut: boolean): string | null {
    const observed = events.filter((event) => isObserved(this.memory, event));
    const outcome = computeOutcome(this.claim.monitor(), events, cut);
    this.outcomes.add(outcome);
    const recalled = replayClaim(this.claim, this.memory, observed, cut).outcome;
    if (recalled !== outcome) return `The run gives ${outcome}, but its memory gives ${recalled}.`;
    return this.checkPrefixes(events) ?? this.checkEachStep(observed);
  }

  private checkPrefixes(events: readonly TraceEvent[]): string | null {
    for (let cut = 1; cut <= CUTS; cut++) {
      const first = events.slice(0, Math.floor((events.length * cut) / (CUTS + 1)));
      const observed = first.filter((event) => isObserved(this.memory, event));
      const outcome = computeOutcome(this.claim.monitor(), first, true);
      const recalled = replayClaim(this.claim, this.memory, observed, true).outcome;
      if (recalled === outcome) continue;
      return (
        `After ${first.length} events the run gives ${outcome}, but its memory gives ` +
        `${recalled}.`
      );
    }
    return null;
  }

  /**
   * Compares two monitors along the run. One sees every event. The other is built as the model
   * checker builds it, from the first events that led to the same state, plus the next event.
   */
  private checkEachStep(observed: readonly TraceEvent[]): string | null {
    const monitor = this.memory.monitor?.() ?? this.claim.monitor();
    let known = monitor.state ? this.internState([]) : null;
    let wasViolated = false;
    for (const [index, event] of observed.slice(0, MAX_EVENTS).entries()) {
      monitor.see(normalizeEvent(event, index));
      const outcome = (cut: boolean) => monitor.verdict({ events: index + 1, cut }).outcome;
      const soFar = outcome(true);
      const atTheEnd = outcome(false);
      const where = `event ${event.index} (${event.kind} ${event.type})`;
      wasViolated ||= soFar === 'violated' && !this.memory.isAboutTheEnd;
      if (wasViolated && (soFar !== 'violated' || atTheEnd !== 'violated')) {
        return `The violation disappears at ${where}. The claim needs isAboutTheEnd.`;
      }
      if (!known) continue;
      known = this.after(known, event);
      const actual = canonical([soFar, atTheEnd, monitor.state?.()]);
      const merged = canonical([known.outcome, known.atTheEnd, known.state]);
      if (actual !== merged)
        return `The state omits too much: at ${where}, ${actual} is treated as ${merged}.`;
    }
    return null;
  }

  private after(known: KnownState, event: TraceEvent): KnownState {
    const text = canonical({ ...normalizeEvent(event, 0), data: null });
    const next = known.next.get(text) ?? this.internState([...known.events, event]);
    known.next.set(text, next);
    return next;
  }

  private internState(events: readonly TraceEvent[]): KnownState {
    const recalled = replayClaim(this.claim, this.memory, events, true);
    const text = canonical(recalled.state);
    const known = this.known.get(text) ?? {
      ...recalled,
      events,
      atTheEnd: replayClaim(this.claim, this.memory, events, false).outcome,
      next: new Map(),
    };
    this.known.set(text, known);
    return known;
  }
}

function computeOutcome(monitor: Monitor, events: readonly TraceEvent[], cut: boolean) {
  for (const event of events) monitor.see(event);
  return monitor.verdict({ events: events.length, cut }).outcome;
}
