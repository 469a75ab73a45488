/** The times at which a copy of a run violates its claims. */
import type { Micros } from '../../base/time.ts';
import { createMonitors, type Claim } from '../../checkers/claim.ts';
import type { Recorder } from '../../kernel/recorder.ts';

export interface Violation {
  readonly claim: string;
  readonly at: Micros;
}

export interface ClaimWatcher {
  readonly recorders: readonly Recorder[];
  /** Lists the claims that the run has violated. A possibility is violated when it happens. */
  listViolations(events: number): Violation[];
}

export function watchClaims(claims: readonly Claim[], ends: Micros): ClaimWatcher {
  const monitors = createMonitors(claims);
  const times: Micros[] = [];
  const clock: Recorder = { event: ({ index, at }) => void (times[index] = at) };
  return {
    recorders: [limitHistory(monitors.recorder, ends), clock],
    listViolations: (events) =>
      monitors
        .verdicts({ events, cut: true })
        .filter(({ outcome }) => outcome === 'violated')
        .map(({ claim, witness }) => ({ claim, at: times[witness.at(-1) ?? -1] ?? 0 })),
  };
}

/** A claim may compare all pairs of marks at each step, so it sees only this many later ones. */
const MAX_LATE_MARKS = 200;

function limitHistory(recorder: Recorder, planned: Micros): Recorder {
  let marks = 0;
  return {
    event(event) {
      if (event.kind === 'fact' && event.type === 'marked' && event.at > planned) marks++;
      if (marks <= MAX_LATE_MARKS) recorder.event(event);
    },
    changed(event, system) {
      if (marks <= MAX_LATE_MARKS) recorder.changed?.(event, system);
    },
  };
}

export function isSafety({ kind }: Claim): boolean {
  return kind === 'always';
}

/** A claim about the history may need a long search, so the longest runs leave it out. */
export function isAboutStates({ kind, historyModel }: Claim): boolean {
  return kind === 'always' && !historyModel;
}
