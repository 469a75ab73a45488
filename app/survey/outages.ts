/** Fault intervals: crashed or paused processes, and network-wide faults. Computed once per run. */
import type { Json } from '../../sim-core/base/json.ts';
import type { Between, Rule } from '../../sim-core/run/spec.ts';
import type { Spans, Stretch } from '../../sim-core/trace/spans.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';

/** An interval in which a process was down or paused. */
export interface Outage {
  readonly kind: 'down' | 'paused';
  readonly lane: number;
  /** In microseconds. */
  readonly from: number;
  readonly until: number;
}

/**
 * An interval in which the network was clogged, had changed conditions, or was permanently healed.
 */
export interface FaultSpan {
  /** The event that started the fault. */
  readonly event: number;
  readonly from: number;
  readonly until: number;
  /** Alternative labels, from longest to shortest. */
  readonly words: readonly string[];
  /** Row in the fault strip, from the top. */
  readonly row: number;
}

/** Overlapping faults get separate rows. The last row takes any overflow. */
const MOST_ROWS = 3;

export function outagesOf(trace: Trace, { intervals }: Spans): Outage[] {
  return intervals.flatMap(({ kind, lane, from, until }) => {
    if (kind !== 'down' && kind !== 'paused') return [];
    return [{ kind, lane, from: trace.at(from), until: endOf(trace, until) }];
  });
}

export function faultSpansOf(trace: Trace, { intervals }: Spans): FaultSpan[] {
  const spans = [
    ...intervals.flatMap((one) => (one.kind === 'clogged' ? [clogOf(trace, one)] : [])),
    ...lastingOf(trace),
  ];
  spans.sort((a, b) => a.event - b.event);
  const free: number[] = [];
  return spans.map((span) => {
    const found = free.findIndex((until) => until <= span.from);
    const row = Math.min(found < 0 ? free.length : found, MOST_ROWS - 1);
    free[row] = Math.max(free[row] ?? 0, span.until);
    return { ...span, row };
  });
}

function clogOf(trace: Trace, { from: event, until }: Stretch): FaultSpan {
  const { from = '', to = '' } = trace.event(event).data as unknown as Between;
  const link = from === '' && to === '' ? '' : ` ${from === '' ? '' : `${from} `}→ ${to}`;
  const words = [`clogged${link}`.trim(), 'clogged'];
  return { event, from: trace.at(event), until: endOf(trace, until), words, row: 0 };
}

/** Network conditions last until the next change. A healed core lasts to the end of the run. */
function lastingOf(trace: Trace): FaultSpan[] {
  const spans: FaultSpan[] = [];
  let weather: FaultSpan | null = null;
  const close = (until: number): void => {
    if (weather) spans.push({ ...weather, until });
    weather = null;
  };
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if (kind !== 'weather' && kind !== 'liveness') continue;
    const from = trace.at(event);
    const { data } = trace.event(event);
    if (kind === 'liveness') {
      spans.push({ event, from, until: trace.ends, words: livenessWords(data), row: 0 });
      continue;
    }
    close(from);
    const words = weatherWords(data);
    if (words.length > 0) weather = { event, from, until: trace.ends, words, row: 0 };
  }
  close(trace.ends);
  return spans;
}

/** Returns no labels if the network is back to its initial conditions. */
function weatherWords(data: Json): string[] {
  const { rules } = data as unknown as { readonly rules: readonly Rule[] };
  const kinds = [...new Set(rules.map(({ type }) => type))];
  return kinds.length === 0 ? [] : [`network: ${kinds.join(', ')}`, 'network'];
}

function livenessWords(data: Json): string[] {
  const { core } = data as unknown as { readonly core: readonly string[] };
  return [`permanently healed: ${core.join(', ')}`, 'permanently healed'];
}

function endOf(trace: Trace, event: number): number {
  return event < 0 ? trace.ends : trace.at(event);
}
