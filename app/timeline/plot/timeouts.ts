/** Timeouts that matter: the timers that set off a figure's steps or key messages. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { getExchanges } from '../../model/figure/fold/exchanges.ts';
import type { Figure } from '../../model/figure/plan.ts';
import { formatTimerName } from '../../model/text/format-data.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import { memoize } from '../../ui/page/memoize.ts';

const NONE: ReadonlySet<number> = new Set();
const cache = new WeakMap<Figure, ReadonlySet<number>>();

/** Returns the events at which the timers that matter fire, in order. */
export function getTimeouts(traceIndex: TraceIndex): ReadonlySet<number> {
  const { trace } = traceIndex;
  const figure = getFigure(trace);
  if (!figure) return NONE;
  return memoize(cache, figure, () => {
    const { handlings } = getExchanges(traceIndex);
    const effects = [
      ...figure.steps.map(({ event }) => event),
      ...(figure.frame ? figure.near : figure.key),
    ];
    // A counterexample has no step that it does not need.
    const inputs = trace.data.isStepwise
      ? [...handlings]
      : effects.flatMap((one) => handlings[one] ?? []);
    return new Set(inputs.filter((one) => isTimeout(trace, one)).sort((a, b) => a - b));
  });
}

/** The lessons' other timers pace a workload. In a user's protocol, only `sleep` is known to. */
const TIMEOUT_NAME = /timeout|expir|lease|deadline|retry|resend/i;

function isTimeout(trace: Trace, event: number): boolean {
  if (trace.kind(event) !== 'timerFired') return false;
  const id = formatTimerName(trace.type(event));
  return trace.data.guide?.words?.isLiteral ? id !== 'sleep' : TIMEOUT_NAME.test(id);
}
