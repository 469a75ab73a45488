/** End-to-end tests of running a spec. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_SEED } from '../base/random/rng.ts';
import { ms } from '../base/time.ts';
import { holds, violated, type Claim } from '../checkers/claims/claim.ts';
import { referenceStepper } from '../kernel/parts/stepper.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import { anyNetwork, gossips } from '../testing/gossip.ts';
import { openTrace } from '../trace/trace.ts';
import { prepareRun } from './prepare.ts';
import { getParameters, run, runCluster, createSeedRunner } from './run.ts';
import type { Cluster, Scenario } from '../lesson/scenario.ts';
import type { RunSpec } from '../spec/spec.ts';

describe('a run', () => {
  it('is the same with or without a trace and a recorder', async () => {
    await fc.assert(
      fc.property(seeds, anyNetwork, (seed, network) => {
        const withNetwork = { ...cluster, network };
        const { trace, ...recorded } = runCluster(withNetwork, { ...spec, seed }, { record: true });
        const { trace: none, ...plain } = runCluster(withNetwork, { ...spec, seed });
        expect(recorded).toEqual(plain);
        expect(none).toBeNull();
        expect(trace?.length).toBe(plain.events);
      }),
      { numRuns: 15 },
    );
  });

  it('is identical with the standard and the reference stepper', async () => {
    await fc.assert(
      fc.property(seeds, (seed) => {
        const standard = run(scenario, { ...spec, seed });
        const reference = run(scenario, { ...spec, seed }, { stepper: referenceStepper() });
        expect(reference).toEqual(standard);
      }),
      { numRuns: 5 },
    );
  });

  it('is the same in a seed sweep as on its own', () => {
    const sweep = createSeedRunner(scenario, spec);
    for (const seed of [1, 2, 3, 2]) {
      expect(sweep(seed)).toEqual(run(scenario, { ...spec, seed }));
    }
  });

  it('has the same verdicts live as from its trace', () => {
    const { trace, verdicts } = run(scenario, spec, { record: true });
    const monitor = FIRST_ECHO.monitor();
    const read = openTrace(trace!);
    for (let index = 0; index < read.length; index++) monitor.see(read.event(index));
    expect(verdicts[0]).toMatchObject(monitor.verdict({ events: read.length, cut: false }));
    expect(verdicts[0]?.outcome).toBe('violated');
  });

  it('reports the interventions that matched nothing', () => {
    const drop = (n: number): Intervention => ({
      do: 'drop',
      from: 'A',
      to: 'B',
      type: 'ask',
      n,
      copy: 0,
    });
    const interventions = [drop(0), drop(99)];
    expect(run(scenario, { ...spec, interventions }).notApplied).toEqual([drop(99)]);
  });
});

describe('run bounds', () => {
  it.each([
    [{ time: ms(12) }, 'time', /12 ms of simulated time/],
    [{ events: 40 }, 'events', /40 events/],
    [{ bytes: 100 }, 'bytes', /100 bytes/],
  ] as const)('exceeding %j ends the run with a violation', (bounds, ended, sentence) => {
    const result = runCluster({ ...cluster, bounds }, spec, { record: true });
    expect(result.ended).toBe(ended);
    const verdict = result.verdicts.at(-1);
    expect(verdict).toMatchObject({ claim: 'run-is-bounded', outcome: 'violated' });
    expect(verdict?.sentence).toMatch(sentence);
    const trace = openTrace(result.trace!);
    expect(verdict?.witness.map((event) => trace.kind(event))).toEqual(['bound']);
  });

  it('a run that finishes normally has no bounds verdict', () => {
    expect(run(scenario, spec).verdicts.map(({ claim }) => claim)).toEqual(['first-echo']);
  });
});

describe('parameters', () => {
  it('come from the spec, with defaults for the omitted ones', () => {
    expect(getParameters(scenario, { ...spec, parameters: { questions: 3 } })).toEqual({
      questions: 3,
      other: 7,
    });
    expect(run(scenario, { ...spec, parameters: { questions: 0 } }).events).toBeLessThan(20);
  });

  it('are all passed to build, with numbers separate from texts', () => {
    const given: unknown[] = [];
    const spying: Scenario = {
      ...scenario,
      build: (...args) => {
        given.push(args);
        return cluster;
      },
    };
    run(spying, spec);
    createSeedRunner(spying, { ...spec, parameters: { other: 1, who: '7' } });
    prepareRun([spying], { ...spec, variant: 'any', parameters: { who: '' } });
    expect(given).toEqual([
      ['', { questions: 2, other: 7 }, { who: 'A or B' }],
      ['', { questions: 2, other: 1 }, { who: '7' }],
      ['any', { questions: 2, other: 7 }, { who: '' }],
    ]);
  });
});

const seeds = fc.integer({ min: 0, max: MAX_SEED });

/** Violated by the first reply, which is its witness. */
const FIRST_ECHO: Claim = {
  name: 'first-echo',
  kind: 'never',
  sentence: 'No request gets a reply.',
  source: 'this test',
  monitor() {
    let first = -1;
    return {
      see({ kind, type, index }) {
        if (first < 0 && kind === 'deliver' && type === 'echo') first = index;
      },
      verdict: () =>
        first < 0
          ? holds('No request got a reply.', 0)
          : violated('A request got a reply.', [first]),
    };
  },
};

const cluster: Cluster = {
  nodes: gossips(['A', 'B', 'C'], 2),
  network: {
    links: 'unordered',
    rules: [{ type: 'latency', latency: { shape: 'uniform', low: 100, high: 3000 } }],
  },
  script: [],
  claims: [FIRST_ECHO],
};

const parameter = { title: '', unit: 'ms', least: 0, most: 9 } as const;

const scenario: Scenario = {
  lesson: {
    id: 'test/gossip',
    title: 'Gossip',
    theme: 'conflicts',
    question: 'Who said so?',
    source: { document: 'this test', where: 'here' },
    text: [],
    advice: '',
    challenge: '',
    goal: null,
    seed: 1,
    parameters: [
      { name: 'questions', usual: 2, ...parameter },
      { name: 'other', usual: 7, ...parameter },
      { name: 'who', title: '', unit: 'text', most: 20, usual: 'A or B' },
    ],
    claims: [],
    variants: [{ id: 'any', title: '', ends: '', expect: {}, story: [] }],
  },
  build: (_, { questions = 0 }) => ({ ...cluster, nodes: gossips(['A', 'B', 'C'], questions) }),
  minimalModel: () => ({ ...cluster, disabled: [] }),
};

const spec: RunSpec = {
  scenario: 'test/gossip',
  variant: '',
  parameters: {},
  seed: 1,
  interventions: [],
};
