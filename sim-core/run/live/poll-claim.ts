/** Claims that are judged while their run goes on. */
import {
  createMonitors,
  type BreachListener,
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
  /** Judges a run that ends now. Returns no verdict if that would tell nothing new. */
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
  const reported = new DistinctViolations();
  const onBreach = findsRepeats && isEarly ? reported.add : undefined;
  const monitors = createMonitors([{ ...claim, monitor: () => claim.monitor(onBreach) }]);
  const history = onBreach && historyModel ? new RepairedHistory(claim) : null;
  const isSelective = typeof memory === 'object' && !monitors.recorder.changed;
  let known: readonly Verdict[] | null = null;
  // Only a result can make a history invalid.
  let hasNewResult = false;
  const event: Recorder['event'] = (one) => {
    reported.event = one;
    monitors.see(one);
    reported.event = null;
    history?.see(one);
    hasNewResult ||= one.kind === 'end';
    if (known && (!isSelective || isObserved(memory, one))) known = null;
  };
  const judge = (run: RunEnd) => (known ??= markPending(monitors.verdicts(run), [claim]));
  const toVerdict = (one: Judgement): Verdict => ({ ...one, claim: name, kind });
  let isViolated = false;
  return {
    recorder: { ...monitors.recorder, event },
    judge,
    judgeEnd(run) {
      // A claim that can fail early may also forbid a deadlock or a lost request.
      const isDecided = isViolated || historyModel || (isEarly && !run.isAtRest);
      return isDecided ? [] : monitors.verdicts(run);
    },
    listBreaches(run) {
      if (!isEarly || (historyModel && !hasNewResult)) return [];
      hasNewResult = false;
      if (isViolated && !history) {
        // Some monitors find their violations only while they judge.
        if (onBreach) judge(run);
        return reported.take().map(toVerdict);
      }
      const found = isViolated && history ? history.judge(run) : judge(run);
      const breach = found.find(({ outcome }) => outcome === 'violated');
      if (!breach) return [];
      isViolated = true;
      history?.repair();
      return [breach, ...reported.take(breach).map(toVerdict)];
    },
  };
}

/** The violations that a monitor reports, each once. */
class DistinctViolations {
  /** The event that the monitor is reading. It counts as one violation at most. */
  event: TraceEvent | null = null;
  private lastCounted: TraceEvent | null = null;
  private readonly identities = new Set<string | number>();
  private readonly untold: Judgement[] = [];

  readonly add: BreachListener = (violation, identity = this.identify(violation)) => {
    if (this.identities.has(identity)) return;
    this.identities.add(identity);
    if (this.event && this.event === this.lastCounted) return;
    this.lastCounted = this.event;
    this.untold.push(violation);
  };

  /** @param told the verdict, which is one of the violations and may have other words */
  take(told?: Judgement): Judgement[] {
    const all = this.untold.splice(0);
    if (!told) return all;
    const place = all.findIndex(({ witness }) => witness.join() === told.witness.join());
    return all.toSpliced(Math.max(place, 0), 1);
  }

  /** Each wrong result counts. Otherwise the same words with the same cause only restate it. */
  private identify({ sentence, witness }: Judgement): string {
    const isResult = this.event === null || this.event.kind === 'end';
    return isResult ? witness.join() : `${witness[0]} ${sentence}`;
  }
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
