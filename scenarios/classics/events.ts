/** Story steps, and patterns for the events of a protocol that uses the public API. */
import { getFields } from '../../sim-core/base/fields.ts';
import type { Json } from '../../sim-core/base/json.ts';
import type { Pattern } from '../../sim-core/kernel/pattern.ts';
import type { Beat } from '../../sim-core/lesson/lesson.ts';
import type { RunHistory } from '../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';

type Filter = Omit<Pattern, 'kind' | 'type'>;

/** The text may span several lines. */
export function step(when: Beat['when'], label: string, text: string): Beat {
  return { when, label, text: text.replace(/\s+/g, ' ') };
}

/** Marks a step that tells more than its event and that event's causal past. */
export function looksBeyond(beat: Beat): Beat {
  return { ...beat, looksBeyond: true };
}

export function sends(type: string, filter: Filter = {}): Pattern {
  return { kind: 'send', type, ...filter };
}

export function receives(type: string, filter: Filter = {}): Pattern {
  return { kind: 'deliver', type, ...filter };
}

/** The end of an operation that took effect. */
export function returns(operation: string, filter: Filter = {}): Pattern {
  return { kind: 'end', type: operation, why: 'ok', ...filter };
}

/** A call of `me.mark`. */
export function marks(label: string, filter: Filter = {}): Pattern {
  return { kind: 'fact', type: 'marked', ...filter, data: { label, ...filter.data } };
}

/** A call of `me.draw.flag`. */
export function flags(text: string, filter: Filter = {}): Pattern {
  return draws('flag', { ...filter, data: { text } });
}

/** Any drawing of this shape (`kernel/drawing.ts`). */
export function draws(shape: string, filter: Filter = {}): Pattern {
  return { kind: 'fact', type: 'drawn', ...filter, data: { shape, ...filter.data } };
}

/** Finds the first mark whose data passes the test together with that of an earlier mark. */
export function findPair(
  run: RunHistory,
  test: (earlier: Json, later: Json) => boolean,
): TraceEvent | undefined {
  const events = run.all({ kind: 'fact', type: 'marked' });
  const values = events.map(({ data }) => getFields(data)['data'] ?? null);
  return events.find((_, i) => values.slice(0, i).some((one) => test(one, values[i] ?? null)));
}
