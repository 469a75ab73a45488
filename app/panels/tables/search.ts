/**
 * Incremental event search. It works in slices, so the page stays responsive with a million events.
 * Numeric columns are tested first. Text is tested last, once per distinct sentence.
 */
import { unreachable } from '../../../sim-core/base/assert.ts';
import { parseLocation } from '../../../sim-core/trace/locations.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import { computeProcessCone, hasLightCone, relation } from '../../../sim-core/trace/causality.ts';
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import type { NarrowArray } from '../../../sim-core/trace/columns.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { openTexts } from '../../../sim-core/trace/texts.ts';
import { describeEvent } from '../../model/text/sentences.ts';
import { isShown } from '../../model/axis/steps.ts';
import { isSameName, type Comparator, type Query, type NameField, type Term } from './query.ts';
import { readDetails } from '../../../sim-core/trace/annotation-columns.ts';
import { getContent, readText, type Annotations } from '../../../sim-core/trace/annotations.ts';
import { isLogEdge } from '../../../sim-core/trace/relatives.ts';
import { describeRecordedEvent, formatRawFields } from '../../model/text/recorded-sentences.ts';

export interface SearchRequest {
  readonly find: Query;
  /** True to include internal events. */
  readonly all: boolean;
  /** The event that `past`, `future` and `concurrent` refer to. */
  readonly selected: number | null;
}

export interface Search {
  /** Indices of the matches so far, in order. */
  readonly found: readonly number[];
  /** Number of candidate events examined so far. */
  readonly among: number;
  /** Progress from 0 to 1. */
  readonly done: number;
  /** Examines up to `events` more events. Returns true at the end of the trace. */
  advance(events: number): boolean;
}

type Test = (event: number) => boolean;

export function startSearch(trace: Trace, { find, all, selected }: SearchRequest): Search {
  const includesInternal = all || find.terms.some(isForInternalEvents);
  const kinds = EVENT_KINDS.map((kind) => isShown(kind, includesInternal));
  const isCandidate: Test = (event) =>
    (kinds[trace.data.kind[event] ?? 0] ?? true) && !isLogEdge(trace, event);
  const tests = compileTerms(trace, find.terms, selected);
  const found: number[] = [];
  let among = 0;
  let next = 0;
  return {
    found,
    get among() {
      return among;
    },
    get done() {
      return trace.length === 0 ? 1 : next / trace.length;
    },
    advance(events) {
      const end = Math.min(trace.length, next + events);
      for (; next < end; next++) {
        if (!isCandidate(next)) continue;
        among++;
        if (passes(tests, next)) found.push(next);
      }
      return next >= trace.length;
    },
  };
}

/** Returns error messages for unknown nodes, types and events, and for a missing selection. */
export function validateQuery({ terms }: Query, trace: Trace, selected: number | null): string[] {
  return terms.flatMap((term) => {
    if (term.by === 'cone') return validateCone(term, trace, selected) ?? [];
    if (term.by !== 'name' || !(term.field === 'node' || term.field === 'type')) return [];
    const known = term.field === 'node' ? getNodeNames(trace) : trace.data.types;
    if (known.some((name) => isSameName(name, term.value))) return [];
    return `This run has no ${term.field} ${quoted(term.value)}.`;
  });
}

export function getNodeNames({ nodes }: Trace): readonly string[] {
  return nodes.map(({ name }) => name);
}

function validateCone(term: Term & { by: 'cone' }, trace: Trace, selected: number | null) {
  const { side, of } = term;
  const content = getContent(trace.data);
  if (content === 'history') return `A history records no causes, so “${side}” does not apply.`;
  if (content === 'spans' && side === 'concurrent') {
    return 'Spans do not show concurrency. Use past for ancestors and future for descendants.';
  }
  if (of === null && selected === null) {
    return `Select an event first, or give “${side}” an event number, as in ${side}=42.`;
  }
  return of !== null && of >= trace.length ? `This run has no event ${of}.` : null;
}

/** True if a term names internal events, which are then included. */
function isForInternalEvents(term: Term): boolean {
  if (term.by === 'number') return term.field === 'event' && term.is === '=';
  if (term.by !== 'name' || term.field !== 'kind' || term.not) return false;
  return !EVENT_KINDS.some((kind) => isSameName(kind, term.value) && isShown(kind, false));
}

function passes(tests: readonly Test[], event: number): boolean {
  for (const test of tests) if (!test(event)) return false;
  return true;
}

/** Returns one test per term, cheapest first. */
function compileTerms(
  trace: Trace,
  terms: readonly Term[],
  selected: number | null,
): readonly Test[] {
  const cost = { number: 0, name: 1, cone: 2, text: 3 } as const;
  const cheapest = terms.toSorted((a, b) => cost[a.by] - cost[b.by]);
  return cheapest.map((term) => compileTerm(trace, term, selected));
}

