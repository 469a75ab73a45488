/**
 * Who stood and who led, in which term. The page knows no protocol by name; it goes by the words
 * that all of them share:
 *
 * - A run is about terms if a part in it states the fact `stands` or `leads`.
 * - There, a part's term is the field of its context that has one of the names below.
 * - A part leads from the step that states `leads` until it states `resigns`, or has another term;
 *   it stands from the step that states `stands` until its chart is in another state.
 */
import { EVENT_KINDS } from '../../sim-core/trace/event.ts';
import type { TraceData } from '../../sim-core/trace/columns.ts';
import type { PartSnapshot } from '../../sim-core/trace/states.ts';
import { fieldsOf } from '../words/words.ts';

/** The names by which papers call the number that a leader's authority goes with. */
export const TERM_FIELDS: ReadonlySet<string> = new Set([
  'currentTerm',
  'term',
  'epoch',
  'currentEpoch',
  'view',
  'viewNumber',
  'ballot',
]);

/** Of a process that is down the disk still knows its term. */
export function termOf(parts: readonly PartSnapshot[]): number | null {
  for (const { value, context, durable } of parts) {
    const fields = value === null ? fieldsOf(durable) : context;
    const term = Object.entries(fields).find(([name]) => TERM_FIELDS.has(name))?.[1];
    if (typeof term === 'number') return term;
  }
  return null;
}

/** Without a term of its own a part takes no stance. */
export type Stance = 'leads' | 'stands' | 'follows';

/** By step, what the step stated. Null: no node in this run ever stands or leads. */
export function stancesOf(data: TraceData): ReadonlyMap<number, Stance> | null {
  const fact = EVENT_KINDS.indexOf('fact');
  const stances = new Map(
    data.types.flatMap((name, type) => {
      const stance = STATED.get(name);
      return stance ? [[type, stance] as const] : [];
    }),
  );
  if (stances.size === 0) return null;
  const steps = new Map<number, Stance>();
  for (let event = 0; event < data.length; event++) {
    if (data.kind[event] !== fact) continue;
    const stance = stances.get(data.type[event] ?? 0);
    if (stance) steps.set(data.cause[event] ?? -1, stance);
  }
  return [...steps.values()].some((stance) => stance !== 'follows') ? steps : null;
}

const STATED: ReadonlyMap<string, Stance> = new Map([
  ['leads', 'leads'],
  ['stands', 'stands'],
  ['resigns', 'follows'],
] as const);
