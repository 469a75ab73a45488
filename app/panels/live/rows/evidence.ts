/**
 * The evidence of the current caption: its events, and the messages that brought them about. The
 * timeline keeps it in view, and gives up other messages for it.
 */
import type { LiveView } from '../../../../sim-core/run/live/view.ts';
import type { Operation } from '../../../../sim-core/trace/spans.ts';
import type { RunWindow } from '../../../model/axis/window.ts';
import { getExchanges, type Message } from '../../../model/figure/fold/exchanges.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import { findInWindow } from '../../../session/live/open-view.ts';
import { listLiveSteps } from './steps.ts';

export interface Evidence {
  readonly messages: readonly Message[];
  /** The events that must be in view, with the sends of the messages and the starts of calls. */
  readonly events: readonly number[];
  /** True if the caption tells a verdict. */
  readonly isWitness: boolean;
  /** False if some events are older than the window. */
  readonly isComplete: boolean;
}

export function findEvidence(traceIndex: TraceIndex, { view, isLesson }: RunWindow): Evidence {
  const { trace, spans } = traceIndex;
  const { episode, narration } = view;
  const { id, tone, claim, events: named = [] } = narration.current ?? {};
  const isWitness = tone === 'violated' || claim !== undefined;
  // A caption that is told again keeps its first disc.
  const { mark } = narration.history.find((one) => one.id === id) ?? {};
  // The range of a live system already has the caption's disc, and folds nothing for it.
  const isCovered = !isLesson && listLiveSteps(view).some(({ caption }) => caption.id === id);
  const wanted = mark && (!isCovered || named.length > 0) ? [mark.event, ...named] : named;
  const isInWindow = (event: number): boolean => trace.at(event) >= episode.starts;
  const own = wanted.flatMap((event) => findInWindow(episode, event) ?? []).filter(isInWindow);
  const messages = listMessagesBehind(traceIndex, own);
  const first = Math.min(...own);
  const last = Math.max(...own);
  // A verdict often rests on the calls that overlap its witness.
  const isRelated = ({ begun, ended }: Operation): boolean =>
    own.includes(ended) || (isWitness && begun < last && first < ended);
  const starts = [
    ...messages.map(({ span }) => span.sent),
    ...spans.operations.filter(isRelated).map(({ begun }) => begun),
  ];
  return {
    messages,
    events: [...own, ...starts.filter(isInWindow)],
    isWitness,
    isComplete: wanted.every((event) => !isBeforeWindow(view, event)),
  };
}

/** Lists the messages that these events belong to, or whose handling has them. */
export function listMessagesBehind(traceIndex: TraceIndex, events: readonly number[]): Message[] {
  const { find, handlings } = getExchanges(traceIndex);
  const { trace } = traceIndex;
  return events.flatMap((event) => {
    const isDelay = trace.kind(event) === 'delay';
    return find(event) ?? find(isDelay ? trace.cause(event) : (handlings[event] ?? -1)) ?? [];
  });
}

function isBeforeWindow({ episode }: LiveView, event: number): boolean {
  const { trace, indexes, starts } = episode;
  return event < (indexes[trace.at.findIndex((at) => at >= starts)] ?? 0);
}
