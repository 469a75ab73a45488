import { describe, expect, it } from 'vitest';
import { createPicker } from '../../scenarios/testing/random/pick.ts';
import { RAFT_PARTS } from './raft-parts.ts';
import { checkSpec } from './random-run.ts';
import { randomSpec } from '../../scenarios/testing/random/random-spec.ts';

const RUNS = 40;

describe('Raft with any combination of features', () => {
  it(`keeps its guarantees in ${RUNS} random runs with faults`, () => {
    const wrong = Array.from({ length: RUNS }, (_, n) => {
      const spec = randomSpec(RAFT_PARTS, createPicker(n, 'parts'));
      return checkSpec([RAFT_PARTS], RAFT_PARTS, spec).wrong;
    });
    expect(wrong.flat()).toEqual([]);
  });

  it('checks linearizability for quorum reads but not for lease reads', () => {
    const { build } = RAFT_PARTS;
    const { claims } = build('any', { reads: 1 });
    expect(claims.map(({ name }) => name)).toContain('raft-is-linearizable');
    expect(build('any', { reads: 3 }).claims.map(({ name }) => name)).not.toContain(
      'raft-is-linearizable',
    );
  });
});
