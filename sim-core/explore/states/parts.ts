/**
 * A search to a depth, on many machines. Each goes through the first depths, and then on from its
 * share of the states there. Runs from two shares can meet, so a part names each of its states by
 * 64 bits, and together they are counted once. Only this count rests on hashes: of ten million
 * states two have one name in 3 of a million searches.
 */
import { assert } from '../../base/assert.ts';
import { findingOf, type Known } from './findings.ts';
import type { Reach, SearchAnswer } from './report.ts';
import { Hashes } from './rows.ts';
import type { StateSearch } from './search.ts';
import { hashOfAll } from './values.ts';

/** What one machine has found, as plain data. */
export interface SearchPart extends Pick<SearchAnswer, Shared> {
  /** By depth, as far as complete: 16 hexadecimal digits for each state first met there. */
  readonly names: readonly string[];
  readonly claims: readonly Known[];
}

type Shared = 'reach' | 'budgets' | 'seed' | 'hasReadings' | 'hasPrompt';

/** @param search one that has come to its end */
export function partOf(search: StateSearch): SearchPart {
  const { reach, budgets, seed, hasReadings, hasPrompt, widths } = search.report();
  assert(reach !== 'under way', 'a part is done');
  const { rows, space } = search;
  const all: string[] = [];
  rows.forEach(({ values, length }) => {
    const pieces = [...values.subarray(0, length)].map((value) => space.values.hashOf(value));
    all.push(hashOfAll(pieces).map(hex).join(''));
  });
  const names = widths.map((width) => all.splice(0, width).join(''));
  return { reach, budgets, seed, hasReadings, hasPrompt, names, claims: search.findings.known };
}

/**
 * What one machine answers that has the memory for all of it. Where a part had not, the answer goes
 * as deep as all parts have come.
 * @param parts all parts of one search
 */
export function mergedReport(parts: readonly SearchPart[]): SearchAnswer {
  const [first] = parts;
  assert(first !== undefined, 'there is a part');
  const full = parts.filter(({ reach }) => reach === 'memory').map(({ names }) => names.length);
  const depths = Math.min(Math.max(...parts.map(({ names }) => names.length)), ...full);
  const widths = widthsOf(parts, depths);
  const isAll = widths.includes(0) || parts.every(({ reach }) => reach === 'all');
  const reach: Reach = isAll ? 'all' : full.length > 0 ? 'memory' : 'depth';
  const met = widths.filter((width) => width > 0);
  return {
    reach,
    budgets: first.budgets,
    seed: first.seed,
    isSymmetric: false,
    states: met.reduce((sum, width) => sum + width, 0),
    depth: met.length - 1,
    widths: met,
    hasReadings: parts.some(({ hasReadings }) => hasReadings),
    hasPrompt: first.hasPrompt,
    findings: first.claims.map((own, place) => {
      const all = parts.map(({ claims }) => claims[place] ?? own);
      return findingOf(
        all.reduce((one, other) => together(one, other, depths), { ...own, violation: null }),
      );
    }),
  };
}

function widthsOf(parts: readonly SearchPart[], depths: number): number[] {
  const states = new Hashes();
  return Array.from({ length: depths }, (_, depth) => {
    const before = states.count;
    for (const names of parts.map((part) => part.names[depth] ?? '')) {
      const half = (at: number) => parseInt(names.slice(at, at + 8), 16);
      for (let at = 0; at < names.length; at += 16) states.add([half(at), half(at + 8)]);
    }
    return states.count - before;
  });
}

/** @param depths those that all parts have done: of longer runs nothing is said */
function together(one: Known, other: Known, depths: number): Known {
  const [a, b] = [one.violation, other.violation];
  const rests = Math.min(one.restsAfter ?? Infinity, other.restsAfter ?? Infinity);
  const isBetter = b !== null && b.moves.length < depths && (!a || isBefore(b.moves, a.moves));
  return {
    ...one,
    restsAfter: rests < depths ? rests : null,
    hasSeenEvent: one.hasSeenEvent || other.hasSeenEvent,
    hasMetPremise: one.hasMetPremise || other.hasMetPremise,
    isUnknown: one.isUnknown || other.isUnknown,
    violation: isBetter ? b : a,
  };
}

/** Whether one machine would have met it earlier. */
function isBefore(moves: readonly number[], others: readonly number[]): boolean {
  if (moves.length !== others.length) return moves.length < others.length;
  const place = moves.findIndex((move, i) => move !== others[i]);
  return (moves[place] ?? 0) < (others[place] ?? 0);
}

function hex(half: number): string {
  return (half >>> 0).toString(16).padStart(8, '0');
}