function compileTerm(trace: Trace, term: Term, selected: number | null): Test {
  switch (term.by) {
    case 'number':
      return numberTest(trace, term);
    case 'name':
      return negateIf(nameTest(trace, term.field, term.value), term.not);
    case 'cone':
      return coneTest(trace, term, selected);
    case 'text':
      return negateIf(textTest(trace, term.words), term.not);
    default:
      return unreachable(term);
  }
}

function negateIf(test: Test, not: boolean): Test {
  return not ? (event) => !test(event) : test;
}

const COMPARE: Readonly<Record<Comparator, (a: number, b: number) => boolean>> = {
  '=': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

function numberTest(trace: Trace, { field, is, value }: Term & { by: 'number' }): Test {
  const compare = COMPARE[is];
  const { at, n } = trace.data;
  switch (field) {
    case 'at':
      return (event) => compare(at[event] ?? 0, value);
    case 'n':
      return (event) => compare(n[event] ?? 0, value);
    case 'copy':
      return (event) => compare(trace.copy(event), value);
    case 'event':
      return (event) => compare(event, value);
    default:
      return unreachable(field);
  }
}

function nameTest(trace: Trace, field: NameField, value: string): Test {
  const { place, peer, type, kind, places, types } = trace.data;
  switch (field) {
    case 'node':
      return matchColumn(place, places, (name) => isSameName(parseLocation(name).node, value));
    case 'peer':
      return matchColumn(peer, places, (name) => isSameName(parseLocation(name).node, value));
    case 'part':
      return matchColumn(place, places, (name) => isSameName(parseLocation(name).part, value));
    case 'type':
      return matchColumn(type, types, (name) => isSameName(name, value));
    case 'kind':
      return matchColumn(kind, EVENT_KINDS, (name) => isSameName(name, value));
    case 'why':
      return matchDetails(trace, 2, value);
    case 'request':
      return matchDetails(trace, 1, value);
    default:
      return unreachable(field);
  }
}

/** Returns a test on a column of names. Compares each distinct name only once. */
function matchColumn(
  column: NarrowArray,
  names: readonly string[],
  isMatch: (name: string) => boolean,
): Test {
  const matches = Uint8Array.from(names, (name) => (isMatch(name) ? 1 : 0));
  return (event) => matches[column[event] ?? 0] === 1;
}

/**
 * Returns a test on a text column of the details table. An odd `detail` value encodes a plain
 * number and has no row in that table.
 */
function matchDetails({ data }: Trace, word: number, value: string): Test {
  const { detail, details, texts } = data;
  const text = openTexts(texts);
  const matches = new Map<number, boolean>();
  return (event) => {
    const row = detail[event] ?? 0;
    if (row % 2 === 1) return false;
    const number = details[2 * row + word] ?? 0;
    const known = matches.get(number) ?? isSameName(text(number), value);
    matches.set(number, known);
    return known;
  };
}

function coneTest(trace: Trace, term: Term & { by: 'cone' }, selected: number | null): Test {
  const { side, not } = term;
  const event = term.of ?? selected;
  if (event === null || validateCone(term, trace, selected) !== null) return () => false;
  if (event >= trace.length || !hasLightCone(trace, event)) return () => false;
  const cone = computeProcessCone(trace, event);
  return negateIf((other) => relation(trace, cone, event, other) === side, not);
}

/**
 * Returns a test on an event's sentence. Results are cached, because the sentence does not depend
 * on the event's time, ordinal or cause.
 */
function textTest(trace: Trace, words: string): Test {
  if (trace.data.annotations) return recordedTextTest(trace, trace.data.annotations, words);
  const { kind, place, peer, type, detail, places, types } = trace.data;
  const known = new Map<number, Map<number, boolean>>();
  const hasText = (event: number) => describeEvent(trace, event).toLowerCase().includes(words);
  return (event) => {
    const where = ((kind[event] ?? 0) * places.length + (place[event] ?? 0)) * places.length;
    const key = (where + (peer[event] ?? 0)) * types.length + (type[event] ?? 0);
    let same = known.get(key);
    if (!same) known.set(key, (same = new Map()));
    const row = detail[event] ?? 0;
    const result = same.get(row) ?? hasText(event);
    same.set(row, result);
    return result;
  };
}

/**
 * Returns a test on an event's uncut sentence, a lost message's payload, the trace id and the
 * details. The details are searched as JSON text, in which `name=value` stands for a field.
 */
function recordedTextTest(trace: Trace, annotations: Annotations, words: string): Test {
  const escaped = JSON.stringify(words).slice(1, -1);
  const forms = [...new Set(['=', '":', '":"'].map((sign) => escaped.replace('=', sign)))];
  return (index) => {
    const details = readDetails(annotations, index).toLowerCase();
    if (forms.some((form) => details.includes(form))) return true;
    if (readText(annotations.trace, index).toLowerCase() === words) return true;
    const event = trace.event(index);
    const sentence = describeRecordedEvent(event, Infinity) ?? describeEvent(trace, index);
    const payload = event.kind === 'lose' ? formatRawFields(event.data) : '';
    return `${sentence}\n${payload}`.toLowerCase().includes(words);
  };
}
