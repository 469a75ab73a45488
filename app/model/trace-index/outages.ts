/** Fault intervals: crashed or paused processes, and network-wide faults. Computed once per run. */
import type { Json } from '../../../sim-core/base/json.ts';
import type { LinkFilter, Rule } from '../../../sim-core/spec/spec.ts';
import type { Spans, StatusInterval } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';

/** An interval in which a process was down or paused. */
export interface Outage {
  readonly kind: 'down' | 'paused';
  readonly lane: number;
  /** In microseconds. */
  readonly from: number;
  readonly until: number;
  /** The events at its ends. The second is -1 if the outage lasts to the end of the run. */
  readonly events: readonly [start: number, end: number];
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
const MAX_ROWS = 3;

export function findOutages(trace: Trace, { intervals }: Spans): Outage[] {
  return intervals.flatMap(({ kind, lane, from, until }): Outage[] => {
    if (kind !== 'down' && kind !== 'paused') return [];
    return [
      { kind, lane, from: trace.at(from), until: getEndTime(trace, until), events: [from, until] },
    ];
  });
}

export function findFaultSpans(trace: Trace, { intervals }: Spans): FaultSpan[] {
  const spans = [
    ...intervals.flatMap((one) => (one.kind === 'clogged' ? [toClogSpan(trace, one)] : [])),
    ...findLastingFaults(trace),
  ];
  spans.sort((a, b) => a.event - b.event);
  const free: number[] = [];
  return spans.map((span) => {
    const freeRow = free.findIndex((until) => until <= span.from);
    const row = Math.min(freeRow < 0 ? free.length : freeRow, MAX_ROWS - 1);
    free[row] = Math.max(free[row] ?? 0, span.until);
    return { ...span, row };
  });
}

function toClogSpan(trace: Trace, { from: event, until }: StatusInterval): FaultSpan {
  const { from = '', to = '' } = trace.event(event).data as unknown as LinkFilter;
  const link = from === '' && to === '' ? '' : ` ${from === '' ? '' : `${from} `}→ ${to}`;
  const words = [`clogged${link}`.trim(), 'clogged'];
  return { event, from: trace.at(event), until: getEndTime(trace, until), words, row: 0 };
}

/**
 * Returns the spans of changed network conditions, which last until the next change, and of
 * permanent healing (`liveness`), which lasts to the end of the run.
 */
function findLastingFaults(trace: Trace): FaultSpan[] {
  const spans: FaultSpan[] = [];
  let conditions: FaultSpan | null = null;
  const close = (until: number): void => {
    if (conditions) spans.push({ ...conditions, until });
    conditions = null;
  };
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if (kind !== 'weather' && kind !== 'liveness') continue;
    const from = trace.at(event);
    const { data } = trace.event(event);
    if (kind === 'liveness') {
      spans.push({ event, from, until: trace.ends, words: livenessLabels(data), row: 0 });
      continue;
    }
    close(from);
    const words = conditionLabels(data);
    if (words.length > 0) conditions = { event, from, until: trace.ends, words, row: 0 };
  }
  close(trace.ends);
  return spans;
}

/** Returns no labels if the network is back to its initial conditions. */
function conditionLabels(data: Json): string[] {
  const { rules } = data as unknown as { readonly rules: readonly Rule[] };
  const kinds = [...new Set(rules.map(({ type }) => type))];
  return kinds.length === 0 ? [] : [`network: ${kinds.join(', ')}`, 'network'];
}

function livenessLabels(data: Json): string[] {
  const { core } = data as unknown as { readonly core: readonly string[] };
  return [`permanently healed: ${core.join(', ')}`, 'permanently healed'];
}

function getEndTime(trace: Trace, event: number): number {
  return event < 0 ? trace.ends : trace.at(event);
}
