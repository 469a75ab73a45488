/** Recovery measures: the cost of restarting or replacing a crashed server. */
import type { NodeId } from '../../../base/names.ts';
import type { Measure } from '../../../checkers/measure.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { APPLIED_AGAIN, UNTIL_THE_LOG_IS_BACK } from './claim-words.ts';
import { Logs } from './logs.ts';
import { isFact, numberOf } from './stated.ts';

/**
 * Time until the server or its replacement has as many entries as were committed at the crash.
 * @param places the server itself and its possible replacements
 */
export function untilTheLogIsBack(server: NodeId, places: readonly NodeId[]): Measure {
  return {
    ...UNTIL_THE_LOG_IS_BACK,
    gauge() {
      const death = new Death(server);
      const logs = new Logs();
      let back: number | null = null;
      return {
        see(event) {
          death.see(event);
          if (event.kind !== 'fact') return;
          logs.see(event);
          if (death.at === null || back !== null || !places.includes(event.node)) return;
          if (logs.of(event.node).index >= death.committed) back = event.at - death.at;
        },
        value: () => back,
      };
    },
  };
}

/**
 * Counts replayed entries that were committed before the crash. A snapshot reduces their number.
 */
export function appliedAgain(server: NodeId, places: readonly NodeId[]): Measure {
  return {
    ...APPLIED_AGAIN,
    gauge() {
      const death = new Death(server);
      let times = 0;
      return {
        see(event) {
          death.see(event);
          if (death.at === null || !isFact(event, 'applied') || !places.includes(event.node))
            return;
          if (numberOf(event, 'index') <= death.committed) times++;
        },
        value: () => (death.at === null ? null : times),
      };
    },
  };
}

/** Tracks a server's first crash and the number of entries committed by then. */
class Death {
  at: number | null = null;
  committed = 0;

  constructor(private readonly server: NodeId) {}

  see(event: TraceEvent): void {
    if (this.at !== null) return;
    if (event.kind === 'crash' && event.node === this.server) this.at = event.at;
    if (!isFact(event, 'applied')) return;
    this.committed = Math.max(this.committed, numberOf(event, 'index'));
  }
}
