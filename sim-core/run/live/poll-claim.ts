/** Claims that are judged while their run goes on. */
import {
  createMonitors,
  type Claim,
  type Judgement,
  type RunEnd,
  type Verdict,
} from '../../checkers/claims/claim.ts';
import { isObserved } from '../../checkers/claims/memory.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { canFailEarly, markPending } from '../pending.ts';

export interface PolledClaim {
  readonly recorder: Recorder;
  readonly judge: (run: RunEnd) => readonly Verdict[];
  /** Judges a run that ends now. Returns no verdict if the end makes no difference to the claim. */
  readonly judgeEnd: (run: RunEnd) => readonly Verdict[];
  /** Returns the violations since the last call. */
  readonly listBreaches: (run: RunEnd) => readonly Verdict[];
}

/**
 * Judges a claim again only after an event that it observes, because a search can be slow.
 * @param findsRepeats false to report only the first violation
 */
export function pollClaim(claim: Claim, findsRepeats: boolean): PolledClaim {
  const { name, kind, memory, historyModel } = claim;
  const isEarly = canFailEarly(claim);
  const repeats: Judgement[] = [];
  const onRepeat = findsRepeats && isEarly ? (one: Judgement) => void repeats.push(one) : undefined;
  const monitors = createMonitors([{ ...claim, monitor: () => claim.monitor(onRepeat) }]);
  const history = onRepeat && historyModel ? new RepairedHistory(claim) : null;
  const isSelective = typeof memory === 'object' && !monitors.recorder.changed;
  let known: readonly Verdict[] | null = null;
  // Only a result can make a history invalid.
  let hasNewResult = false;
  const event: Recorder['event'] = (one) => {
    monitors.see(one);
    history?.see(one);
    hasNewResult ||= one.kind === 'end';
    if (known && (!isSelective || isObserved(memory, one))) known = null;
  };
  const judge = (run: RunEnd) => (known ??= markPending(monitors.verdicts(run), [claim]));
  let isViolated = false;
  return {
    recorder: { ...monitors.recorder, event },
    judge,
    judgeEnd(run) {
      const mayDeadlock = claim.predicate?.when === 'at rest' && run.isAtRest;
      return (isEarly || historyModel) && !mayDeadlock ? [] : monitors.verdicts(run);
    },
    listBreaches(run) {
      if (!isEarly || (historyModel && !hasNewResult)) return [];
      hasNewResult = false;
      const found = isViolated ? (history?.judge(run) ?? []) : judge(run);
      const breaches = found.filter(({ outcome }) => outcome === 'violated');
      isViolated ||= breaches.length > 0;
      if (breaches.length > 0) history?.repair();
      return [...breaches, ...repeats.splice(0).map((one) => ({ ...one, claim: name, kind }))];
    },
  };
}

/** Each repair leaves calls open, which make the search slower. */
const MAX_REPAIRS = 20;

/**
 * A history without the results that have made it invalid. Their calls stay open, so they may or
 * may not have taken effect, and any further violation is one of its own.
 */
class RepairedHistory {
  private events: TraceEvent[] = [];
  private repairs = 0;

  constructor(private readonly claim: Claim) {}

  see(event: TraceEvent): void {
    const isCall = event.kind === 'begin' || event.kind === 'end';
    if (isCall && this.repairs <= MAX_REPAIRS) this.events.push(event);
  }

  repair(): void {
    const now = this.events.at(-1)?.at;
    this.events = this.events.filter(({ kind, at }) => kind !== 'end' || at !== now);
    if (++this.repairs > MAX_REPAIRS) this.events = [];
  }

  judge(run: RunEnd): Verdict[] {
    const monitors = createMonitors([this.claim]);
    for (const event of this.events) monitors.see(event);
    return monitors.verdicts(run);
  }
}
