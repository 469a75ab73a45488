import { describe, expect, it } from 'vitest';
import { canonical } from '../../base/json.ts';
import type { Instant } from '../../base/time.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { holds, violated, type Claim } from './claim.ts';
import { firstBreach } from './first-breach.ts';
import { serializeState, projectMap, countValues, stateUntilDecided } from './monitor-state.ts';
import { statelessObserver } from './observer.ts';
import { replayClaim, type ClaimMemory } from './memory.ts';
import { withEventFilter } from './event-filter.ts';

const WORDS = { name: 'no-crash', kind: 'never', sentence: '', source: '' } as const;

describe('monitor state', () => {
  it('ignores the insertion order of maps and sets', () => {
    const serialize = (...names: string[]) =>
      canonical(serializeState([new Set(names), new Map(names.map((name) => [name, [name]]))]));
    expect(serialize('S1', 'S2')).toBe(serialize('S2', 'S1'));
    expect(serialize('S1', 'S2')).not.toBe(serialize('S1', 'S3'));
  });

  it('counts each value of a multiset', () => {
    expect(countValues([1, [2], 1])).toEqual(countValues([[2], 1, 1]));
    expect(countValues([1, [2], 1])).not.toEqual(countValues([1, [2]]));
    expect(countValues([1])).not.toEqual(countValues(['1']));
  });

  it('omits map entries that are projected to undefined', () => {
    const terms = new Map(Object.entries({ S1: 0, S2: 3 }));
    expect(serializeState(projectMap(terms, (term) => term || undefined))).toEqual({ S2: 3 });
  });

  it('is only the outcome once that is decided', () => {
    expect(stateUntilDecided(null, new Set([1]))).toEqual({ 1: true });
    expect(stateUntilDecided(violated('', []), new Set([1]))).toBe('violated');
    expect(stateUntilDecided(holds('', 1), new Set([1]))).toBe('holds');
  });
});

describe('a claim made by a factory', () => {
  const crashes = ({ kind }: TraceEvent) => (kind === 'crash' ? violated('', []) : null);
  const noCrash = firstBreach(WORDS, '', statelessObserver(['crash'], crashes));
  const replay = (claim: Claim, node: string) =>
    replayClaim(claim, claim.memory as ClaimMemory, [createCrash(node)], true);

  it('has the memory of its observer, and none for a bare function', () => {
    expect(noCrash.memory).toEqual({ eventKinds: ['crash'] });
    expect(firstBreach(WORDS, '', () => crashes).memory).toBeUndefined();
  });

  it('remembers only the events that pass its filter', () => {
    const ofA = withEventFilter(noCrash, ({ node }) => node === 'A');
    expect(replay(ofA, 'A')).toEqual({ outcome: 'violated', state: 'violated', premises: 1 });
    expect(replay(ofA, 'B')).toEqual({ outcome: 'holds', state: null, premises: 0 });
  });
});

function createCrash(node: string): TraceEvent {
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
