/**
 * Communication summary of a whole run, computed once: message counts per pair of nodes, callers,
 * inbox lengths, losses and timer durations.
 */
import type { Journey, Spans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { fieldsOf } from '../../words/words.ts';
import { countUpTo } from '../../axis/steps.ts';
import { once } from '../../page/once.ts';

export interface Talk {
  /** Every pair of lanes that exchanged a message, the lower lane first. */
  readonly pairs: readonly TalkingPair[];
  /** Lanes that call operations. */
  readonly callers: ReadonlySet<number>;
  /** Lost messages, in order of loss. */
  readonly lost: readonly Journey[];
  /** The loss events, in the same order. */
  readonly lostBy: readonly number[];
  /** Longest duration in microseconds, by `part/timer`. */
  readonly longest: ReadonlyMap<string, number>;
  /** Returns the number of inputs queued at a node just after an event. */
  waiting(lane: number, event: number): number;
}

export interface TalkingPair {
  readonly lanes: readonly [number, number];
  readonly messages: number;
}

const known = new WeakMap<Spans, Talk>();

export function talkOf(trace: Trace, spans: Spans): Talk {
  return once(known, spans, () => talkIn(trace, spans));
}

function talkIn(trace: Trace, spans: Spans): Talk {
  const lost = spans.messages.filter(({ fate }) => fate === 'lost');
  lost.sort((a, b) => a.until - b.until);
  return {
    pairs: pairsOf(trace, spans),
    callers: new Set(spans.operations.map(({ lane }) => lane)),
    lost,
    lostBy: lost.map(({ until }) => until),
    longest: longestOf(trace, spans),
    waiting: waitingIn(trace),
  };
}

function pairsOf(trace: Trace, { messages: journeys }: Spans): TalkingPair[] {
  const count = trace.nodes.length;
  const messages = new Map<number, number>();
  for (const { sent } of journeys) {
    const [lane, peer] = [trace.lane(sent), trace.peerLane(sent)];
    if (lane < 0 || peer < 0 || lane === peer) continue;
    const key = Math.min(lane, peer) * count + Math.max(lane, peer);
    messages.set(key, (messages.get(key) ?? 0) + 1);
  }
  return [...messages.entries()]
    .sort(([a], [b]) => a - b)
    .map(([key, sent]) => ({ lanes: [Math.floor(key / count), key % count], messages: sent }));
}

function longestOf(trace: Trace, { timers }: Spans): Map<string, number> {
  const longest = new Map<string, number>();
  for (const { set, name } of timers) {
    const { length } = fieldsOf(trace.event(set).data);
    if (typeof length === 'number') longest.set(name, Math.max(longest.get(name) ?? 0, length));
  }
  return longest;
}

/** An input counts as queued only if it is handled later than it arrived. */
function waitingIn(trace: Trace): Talk['waiting'] {
  const came = trace.nodes.map((): number[] => []);
  const taken = trace.nodes.map((): number[] => []);
  for (let index = 0; index < trace.length; index++) {
    const kind = trace.kind(index);
    if (kind !== 'step' && kind !== 'take') continue;
    const [cause, lane] = [trace.cause(index), trace.lane(index)];
    if (cause < 0 || trace.kind(cause) !== 'deliver' || trace.at(cause) === trace.at(index))
      continue;
    came[lane]?.push(cause);
    taken[lane]?.push(index);
  }
  for (const events of came) events.sort((a, b) => a - b);
  return (lane, event) => countUpTo(came[lane] ?? [], event) - countUpTo(taken[lane] ?? [], event);
}
