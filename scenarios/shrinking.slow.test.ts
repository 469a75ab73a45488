/** Shrinking of selected lessons, whose shortest runs are known. */
import { describe, expect, it } from 'vitest';
import { startMinimizing, type MinimizeOptions } from '../sim-core/explore/shrink/minimize.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { crash, restart } from '../sim-core/network/faults.ts';
import { runForDisplay } from '../sim-core/run/display/display-run.ts';
import { describeSteps, openGuidedTrace } from '../sim-core/run/steps/describe-steps.ts';
import { extractSteps } from '../sim-core/run/steps/extract-steps.ts';
import { run } from '../sim-core/run/run.ts';
import { findSteps, withSteps } from '../sim-core/spec/steps.ts';
import type { RunSpec } from '../sim-core/spec/spec.ts';
import { SCENARIOS } from './all.ts';
import { findFailingRun } from './testing/failing.ts';
import { getOutcome, replayLink, shrinkRun } from './testing/sweep/shrinking.ts';

function getFailingRun(id: string, more: Partial<RunSpec> = {}): readonly [Scenario, RunSpec] {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id)!;
  return [scenario, { ...findFailingRun(scenario)!, ...more }];
}

describe('shrinking', () => {
  it.each([
    ['store/put-versus-update', 'silent-conflict', 8],
    ['raft/forgotten-vote', 'two-leaders-in-a-term', 8],
    ['store/split-ring', 'one-successful-put-per-alias', 12],
    ['raft/duplicate-command', 'applied-twice', 11],
  ] as const)('reaches the known minimal counterexample: %s', (id, claim, length) => {
    expect(shrinkRun(getFailingRun(id), { claim, seeds: 10 }).steps).toHaveLength(length);
  });

  it('describes steps in the family’s terms and maps them to the original', () => {
    const [scenario, long] = getFailingRun('raft/forgotten-vote');
    const { spec, keptEvents, steps } = shrinkRun([scenario, long], { seeds: 1 });
    const described = describeSteps(openGuidedTrace(scenario, replayLink(scenario, spec)));
    const text = described.map(({ sentence }) => sentence).join('\n');
    expect(text).toMatch(/(S\d) votes for S\d\n\1 crashes\n\1 restarts\n(?:.*\n)?\1 votes for S\d/);
    expect(text).toMatch(/(S\d) receives S\d’s vote: \1 becomes leader in term \d$/);
    expect(steps.filter((step) => 'at' in step || 'fate' in step)).toEqual([]);
    const found = extractSteps(openGuidedTrace(scenario, replayLink(scenario, long)));
    expect(found.filter(({ event }) => keptEvents.includes(event))).toHaveLength(steps.length);
  });

  it('removes irrelevant edits and swarm faults', () => {
    const interventions: RunSpec['interventions'] = [
      { do: 'fault', at: 1, fault: crash('server') },
      { do: 'fault', at: 2, fault: restart('server') },
      { do: 'swarm', kinds: ['slowness'], on: { num: 1, of: 1 }, until: 3 },
    ];
    const { steps } = shrinkRun(getFailingRun('store/put-versus-update', { interventions }), {
      seeds: 1,
    });
    expect(steps.map((step) => Object.keys(step))).toEqual(Array(8).fill(['take']));
  });

  it('does not mistake a pending call for one that waits forever', () => {
    const [scenario, long] = getFailingRun('rpc/blocked-forever');
    const { spec, claim, limit, steps } = shrinkRun([scenario, long], { seeds: 2 });
    expect(claim).toBe('waits-for-ever');
    expect(limit).toContain('depends on how the run ends');
    expect(replayLink(scenario, spec).ended).toBe('quiet');
    const firstFaultIndex = steps.findIndex((step) => 'fault' in step || 'fate' in step);
    expect(firstFaultIndex).toBeGreaterThan(0);
    const stopped = run(scenario, withSteps(spec, steps.slice(0, firstFaultIndex)));
    expect(getOutcome(stopped, claim)).not.toBe('violated');
  });

  it('removes faults for an end-of-run claim, but keeps their recovery', () => {
    const [scenario, baseSpec] = getFailingRun('store/aba');
    const lost = { do: 'drop', from: 'server', to: 'B', type: 'reply', n: 0, copy: 0 } as const;
    const faultOnA = (type: 'pause' | 'resume', at: number) =>
      ({ do: 'fault', at, fault: { type, node: 'A' } }) as const;
    const long = {
      ...baseSpec,
      interventions: [lost, faultOnA('pause', 1), faultOnA('resume', 2)],
    };
    const claim = 'everybody-is-answered';
    const { steps } = shrinkRun([scenario, long], { claim, seeds: 1 });
    expect(steps.filter((step) => 'fault' in step)).toEqual([]);
    expect(steps.filter((step) => 'fate' in step)).toHaveLength(1);
  });

  it('does not make a client give up by delaying its requests', () => {
    const [scenario, long] = getFailingRun('rpc/retry-storm');
    const { spec, limit } = shrinkRun([scenario, long], { claim: 'client-gives-up', seeds: 1 });
    expect(limit).toContain('depends on elapsed time');
    const taken = replayLink(scenario, spec).followed?.taken ?? [];
    expect(new Set(taken.map((one) => one?.late))).toEqual(new Set([0]));
  });

  it('keeps the loss that stalls a ring, although an earlier crash would stall it too', () => {
    const interventions = [{ do: 'fault', at: 500_000, fault: crash('D') }] as const;
    const { steps } = shrinkRun(getFailingRun('ring/resize', { seed: 2, interventions }), {
      claim: 'member-stands-for-ever',
      seeds: 1,
    });
    const faults = steps.flatMap((step) => ('fault' in step ? step.fault.type : []));
    expect(faults).toContain('reset');
  });

  it('captions the events of the lesson’s race, each in other words', () => {
    const [scenario, long] = getFailingRun('kvs/watch-chaining', { seed: 28 });
    const { spec } = shrinkRun([scenario, long], { claim: 'states-missed', seeds: 1 });
    const shown = runForDisplay([scenario], spec, { asks: false, isFrozen: false });
    const labels = shown.value.beats.flatMap(({ label }) => label ?? []);
    expect(new Set(labels).size).toBe(labels.length);
    expect(labels.join('\n')).toMatch(/state = starting.*\n.*state = running.*\n.*watch job 7/);
  });

  it('keeps only steps that the fixed variants pass', () => {
    const [scenario, long] = getFailingRun('store/replica-read');
    const { spec, claim } = shrinkRun([scenario, long], {});
    const fixed = scenario.lesson.variants.filter((one) => one.expect[claim]?.is === 'holds');
    expect(fixed.length).toBeGreaterThan(0);
    for (const { id: variant } of fixed) {
      expect(getOutcome(run(scenario, { ...spec, variant }, { fuzzySteps: true }), claim)).not.toBe(
        'violated',
      );
    }
  });
});

