/** Lease claims on hand-written traces. The order of Redis's grants determines the later owner. */
import { describe, expect, it } from 'vitest';
import { reports } from '../../../../../sim-core/testing/events/request-events.ts';
import { event, judgeEvents } from '../../../../../sim-core/testing/events/event-builder.ts';
import { olderTokenAfterNewer, tokenGrows } from './claims.ts';

const gives = (process) =>
  reports('Redis', { fact: 'committed', store: 'Redis', key: 'lock', value: process, version: 1 });
const learns = (by) => reports(by, { fact: 'holds', resource: 'lock', mode: 'exclusive', by });
const has = (process, value) => reports(process, { fact: 'believes', about: 'number', value });
const writes = (process) =>
  event('fact', {
    node: 'file',
    type: 'committed',
    request: `${process}#1`,
    data: { store: 'storage', key: 'file', value: '1', version: 2 },
  });

describe('a lock owner’s fencing token', () => {
  it('must be lower than that of a later owner', () => {
    const given = [gives('A'), learns('A'), gives('B'), learns('B')];
    const right = [...given, has('A', 1), has('B', 2)];
    expect(judgeEvents(tokenGrows(), right)).toMatchObject({ outcome: 'holds', premises: 1 });
    expect(judgeEvents(tokenGrows(), [...given, has('B', 1), has('A', 2)])).toMatchObject({
      outcome: 'violated',
      sentence: 'B got the lock after A, but has the lower token.',
    });
  });

  it('must differ between two owners, whichever reports it first', () => {
    const given = [gives('A'), learns('A'), gives('B'), learns('B')];
    const sentence = 'B got the lock after A, but has the same token.';
    for (const order of [
      ['A', 'B'],
      ['B', 'A'],
    ]) {
      const equal = [...given, ...order.map((owner) => has(owner, 1))];
      expect(judgeEvents(tokenGrows(), equal)).toMatchObject({ outcome: 'violated', sentence });
    }
  });

  it('is valid if its paused owner learns of it after the next owner', () => {
    const late = [gives('A'), gives('B'), learns('B'), has('B', 2), learns('A'), has('A', 1)];
    expect(judgeEvents(tokenGrows(), late)).toMatchObject({ outcome: 'holds', premises: 1 });
  });
});

describe('a write', () => {
  it('is stale after a later owner’s write, by the order of Redis’s grants', () => {
    const both = [gives('A'), gives('B'), learns('B'), learns('A')];
    const claim = olderTokenAfterNewer();
    expect(judgeEvents(claim, [...both, writes('A'), writes('B')]).outcome).toBe('holds');
    expect(judgeEvents(claim, [...both, writes('B'), writes('A')])).toMatchObject({
      outcome: 'violated',
      sentence: 'A wrote after B, which got the lock later.',
    });
  });
});
