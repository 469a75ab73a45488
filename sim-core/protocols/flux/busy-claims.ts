/** Claims and measures about a busy reactor: which requests wait, and for how long. */
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import { timeWords, type Micros } from '../../base/time.ts';
import { holds, violated, type Claim, type Judgement } from '../../checkers/claim.ts';
import { gatherHistory } from '../../checkers/history.ts';
import type { Measure, MeasureWords } from '../../checkers/measure.ts';
import { NEEDS_TIME } from '../../checkers/memory.ts';
import { stated } from '../../checkers/stated.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  HEARTBEAT_HEARD_LATE,
  LONGEST_SILENCE,
  LONGEST_WAIT,
  SHORT_REQUESTS_WAIT,
} from './claim-words.ts';

/** A completed operation and its duration. */
interface Answered {
  readonly node: NodeId;
  readonly begun: number;
  readonly ended: number;
  readonly duration: Micros;
}

/** @returns an observer that reports each successful operation with this name */
function timed(operation: string) {
  const history = gatherHistory();
  const begun = new Map<number, number>();
  return (event: TraceEvent): Answered | null => {
    if (event.kind === 'begin') begun.set(event.index, event.at);
    const ended = history.see(event);
    if (ended?.name !== operation || ended.outcome !== 'ok') return null;
    const took = event.at - (begun.get(ended.begun) ?? event.at);
    return { node: ended.node, begun: ended.begun, ended: event.index, duration: took };
  };
}

/**
 * @param operation an operation that takes no work
 * @param within maximum round-trip time
 */
export function shortRequestsWait(operation: string, within: Micros): Claim {
  return {
    ...SHORT_REQUESTS_WAIT,
    memory: NEEDS_TIME,
    monitor() {
      const look = timed(operation);
      let answered = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const one = look(event);
          if (!one) return;
          answered++;
          if (one.duration <= within) return;
          const sentence = `${one.node} waited ${timeWords(one.duration)} for a ${operation}.`;
          broken ??= violated(sentence, [one.begun, one.ended]);
        },
        verdict: () =>
          broken ?? holds(`${count(answered, operation)}, each served promptly.`, answered),
      };
    },
  };
}

export function longestWait(operation: string): Measure {
  return longest(LONGEST_WAIT, () => {
    const look = timed(operation);
    return (event) => look(event)?.duration ?? null;
  });
}

/** An interval without a heartbeat, with the events that bound it. */
interface Silence {
  readonly node: NodeId;
  readonly length: Micros;
  readonly witness: readonly number[];
}

/** @returns an observer that reports the gap whenever a module handles a heartbeat */
function silences(topic: string) {
  // The run starts with an implicit heartbeat.
  let last = { at: 0, witness: [] as readonly number[] };
  return (event: TraceEvent): Silence | null => {
    if (stated(event, 'observed')?.key !== topic) return null;
    const { node, at, index } = event;
    const silence = { node, length: at - last.at, witness: [...last.witness, index] };
    last = { at, witness: [index] };
    return silence;
  };
}

/**
 * @param topic topic of the heartbeat
 * @param period heartbeat period; a gap of more than 1.5 periods is late
 */
export function heartbeatHeardLate(topic: string, period: Micros): Claim {
  return {
    ...HEARTBEAT_HEARD_LATE,
    memory: NEEDS_TIME,
    monitor() {
      const look = silences(topic);
      let heard = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const silence = look(event);
          if (!silence) return;
          heard++;
          const { node, length, witness } = silence;
          if (length <= period * 1.5) return;
          broken ??= violated(`${node} handled no heartbeat for ${timeWords(length)}.`, witness);
        },
        verdict: () =>
          broken ?? holds(`${count(heard, 'heartbeat')}, each handled in time.`, heard),
      };
    },
  };
}

export function longestSilence(topic: string): Measure {
  return longest(LONGEST_SILENCE, () => {
    const look = silences(topic);
    return (event) => look(event)?.length ?? null;
  });
}

function longest(
  words: MeasureWords,
  lengths: () => (event: TraceEvent) => Micros | null,
): Measure {
  return {
    ...words,
    gauge() {
      const length = lengths();
      let most: Micros | null = null;
      return {
        see(event) {
          const one = length(event);
          if (one !== null) most = Math.max(most ?? 0, one);
        },
        value: () => most,
      };
    },
  };
}
