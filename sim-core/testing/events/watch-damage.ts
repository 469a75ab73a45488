/** Single faults in a watch stream: a change is dropped, repeated, swapped, split or invented. */
import * as fc from 'fast-check';
import type { Fact } from '../../kernel/parts/facts.ts';
import type { Observed } from './watch-stream.ts';

const KINDS = [
  'drop',
  'repeat',
  'swap',
  'split',
  'another value',
  'another previous',
  'another creates',
  'another key',
  'early bookmark',
  'later start',
] as const;

export interface Damage {
  readonly kind: (typeof KINDS)[number];
  /** Index of the affected change, modulo the number of received changes. */
  readonly at: number;
}

export const anyDamage: fc.Arbitrary<Damage> = fc.record({
  kind: fc.constantFrom(...KINDS),
  at: fc.nat(30),
});

export function applyDamage(facts: readonly Fact[], { kind, at }: Damage): readonly Fact[] {
  const indexes = facts.flatMap(({ fact }, position) => (fact === 'observed' ? [position] : []));
  const nth = indexes.length === 0 ? -1 : at % indexes.length;
  const position = indexes[nth] ?? -1;
  const one = facts[position];
  if (one?.fact !== 'observed') return facts;
  const next = indexes[nth + 1] ?? position;
  switch (kind) {
    case 'drop':
      return facts.toSpliced(position, 1);
    case 'repeat':
      return facts.toSpliced(next + 1, 0, one);
    case 'swap':
      return facts.with(position, facts[next] ?? one).with(next, one);
    case 'split':
      return facts.with(position, { ...one, response: one.response + 100 });
    case 'early bookmark':
      return facts.toSpliced(position, 0, createBookmark(one, one.version));
    case 'later start':
      return delayStart(facts, position, one);
    default:
      return facts.with(position, { ...one, ...corruptFields(kind, one) });
  }
}

function corruptFields(
  kind: Damage['kind'],
  { value, previous, creates }: Observed,
): Partial<Observed> {
  if (kind === 'another key') return { key: 'dog' };
  if (kind === 'another value') return { value: value === 'a' ? 'b' : 'a' };
  if (kind === 'another previous' && previous !== undefined) {
    return { previous: previous === 'a' ? null : 'a' };
  }
  return kind === 'another creates' && creates !== undefined ? { creates: !creates } : {};
}

function createBookmark({ watcher }: Observed, version: number): Fact {
  return { fact: 'bookmarked', watcher, version };
}

/** Moves the watch's start to this change's version, but leaves its events unchanged. */
function delayStart(facts: readonly Fact[], position: number, { version }: Observed) {
  const start = facts.findLastIndex(({ fact }, index) => fact === 'watches' && index < position);
  const opened = facts[start];
  return opened?.fact === 'watches' ? facts.with(start, { ...opened, after: version }) : facts;
}
