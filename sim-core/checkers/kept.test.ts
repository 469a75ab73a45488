import { describe, expect, it } from 'vitest';
import { canonical } from '../base/json.ts';
import type { Instant } from '../base/time.ts';
import type { TraceEvent } from '../trace/event.ts';
import { holds, violated, type Claim } from './claim.ts';
import { firstBreach } from './first-breach.ts';
import { asData, byKey, inAnyOrder, keptUntil } from './kept.ts';
import { atEach } from './look.ts';
import { recall, type Memory } from './memory.ts';
import { shownOnly } from './shown-only.ts';

const WORDS = { name: 'no-crash', kind: 'never', sentence: '', source: '' } as const;

describe('monitor state', () => {
  it('ignores the insertion order of maps and sets', () => {
    const keptOf = (...names: string[]) =>
      canonical(asData([new Set(names), new Map(names.map((name) => [name, [name]]))]));
    expect(keptOf('S1', 'S2')).toBe(keptOf('S2', 'S1'));
    expect(keptOf('S1', 'S2')).not.toBe(keptOf('S1', 'S3'));
  });

  it('counts each value of a multiset', () => {
    expect(inAnyOrder([1, [2], 1])).toEqual(inAnyOrder([[2], 1, 1]));
    expect(inAnyOrder([1, [2], 1])).not.toEqual(inAnyOrder([1, [2]]));
    expect(inAnyOrder([1])).not.toEqual(inAnyOrder(['1']));
  });

  it('omits map entries that are projected to undefined', () => {
    const terms = new Map(Object.entries({ S1: 0, S2: 3 }));
    expect(asData(byKey(terms, (term) => term || undefined))).toEqual({ S2: 3 });
  });

  it('is only the outcome once that is decided', () => {
    expect(keptUntil(null, new Set([1]))).toEqual({ 1: true });
    expect(keptUntil(violated('', []), new Set([1]))).toBe('violated');
    expect(keptUntil(holds('', 1), new Set([1]))).toBe('holds');
  });
});

describe('a claim made by a factory', () => {
  const crashes = ({ kind }: TraceEvent) => (kind === 'crash' ? violated('', []) : null);
  const noCrash = firstBreach(WORDS, '', atEach(['crash'], crashes));
  const recalled = (claim: Claim, node: string) =>
    recall(claim, claim.memory as Memory, [crashOf(node)], true);

  it('has the memory of its observer, and none for a bare function', () => {
    expect(noCrash.memory).toEqual({ eventKinds: ['crash'] });
    expect(firstBreach(WORDS, '', () => crashes).memory).toBeUndefined();
  });

  it('remembers only the events that pass its filter', () => {
    const ofA = shownOnly(noCrash, ({ node }) => node === 'A');
    expect(recalled(ofA, 'A')).toEqual({ outcome: 'violated', state: 'violated', premises: 1 });
    expect(recalled(ofA, 'B')).toEqual({ outcome: 'holds', state: null, premises: 0 });
  });
});

function crashOf(node: string): TraceEvent {
  return {
    index: 0,
    at: 0 as Instant,
    kind: 'crash',
    node,
    part: '',
    peer: '',
    peerPart: '',
    type: '',
    cause: -1,
    n: 0,
    copy: 0,
    request: '',
    why: '',
    data: null,
    text: '',
  };
}
