/** Each claim accepts a correct sequence of facts, and rejects one that differs in one fact. */
import { describe, expect, it } from 'vitest';
import { canonical, type Json } from '../../../../sim-core/base/json.ts';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  committedOnAQuorum,
  configurationsOverlap,
  leaseIsExclusive,
  termsIncrease,
} from './quorum-claims.ts';

type Stated = readonly [node: string, fact: string, fields: { readonly [field: string]: Json }];

const SERVERS = ['S1', 'S2', 'S3'];
const NO_OP = { index: 1, term: 1, command: null };

const ON_TWO: readonly Stated[] = [
  ['S1', 'appended', NO_OP],
  ['S2', 'appended', NO_OP],
];
const COMMITTED: readonly Stated[] = [...ON_TWO, ['S1', 'applied', NO_OP]];

function change(index: number, voters: string[], outgoing: string[] = []): Stated {
  return ['S1', 'appended', { index, term: 1, command: null, configuration: { voters, outgoing } }];
}

describe('committed-on-a-quorum', () => {
  it.each<[string, string, readonly Stated[]]>([
    ['holds', 'two of three have the entry', COMMITTED],
    ['violated', 'only the leader has it', COMMITTED.toSpliced(1, 1)],
    ['violated', 'the follower deletes it', [...COMMITTED, ['S2', 'truncated', { index: 1 }]]],
    [
      'violated',
      'the new voters lack it in joint consensus',
      [...ON_TWO, change(2, ['S3', 'S4'], SERVERS), ['S1', 'applied', NO_OP]],
    ],
  ])('is %s if %s', (outcome, _, facts) => {
    expect(judge(committedOnAQuorum(SERVERS), facts)).toBe(outcome);
  });
});

describe('configurations-overlap', () => {
  it.each<[string, string, readonly Stated[]]>([
    ['holds', 'one voter leaves', [...COMMITTED, change(2, ['S1', 'S2'])]],
    ['holds', 'the change is joint', [...ON_TWO, change(2, ['S4'], SERVERS)]],
    ['violated', 'two voters leave', [...COMMITTED, change(2, ['S1'])]],
    ['violated', 'the term has no commit', [...ON_TWO, change(2, ['S1', 'S2'])]],
    ['violated', 'changes overlap', [...COMMITTED, change(2, ['S1', 'S2']), change(3, ['S1'])]],
  ])('is %s if %s', (outcome, _, facts) => {
    expect(judge(configurationsOverlap(SERVERS), facts)).toBe(outcome);
  });
});

it('terms-increase rejects a second candidacy in one term', () => {
  const stands = (...terms: number[]) => terms.map((term): Stated => ['S1', 'stands', { term }]);
  expect(judge(termsIncrease(), stands(1, 3))).toBe('holds');
  expect(judge(termsIncrease(), stands(3, 3))).toBe('violated');
});

it('lease-is-exclusive rejects a later leader until the lease is released', () => {
  const lease = { resource: 'lease', mode: 'exclusive' };
  const facts: readonly Stated[] = [
    ['S1', 'leads', { term: 1 }],
    ['S1', 'holds', lease],
    ['S1', 'releases', lease],
    ['S2', 'leads', { term: 2 }],
  ];
  expect(judge(leaseIsExclusive(), facts)).toBe('holds');
  expect(judge(leaseIsExclusive(), facts.toSpliced(2, 1))).toBe('violated');
});

function judge(claim: Claim, facts: readonly Stated[]): string {
  const monitor = claim.monitor();
  facts.forEach(([node, type, data], index) => {
    // The claims read no other field.
    monitor.see({ kind: 'fact', index, node, type, data, text: canonical(data) } as TraceEvent);
  });
  return monitor.verdict({ events: facts.length, cut: false }).outcome;
}
