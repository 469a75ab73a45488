/** Shrinking of each lesson's failing run. The result's link must violate the same claim. */
import { describe, expect, it } from 'vitest';
import { shortening, type ShortestOptions } from '../sim-core/explore/shortest.ts';
import { shrink, type Shrunk } from '../sim-core/explore/shrink.ts';
import { crash, restart } from '../sim-core/network/faults.ts';
import { parseLink, writeLink } from '../sim-core/run/link.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { run, runBuilt } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import type { RunSpec } from '../sim-core/run/spec.ts';
import { stepsTold, toldTrace } from '../sim-core/run/step-words.ts';
import { stepsIn } from '../sim-core/run/steps-in.ts';
import { stepsOf, stepsRun } from '../sim-core/run/steps.ts';
import { SCENARIOS } from './all.ts';
import { firstFailing } from './testing/failing.ts';

function failing(id: string, more: Partial<RunSpec> = {}): readonly [Scenario, RunSpec] {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id)!;
  return [scenario, { ...firstFailing(scenario)!, ...more }];
}

function shrunkOf(
  [scenario, spec]: readonly [Scenario, RunSpec],
  options: ShortestOptions,
): Shrunk {
  const shrunk = shrink(scenario, spec, options);
  if (!shrunk.ok) throw new Error(shrunk.error);
  return shrunk.value;
}

/** Replays a spec from its link, as a user would. */
function throughItsLink(scenario: Scenario, spec: RunSpec) {
  const link = parseLink(writeLink({ spec, view: {} }));
  const prepared = link.ok ? prepareRun([scenario], link.value.spec) : link;
  if (!prepared.ok) throw new Error(prepared.error);
  return runBuilt(prepared.value.built, prepared.value.spec, { record: true });
}

function outcomeOf({ verdicts }: ReturnType<typeof run>, claim: string) {
  return verdicts.find((verdict) => verdict.claim === claim)?.outcome;
}

describe('the shrunk run of a lesson', () => {
  it.each(SCENARIOS.map((one) => [one.lesson.id, one] as const))(
    'violates the claim from its link, also when continued: %s',
    (_, scenario) => {
      const long = firstFailing(scenario);
      expect(long).not.toBeNull();
      const { spec, steps, claim, events } = shrunkOf([scenario, long], { seeds: 1 });
      const result = throughItsLink(scenario, spec);
      expect(outcomeOf(result, claim)).toBe('violated');
      expect(result).toMatchObject({ events, notApplied: [] });
      expect(outcomeOf(run(scenario, stepsRun(spec, steps, { goesOn: true })), claim)).toBe(
        'violated',
      );
      const told = stepsTold(toldTrace(scenario, result), steps.length);
      expect(told.map(({ event }) => event)).toEqual(
        result.followed?.taken.map((one) => one?.event),
      );
    },
  );
});

