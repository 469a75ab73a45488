/**
 * Validation of the model checker. It must match other checkers' state counts and find every
 * planted bug.
 */
import { describe, expect, it } from 'vitest';
import { searchAll } from '../../sim-core/explore/exhaustive/search.ts';
import { runCluster } from '../../sim-core/run/run.ts';
import { withSteps } from '../../sim-core/spec/steps.ts';
import { MODELS } from './all.ts';
import { listStateCounts, compareWithPublished } from './define/counts.ts';
import type { Model } from './define/model.ts';
import { paxos } from './paxos.ts';
import { twoPhase } from './two-phase.ts';
import { WIDE_MODELS } from './wide/all.ts';

/** The soak test counts the larger models. */
const MAX_STATES = 20_000;

describe('the search counts', () => {
  const small = MODELS.flatMap(listStateCounts).filter(({ states }) => states <= MAX_STATES);

  it.each(small)('$states states of $name, as published', (count) => {
    expect(compareWithPublished(count)).toEqual([]);
  });

  it('and reports a mismatch', () => {
    const count = { ...listStateCounts(twoPhase)[0]!, states: 289, depth: 11, by: 'a guess' };
    expect(compareWithPublished(count)).toEqual([
      '288 states, not 289 (a guess).',
      'The depth is 10, not 11.',
    ]);
  });

  // These counts are not published. They come from a plain breadth-first search over the
  // specification's variables.
  it.each([
    { model: twoPhase, size: 3, all: 288, unlike: 80, depth: 10 },
    { model: twoPhase, size: 4, all: 1568, unlike: 166, depth: 13 },
    { model: twoPhase, size: 5, all: 8832, unlike: 314, depth: 16 },
    { model: paxos, size: 3, all: 103_676, unlike: 18_312, depth: 24 },
  ])('$all of $model.id, and $unlike with symmetry', ({ model, size, all, unlike, depth }) => {
    const config = model.build(model.variants[0].id, size);
    const findings = [{ outcome: 'holds' }];
    expect(searchAll(config)).toMatchObject({ reach: 'all', states: all, depth, findings });
    expect(searchAll(config, { symmetry: true })).toMatchObject({
      states: unlike,
      depth,
      findings,
    });
  });
});

/** Length of the minimal counterexample for each model's bug. */
const COUNTEREXAMPLE_STEPS: Readonly<Record<string, number>> = {
  'models/transaction-commit': 5, // Three prepare, one commits and one aborts.
  // Two prepare and their messages arrive, TMCommit, one receives Commit, the third aborts.
  'models/two-phase': 7,
  'models/mc-paxos': 8, // For each ballot: Phase1a, 1a, 1b, 2a.
  'models/paxos': 14, // The same, with two acceptors.
  'models/chang-roberts': 6, // Two nodes become initiators, and one id travels around the ring.
  // Two candidates each get the vote of the third server, which crashes and restarts in between.
  'models/election': 8,
  'models/abd': 12, // A put and a get, with six messages each.
  'models/paxos-register': 17,
  // Two processes each send two requests, receive the replies and enter.
  'models/lamport-mutex': 12,
};

// The wide models have no planted bug. `scripts/detection` tests them.
describe.each(MODELS.filter((model) => !WIDE_MODELS.includes(model)))('$id', (model) => {
  const [{ id: correct }, { id: buggy = '', violates } = {}] = model.variants;

  it('has a bug whose minimal counterexample replays in the real kernel', () => {
    const config = model.build(buggy);
    const [finding] = searchAll(config, { endsAtViolation: true }).findings;
    expect(finding).toMatchObject({ claim: violates, outcome: 'violated' });
    const steps = finding?.outcome === 'violated' ? finding.steps : [];
    expect(steps).toHaveLength(COUNTEREXAMPLE_STEPS[model.id]!);
    const after = (taken: number) =>
      runCluster(config, withSteps(createSpec(model, buggy, 0), steps.slice(0, taken)));
    expect(after(steps.length)).toMatchObject({
      notApplied: [],
      verdicts: [{ outcome: 'violated' }],
    });
    expect(after(steps.length - 1).verdicts[0]?.outcome).toBe('holds');
  });

  it('also works in timed random runs, where its claim is exercised and holds', () => {
    const config = model.build(correct);
    const verdicts = [1, 2, 3].flatMap(
      (n) => runCluster(config, createSpec(model, correct, n)).verdicts,
    );
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(['holds', 'holds', 'holds']);
    expect(verdicts.some(({ premises }) => premises > 0)).toBe(true);
  });
});

function createSpec({ id }: Model, variant: string, seed: number) {
  return { scenario: id, variant, parameters: {}, seed, interventions: [] };
}
