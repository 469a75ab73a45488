/**
 * Terms and roles: which nodes were candidates or leaders in each term. The page knows no specific
 * protocol and relies on these conventions:
 *
 * - A run has terms if one of its parts reports the fact `stands` or `leads`.
 * - A part's term is the context field that has one of the names in `TERM_FIELDS`.
 * - A part is leader from the step that reports `leads` until it reports `resigns` or its term
 *   changes. The guide's `leadsAcrossTerms` lifts the second limit.
 * - A part is a candidate from the step that reports `stands` until its state changes.
 */
import { getFields } from '../../../sim-core/base/text/fields.ts';
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import type { TraceData } from '../../../sim-core/trace/columns.ts';
import type { PartSnapshot } from '../../../sim-core/trace/states.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getPartFields } from '../shapes/shape.ts';

/** Names that papers use for the number of a leadership period. */
export const TERM_FIELDS: ReadonlySet<string> = new Set([
  'currentTerm',
  'term',
  'epoch',
  'currentEpoch',
  'view',
  'viewNumber',
  'ballot',
]);

/** Returns the parts' term. Reads it from the disk if the process is down. */
export function findTerm(parts: readonly PartSnapshot[]): number | null {
  for (const fields of parts.map(getPartFields)) {
    const term = Object.entries(fields).find(([name]) => TERM_FIELDS.has(name))?.[1];
    if (typeof term === 'number') return term;
  }
  return null;
}

/** A part's role in its term. A part without a term has no role. */
export type ElectionRole = 'leads' | 'stands' | 'follows';

/** Maps each step to the role that it reported. Null if no node is ever candidate or leader. */
export function findRoles(data: TraceData): ReadonlyMap<number, ElectionRole> | null {
  const fact = EVENT_KINDS.indexOf('fact');
  const roles = new Map(
    data.types.flatMap((name, type) => {
      const stance = ROLE_BY_FACT.get(name);
      return stance ? [[type, stance] as const] : [];
    }),
  );
  if (roles.size === 0) return null;
  const steps = new Map<number, ElectionRole>();
  for (let event = 0; event < data.length; event++) {
    if (data.kind[event] !== fact) continue;
    const stance = roles.get(data.type[event] ?? 0);
    if (stance) steps.set(data.cause[event] ?? -1, stance);
  }
  return [...steps.values()].some((stance) => stance !== 'follows') ? steps : null;
}

/**
 * Returns the roles at the start of a window on a live run, by lane. The window keeps a leader's
 * fact without its step. Null if the run has had no election.
 */
export function findCarriedRoles(trace: Trace): ReadonlyMap<number, ElectionRole> | null {
  if (!trace.data.types.some((type) => ROLE_BY_FACT.has(type))) return null;
  const roles = new Map<number, ElectionRole>();
  trace.nodes.forEach((_, lane) => {
    const parts = trace.stateAt(lane, 0)?.parts ?? [];
    if (parts.some(({ value }) => value === 'candidate')) roles.set(lane, 'stands');
  });
  for (let event = 0; event < trace.length; event++) {
    if (trace.cause(event) >= 0 || trace.type(event) !== 'leads') continue;
    const lane = trace.lane(event);
    const term = findTerm(trace.stateAt(lane, 0)?.parts ?? []);
    const isSameTerm = term === (getFields(trace.event(event).data)['term'] ?? term);
    if (isSameTerm || trace.data.guide?.words?.leadsAcrossTerms) roles.set(lane, 'leads');
  }
  return roles;
}

const ROLE_BY_FACT: ReadonlyMap<string, ElectionRole> = new Map([
  ['leads', 'leads'],
  ['stands', 'stands'],
  ['resigns', 'follows'],
] as const);
