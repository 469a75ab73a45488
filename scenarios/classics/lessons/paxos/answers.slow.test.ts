/** FLP rules out guaranteed termination, not safety. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadSource } from '../../../../sim-core/testing/authoring/user-protocol.ts';
import { finish } from '../../../../sim-core/base/computation.ts';
import { listTargets } from '../../../../sim-core/explore/guided/targets.ts';
import { searchGuided } from '../../../../sim-core/explore/guided/search.ts';
import { planSearches } from '../../../../sim-core/explore/guided/plan.ts';

const source = readFileSync(new URL('./protocol.ts', import.meta.url), 'utf8');

it('the search proves agreement, and does not claim that a value is chosen', () => {
  const duel = loadSource(source.replace('#lightcone', 'lightcone'), 'retries-at-once');
  const { reach, findings } = duel.search({ mostBytes: 400_000_000 });
  const outcomes = Object.fromEntries(findings.map(({ claim, outcome }) => [claim, outcome]));
  expect(reach).toBe('all');
  expect(outcomes).toMatchObject({ agreement: 'holds', 'a-value-is-chosen-in-time': 'not judged' });
});

it('lets acceptors accept different values, although only one is chosen', () => {
  const values = 'acceptors.states.flatMap(({ accepted }) => accepted?.value ?? [])';
  const claim = `sim.always('one value', () => new Set(${values}).size <= 1);\n  sim.always(`;
  const { findings } = loadSource(source.replace('sim.always(', claim), 'random-backoff').search();
  const outcomes = Object.fromEntries(findings.map((one) => [one.claim, one.outcome]));
  expect(outcomes).toMatchObject({ 'one-value': 'violated', agreement: 'holds' });
});

it('shows the bug of the lesson’s task with three ballots', () => {
  const lowest = source.replace('b.ballot - a.ballot', 'a.ballot - b.ballot');
  const { scenario, model } = loadSource(
    lowest.replace('explore: 2', 'explore: 3'),
    'random-backoff',
  );
  const options = { ...listTargets(scenario, 'random-backoff'), seed: 1, searchSeed: 1 };
  const { violations } = finish(searchGuided(model, options, planSearches(1)[0]));
  expect(violations.map(({ claim }) => claim)).toContain('agreement');
});
