/** The times at which a copy of a run violates its claims. */
import type { Micros } from '../../base/time.ts';
import {
  createMonitors,
  type Claim,
  type Monitors,
  type Verdict,
} from '../../checkers/claims/claim.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';

export interface Violation {
  readonly claim: string;
  readonly at: Micros;
}

export interface ClaimWatcher {
  readonly recorders: readonly Recorder[];
  /** Lists the claims that the run has violated. A possibility is violated when it happens. */
  listViolations(events: number): Violation[];
  /** Call this after `listViolations`. */
  judgeLongHistory(events: number): LongHistory;
}

/** The claims that read a history which has grown too long to evaluate them at each step. */
export interface LongHistory {
  /** Those that one more evaluation finds false. */
  readonly failed: readonly string[];
  /** All of them, if the history is too long even for that. */
  readonly unseen: readonly string[];
}

/**
 * A claim may compare all pairs of marks. After the planned end, it is evaluated at each step for
 * the `watched` marks. It is evaluated once more at the end, if all marks have been `kept`.
 */
const LATE_MARKS = { watched: 200, kept: 1200 };

export function watchClaims(claims: readonly Claim[], ends: Micros): ClaimWatcher {
  const readers = claims.filter(({ readsHistory }) => readsHistory);
  const ofHistory = createMonitors(readers);
  const ofStates = createMonitors(claims.filter((one) => !readers.includes(one)));
  const times: Micros[] = [];
  let marks = 0;
  let evaluateAgain: (() => void) | null = null;
  const limited: Recorder = {
    event(event) {
      times[event.index] = event.at;
      if (event.kind === 'fact' && event.type === 'marked' && event.at > ends) marks++;
      if (marks <= LATE_MARKS.kept) ofHistory.see(event);
    },
    changed(event, system) {
      const evaluate = () => ofHistory.recorder.changed?.(event, system);
      if (marks <= LATE_MARKS.watched) evaluate();
      else evaluateAgain = evaluate;
    },
  };
  return {
    recorders: [ofStates.recorder, limited],
    listViolations: (events) =>
      [ofStates, ofHistory]
        .flatMap((monitors) => listViolated(monitors, events))
        .map(({ claim, witness }) => ({ claim, at: times[witness.at(-1) ?? -1] ?? 0 })),
    judgeLongHistory(events) {
      const known = listViolated(ofHistory, events).map(({ claim }) => claim);
      if (marks > LATE_MARKS.kept) return { failed: [], unseen: readers.map(({ name }) => name) };
      evaluateAgain?.();
      const all = listViolated(ofHistory, events).map(({ claim }) => claim);
      return { failed: all.filter((name) => !known.includes(name)), unseen: [] };
    },
  };
}

function listViolated(monitors: Monitors, events: number): Verdict[] {
  return monitors.verdicts({ events, cut: true }).filter(({ outcome }) => outcome === 'violated');
}

export function isSafety({ kind }: Claim): boolean {
  return kind === 'always';
}

/** A claim about the history may need a long search, so the longest runs leave it out. */
export function isAboutStates({ kind, historyModel }: Claim): boolean {
  return kind === 'always' && !historyModel;
}
