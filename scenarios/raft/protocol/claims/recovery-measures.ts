/** Recovery measures: the cost of restarting or replacing a crashed server. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  describeUnfinished,
  NOTHING_TO_MEASURE,
  type Measure,
} from '../../../../sim-core/checkers/claims/measure.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { APPLIED_AGAIN, LOG_RECOVERY_TIME } from './claim-words.ts';
import { Logs } from './logs.ts';
import { isFact, getNumber } from './facts.ts';

/**
 * Time until the server or its replacement has the entries that were committed at the crash.
 * @param successors the server itself and its possible replacements
 */
export function logRecoveryTime(server: NodeId, successors: readonly NodeId[]): Measure {
  return {
    ...LOG_RECOVERY_TIME,
    gauge() {
      const crash = new FirstCrash(server);
      const logs = new Logs();
      let elapsed: number | null = null;
      return {
        eventKinds: ['crash', 'fact'],
        see(event) {
          crash.see(event);
          if (event.kind !== 'fact') return;
          logs.see(event);
          if (crash.at === null || elapsed !== null || !successors.includes(event.node)) return;
          const last = logs.upTo(event.node, crash.committed);
          if (last && crash.isCommitted(last.index, last.term)) elapsed = event.at - crash.at;
        },
        value(end) {
          if (crash.at === null || crash.committed === 0) return NOTHING_TO_MEASURE;
          return elapsed ?? describeUnfinished(end.at - crash.at, end);
        },
      };
    },
  };
}

/**
 * Counts replayed entries that were committed before the crash. A snapshot reduces their number.
 */
export function appliedAgain(server: NodeId, successors: readonly NodeId[]): Measure {
  return {
    ...APPLIED_AGAIN,
    gauge() {
      const crash = new FirstCrash(server);
      let times = 0;
      return {
        eventKinds: ['crash', 'fact'],
        see(event) {
          crash.see(event);
          if (crash.at === null || !isFact(event, 'applied') || !successors.includes(event.node))
            return;
          if (crash.isCommitted(getNumber(event, 'index'), getNumber(event, 'term'))) times++;
        },
        value: () => (crash.at === null ? null : times),
      };
    },
  };
}

/** Tracks a server's first crash and the entries committed by then. */
class FirstCrash {
  at: number | null = null;
  committed = 0;
  private readonly terms = new Map<number, number>();

  constructor(private readonly server: NodeId) {}

  see(event: TraceEvent): void {
    if (this.at !== null) return;
    if (event.kind === 'crash' && event.node === this.server) this.at = event.at;
    if (!isFact(event, 'applied')) return;
    this.committed = Math.max(this.committed, getNumber(event, 'index'));
    this.terms.set(getNumber(event, 'index'), getNumber(event, 'term'));
  }

  isCommitted(index: number, term: number): boolean {
    return this.terms.get(index) === term;
  }
}
