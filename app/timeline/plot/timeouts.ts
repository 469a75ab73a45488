/** Timeouts that matter: the timers that set off a figure's steps or key messages. */
import { getFigure } from '../../model/figure/figure.ts';
import { getExchanges, isTransport, type Message } from '../../model/figure/fold/exchanges.ts';
import type { Figure } from '../../model/figure/plan.ts';
import { formatTimerName } from '../../model/text/format-data.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { NEWS } from '../../model/figure/fold/news.ts';
import { getFolding } from '../../model/figure/fold/rule.ts';

/** The label of each timeout, by the event at which it fires, in order. */
type Timeouts = ReadonlyMap<number, string>;

const NONE: Timeouts = new Map();
const cache = new WeakMap<Figure, Timeouts>();

export function getTimeouts(traceIndex: TraceIndex): Timeouts {
  const { trace } = traceIndex;
  const figure = getFigure(trace);
  if (!figure) return NONE;
  return memoize(cache, figure, () => {
    const { handlings, find } = getExchanges(traceIndex);
    const effects = [
      ...figure.steps.map(({ event }) => event),
      ...(figure.frame ? figure.near : figure.key),
    ];
    // A retry may have to connect first.
    const findInput = (event: number): number => {
      const cause = find(event)?.cause;
      return cause && isTransport(trace, cause) ? findInput(cause.span.sent) : handlings[event]!;
    };
    // A counterexample has no step that it does not need.
    const inputs = trace.data.isStepwise
      ? [...handlings]
      : effects.filter((one) => one < trace.length).map(findInput);
    const fired = [...new Set(inputs)].filter((one) => trace.kind(one) === 'timerFired');
    const named = fired
      .sort((a, b) => a - b)
      .map((one) => [one, nameTimeout(traceIndex, one)] as const);
    return new Map(named.filter(([, name]) => name !== ''));
  });
}

const TIMEOUT_NAME = /timeo|expir|lease|deadline|retry|resend|silence/i;
const PACE_NAME = /^(sleep|work|heartbeat)$/;

/** Returns '' for a timer that only paces a workload. */
function nameTimeout(traceIndex: TraceIndex, fired: number): string {
  const { trace } = traceIndex;
  const { said, type } = trace.event(fired);
  const id = formatTimerName(type);
  if (trace.data.guide?.words?.isLiteral ? id !== 'sleep' : TIMEOUT_NAME.test(id)) {
    const name = (said?.type ?? id).replace(/(?<=[a-z])timeo(ut)?/i, ' timeout');
    return /timeout|timer| result$/i.test(name) ? name : `${name} timer`;
  }
  const silent = PACE_NAME.test(id) ? [] : listSilentPeers(traceIndex, fired);
  return silent.length > 0 ? `timeout: no reply from ${silent.join(', ')}` : '';
}

/**
 * Whatever its name, a timer is a timeout if it was set along with a request, fires before the
 * reply arrives, and makes its node ask again or give up. Returns who has not replied.
 */
function listSilentPeers(traceIndex: TraceIndex, fired: number): string[] {
  const { trace } = traceIndex;
  const { messages, handlings, hasNews } = getFolding(traceIndex, null);
  if (hasNews(fired, NEWS.call | NEWS.result)) return [];
  const setter = handlings[trace.cause(fired)] ?? fired;
  const isPeriodic = trace.type(setter) === trace.type(fired);
  const isInTime = ({ span }: Message): boolean => span.fate === 'delivered' && span.until < fired;
  const isResent = ({ span }: Message): boolean => handlings[span.sent] === fired;
  const unanswered = messages.filter(({ span, request, sequels }) => {
    return handlings[span.sent] === setter && !request && !sequels.some(isInTime);
  });
  const givesUp = isPeriodic && hasNews(fired, NEWS.state | NEWS.other);
  if (!givesUp && !unanswered.some(({ series }) => series.some(isResent))) return [];
  // A counterexample may have no reply that shows a message to be a request.
  const isRequest = ({ kind }: Message): boolean =>
    messages.some(({ request }) => request?.kind === kind);
  const open =
    trace.data.isStepwise && hasNews(fired, NEWS.state) ? unanswered : unanswered.filter(isRequest);
  return [...new Set(open.map(({ span }) => trace.event(span.sent).peer))];
}
