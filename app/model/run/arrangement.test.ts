import { describe, expect, it } from 'vitest';
import {
  defaultArrangement,
  isDefaultArrangement,
  plainArrangement,
  readArrangement,
  writeArrangement,
  type Arrangement,
} from './arrangement.ts';

const createTrace = (groups: readonly string[], unfolds: readonly string[] = []) => {
  const nodes = groups.map((group, n) => ({ name: `N${n}`, group, parts: [], threads: [] }));
  return { nodes, data: { guide: { unfolds } } } as unknown as Parameters<
    typeof isDefaultArrangement
  >[1];
};
const TRACE = createTrace(['a', 'a', 'a']);

describe('a lane arrangement', () => {
  it('is plain by default', () => {
    expect(isDefaultArrangement(plainArrangement(3), TRACE)).toBe(true);
    expect(writeArrangement(plainArrangement(3))).toBe('0-1-2');
  });

  it('has a lane per thread for the groups that the guide unfolds', () => {
    const trace = createTrace(['clients', 'processes'], ['processes']);
    expect(writeArrangement(defaultArrangement(trace))).toBe('0-1u');
    expect(isDefaultArrangement(readArrangement('0-1u', 2), trace)).toBe(true);
    expect(isDefaultArrangement(plainArrangement(2), trace)).toBe(false);
  });

  it('round-trips through text with its flags', () => {
    const [a, b, c] = plainArrangement(3).lanes;
    const lanes = [{ ...c!, pinned: true }, a!, { ...b!, hidden: true, folded: true }];
    const arrangement: Arrangement = { lanes };
    expect(writeArrangement(arrangement)).toBe('2p-0-1hf');
    expect(readArrangement('2p-0-1hf', 3)).toEqual(arrangement);
    expect(isDefaultArrangement(arrangement, TRACE)).toBe(false);
  });

  it('has each lane exactly once, even if the link is invalid', () => {
    expect(writeArrangement(readArrangement('2-2-9h-x', 3))).toBe('2-0-1');
    expect(writeArrangement(readArrangement('', 2))).toBe('0-1');
  });
});