describe('the search for a shorter run', () => {
  function findShortest([scenario, spec]: readonly [Scenario, RunSpec], options: MinimizeOptions) {
    const begun = startMinimizing(scenario, spec, options);
    if (!begun.ok) throw new Error(begun.error);
    while (begun.value.advance());
    return begun.value.report();
  }

  it('reports that none exists, and within which budgets', () => {
    const found = findShortest(getFailingRun('store/put-versus-update'), { seeds: 1 });
    expect(found).toMatchObject({ stage: 'done', isProven: true, search: { depth: 7 } });
    expect(found.shorter).toMatch(
      /^No shorter run exists within these budgets: no crash, no message loss/,
    );
  });

  it('reports the depth reached when it gives up', () => {
    const found = findShortest(getFailingRun('raft/forgotten-vote'), { seeds: 1, states: 100 });
    expect(found).toMatchObject({ isProven: false, isGivenUp: true });
    expect(found.shorter).toMatch(
      /^There may be a shorter run\. .* No counterexample has \d steps or fewer/,
    );
  });

  it('returns the shorter run that it finds', () => {
    const [scenario, long] = getFailingRun('rpc/executed-twice');
    const shrunk = shrinkRun([scenario, long], { seeds: 1 });
    const found = findShortest([scenario, long], { seeds: 1 });
    expect(found.steps.length).toBeLessThan(shrunk.steps.length);
    expect(findSteps(found.spec)?.steps).toEqual(found.steps);
    expect(getOutcome(replayLink(scenario, found.spec), found.claim)).toBe('violated');
  });
});
