/** Claims that are judged while their run goes on. */
import {
  createMonitors,
  type Claim,
  type RunEnd,
  type Verdict,
} from '../../checkers/claims/claim.ts';
import { isObserved } from '../../checkers/claims/memory.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { canFailEarly, markPending } from '../pending.ts';

export interface PolledClaim {
  readonly recorder: Recorder;
  readonly judge: (run: RunEnd) => readonly Verdict[];
  /** Returns the verdict if it has become violated since the last call. */
  readonly listBreaches: (run: RunEnd) => readonly Verdict[];
}

/** Judges a claim again only after an event that it observes, because a search can be slow. */
export function pollClaim(claim: Claim): PolledClaim {
  const monitors = createMonitors([claim]);
  const { memory } = claim;
  const isSelective = typeof memory === 'object' && !monitors.recorder.changed;
  let known: readonly Verdict[] | null = null;
  // Only a result can make a history invalid.
  let hasNewResult = false;
  const event: Recorder['event'] = (one) => {
    monitors.see(one);
    hasNewResult ||= one.kind === 'end';
    if (known && (!isSelective || isObserved(memory, one))) known = null;
  };
  const judge = (run: RunEnd) => (known ??= markPending(monitors.verdicts(run), [claim]));
  let isWatched = canFailEarly(claim);
  return {
    recorder: { ...monitors.recorder, event },
    judge,
    listBreaches(run) {
      if (!isWatched || (claim.historyModel && !hasNewResult)) return [];
      hasNewResult = false;
      if (judge(run)[0]?.outcome !== 'violated') return [];
      isWatched = false;
      return judge(run);
    },
  };
}