describe('shrinking', () => {
  it.each([
    ['store/put-versus-update', 'silent-conflict', 8],
    ['raft/forgotten-vote', 'two-leaders-in-a-term', 8],
    ['store/split-ring', 'one-successful-put-per-alias', 12],
    ['raft/duplicate-command', 'applied-twice', 11],
  ] as const)('reaches the known minimal counterexample: %s', (id, claim, length) => {
    expect(shrunkOf(failing(id), { claim, seeds: 10 }).steps).toHaveLength(length);
  });

  it('describes steps in the family’s terms and maps them to the original', () => {
    const [scenario, long] = failing('raft/forgotten-vote');
    const { spec, keptEvents, steps } = shrunkOf([scenario, long], { seeds: 1 });
    const told = stepsTold(toldTrace(scenario, throughItsLink(scenario, spec)));
    const text = told.map(({ sentence }) => sentence).join('\n');
    expect(text).toMatch(/(S\d) votes for S\d\n\1 crashes\n\1 restarts\n(?:.*\n)?\1 votes for S\d/);
    expect(text).toMatch(/receives S\d’s vote: it becomes leader in term \d$/);
    expect(steps.filter((step) => 'at' in step || 'fate' in step)).toEqual([]);
    const found = stepsIn(toldTrace(scenario, throughItsLink(scenario, long)));
    expect(found.filter(({ event }) => keptEvents.includes(event))).toHaveLength(steps.length);
  });

  it('removes irrelevant edits and swarm faults', () => {
    const interventions: RunSpec['interventions'] = [
      { do: 'fault', at: 1, fault: crash('server') },
      { do: 'fault', at: 2, fault: restart('server') },
      { do: 'swarm', kinds: ['slowness'], on: { num: 1, of: 1 }, until: 3 },
    ];
    const { steps } = shrunkOf(failing('store/put-versus-update', { interventions }), { seeds: 1 });
    expect(steps.map((step) => Object.keys(step))).toEqual(Array(8).fill(['take']));
  });

  it('does not mistake a pending call for one that waits forever', () => {
    const [scenario, long] = failing('rpc/blocked-forever');
    const { spec, claim, limit, steps } = shrunkOf([scenario, long], { seeds: 2 });
    expect(claim).toBe('waits-for-ever');
    expect(limit).toContain('depends on how the run ends');
    expect(throughItsLink(scenario, spec).ended).toBe('quiet');
    const asked = steps.findIndex((step) => 'fault' in step || 'fate' in step);
    expect(asked).toBeGreaterThan(0);
    const stopped = run(scenario, stepsRun(spec, steps.slice(0, asked)));
    expect(outcomeOf(stopped, claim)).not.toBe('violated');
  });

  it('removes faults for an end-of-run claim, but keeps their recovery', () => {
    const [scenario, calm] = failing('store/put-versus-update');
    const lost = { do: 'drop', from: 'server', to: 'A', type: 'reply', n: 0, copy: 0 } as const;
    const stands = (type: 'pause' | 'resume', at: number) =>
      ({ do: 'fault', at, fault: { type, node: 'B' } }) as const;
    const long = { ...calm, interventions: [lost, stands('pause', 1), stands('resume', 2)] };
    const claim = 'both-clients-read-back';
    const { steps } = shrunkOf([scenario, long], { claim, seeds: 1 });
    expect(steps.filter((step) => 'fault' in step)).toEqual([]);
    expect(steps.filter((step) => 'fate' in step)).toHaveLength(1);
  });

  it('does not make a client give up by delaying its requests', () => {
    const [scenario, long] = failing('rpc/retry-storm');
    const { spec, limit } = shrunkOf([scenario, long], { claim: 'client-gives-up', seeds: 1 });
    expect(limit).toContain('depends on elapsed time');
    const taken = throughItsLink(scenario, spec).followed?.taken ?? [];
    expect(new Set(taken.map((one) => one?.late))).toEqual(new Set([0]));
  });

  it('keeps only steps that the fixed variants pass', () => {
    const [scenario, long] = failing('store/replica-read');
    const { spec, claim } = shrunkOf([scenario, long], {});
    const mended = scenario.lesson.variants.filter((one) => one.expect[claim]?.is === 'holds');
    expect(mended.length).toBeGreaterThan(0);
    for (const { id: variant } of mended) {
      expect(outcomeOf(run(scenario, { ...spec, variant }, { fuzzySteps: true }), claim)).not.toBe(
        'violated',
      );
    }
  });
});

describe('the search for a shorter run', () => {
  function shortestOf([scenario, spec]: readonly [Scenario, RunSpec], options: ShortestOptions) {
    const begun = shortening(scenario, spec, options);
    if (!begun.ok) throw new Error(begun.error);
    while (begun.value.advance());
    return begun.value.report();
  }

  it('reports that none exists, and within which budgets', () => {
    const found = shortestOf(failing('store/put-versus-update'), { seeds: 1 });
    expect(found).toMatchObject({ stage: 'done', isProven: true, search: { depth: 7 } });
    expect(found.shorter).toMatch(
      /^No shorter run exists within these budgets: no crash, no message loss/,
    );
  });

  it('reports the depth reached when it gives up', () => {
    const found = shortestOf(failing('raft/forgotten-vote'), { seeds: 1, states: 100 });
    expect(found).toMatchObject({ isProven: false, isGivenUp: true });
    expect(found.shorter).toMatch(
      /^There may be a shorter run\. .* No counterexample has \d steps or fewer/,
    );
  });

  it('returns the shorter run that it finds', () => {
    const [scenario, long] = failing('rpc/executed-twice');
    const shrunk = shrunkOf([scenario, long], { seeds: 1 });
    const found = shortestOf([scenario, long], { seeds: 1 });
    expect(found.steps.length).toBeLessThan(shrunk.steps.length);
    expect(stepsOf(found.spec)?.steps).toEqual(found.steps);
    expect(outcomeOf(throughItsLink(scenario, found.spec), found.claim)).toBe('violated');
  });
});
