/**
 * Property tests. One compares the KVS with a plain map over random single-client histories. The
 * other checks the contract over random clients, trees and faults that lose no messages.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { createMonitors } from '../../../sim-core/checkers/claims/claim.ts';
import type { TraceEvent } from '../../../sim-core/kernel/events/event.ts';
import { at, type ScriptedFault } from '../../../sim-core/kernel/schedule/script.ts';
import { heal, isolate, pause, resume } from '../../../sim-core/network/faults.ts';
import { runTiny } from '../../../sim-core/testing/tiny.ts';
import { fluxClient, fluxInstance, rankName } from './flux/index.ts';
import { contract } from './claims/claims.ts';
import { kvsModules, type KvsOptions } from './index.ts';
import { scheduler, SUBMITTED } from './programs/submissions.ts';
import { plainStore, type Step, type StepResult } from './testing/plain-store.ts';
import { sequentialClient, type StepOrWait } from './testing/stepwise.ts';

const key = fc.constantFrom('a', 'b', 'a.a', 'a.b', 'a.b.a', SUBMITTED);
const value = fc.constantFrom('1', '2', '3', 'long '.repeat(20));

const anyStep: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ do: fc.constantFrom('put' as const, 'append' as const), key, value }),
  fc.record({ do: fc.constant('unlink' as const), key }),
  fc.record({ do: fc.constant('get' as const), key }),
  fc.constant<Step>({ do: 'version' }),
  fc.record({ do: fc.constant('get then' as const), key, which: fc.nat(5) }),
);

const anySteps = fc.array(anyStep, { minLength: 1, maxLength: 15 });

const anyEdit: fc.Arbitrary<StepOrWait> = fc.oneof(
  { weight: 5, arbitrary: anyStep },
  { weight: 1, arbitrary: fc.constant<StepOrWait>({ do: 'wait' }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('wait for' as const), key }) },
);

const anyEdits = fc.array(anyEdit, { minLength: 1, maxLength: 15 });

describe('one client', () => {
  it('gets the same results on any rank as from a plain versioned map', async () => {
    const property = fc.property(fc.nat(4), anySteps, fc.nat(), (rank, steps, seed) => {
      const { events } = runTiny({
        nodes: [
          ...fluxInstance({ size: 5, modules: (one) => kvsModules(one) }),
          fluxClient('A', { rank, program: sequentialClient(steps, ms(5)) }),
        ],
        network: LATENCY,
        seed,
      });
      // There is no snapshot to read until the first version has been saved.
      const first = steps.findIndex((step) => step.do === 'version');
      const modelSteps = steps.map((step, index): Step =>
        step.do === 'get then' && (first < 0 || index < first)
          ? { do: 'get', key: step.key }
          : step,
      );
      expect(events.filter(({ kind }) => kind === 'end').map(getResult)).toEqual(
        modelSteps.map(plainStore()),
      );
    });
    await fc.assert(property, { numRuns: 30 });
  });
});

const LATENCY = {
  links: 'ordered',
  rules: [{ type: 'latency', latency: { shape: 'uniform', low: 100, high: ms(10) } }],
} as const;

/** Returns an operation's result. A commit's version is ignored, since a lesson covers that. */
function getResult({ type, data }: TraceEvent): StepResult {
  const { error, value: found = null } = data as { error?: string; value?: unknown };
  if (error !== undefined) return { error };
  if (type === 'commit') return { value: null };
  return { value: type === 'getroot' ? (found as { rootseq: number }).rootseq : (found as string) };
}

/** A rank is temporarily paused or partitioned. Messages to it are delayed. */
const anyFault = fc
  .record({
    rank: fc.nat(),
    from: fc.nat(60),
    lasts: fc.integer({ min: 1, max: 40 }),
    isPartition: fc.boolean(),
  })
  .map((fault) => (size: number): ScriptedFault[] => {
    const node = rankName(fault.rank % size);
    const begins = ms(fault.from);
    const ends = ms(fault.from + fault.lasts);
    return fault.isPartition
      ? [at(begins, isolate(node)), at(ends, heal())]
      : [at(begins, pause(node)), at(ends, resume(node))];
  });

const anyOptions: fc.Arbitrary<KvsOptions> = fc.record({
  merges: fc.boolean(),
  warm: fc.boolean(),
  answersFirst: fc.boolean(),
  busy: fc.constantFrom({ low: 0, high: 0 }, { low: 0, high: ms(20) }),
});

const anyRun = fc.record({
  size: fc.integer({ min: 1, max: 5 }),
  fanout: fc.integer({ min: 1, max: 3 }),
  clients: fc.array(fc.record({ rank: fc.nat(), steps: anyEdits }), { minLength: 1, maxLength: 3 }),
  watcher: fc.nat(),
  options: anyOptions,
  faults: fc.array(anyFault, { maxLength: 3 }),
  seed: fc.nat(),
});

describe('many clients', () => {
  it('never see the contract violated, however messages are delayed', async () => {
    const property = fc.property(anyRun, ({ size, fanout, clients, watcher, options, ...run }) => {
      const { events, outcome } = runTiny({
        nodes: [
          ...fluxInstance({ size, fanout, modules: (rank) => kvsModules(rank, options) }),
          ...clients.map(({ rank, steps }, n) =>
            fluxClient(`C${n}`, { rank: rank % size, program: sequentialClient(steps, ms(10)) }),
          ),
          fluxClient('W', { rank: watcher % size, program: scheduler(['WAITCREATE']) }),
        ],
        network: LATENCY,
        script: run.faults.flatMap((fault) => fault(size)),
        seed: run.seed,
      });
      expect(outcome.ended).toBe('quiet');
      const monitors = createMonitors(contract());
      events.forEach(monitors.see);
      const verdicts = monitors.verdicts({ events: events.length, cut: false });
      expect(verdicts.filter((one) => one.outcome !== 'holds')).toEqual([]);
    });
    await fc.assert(property, { numRuns: 30 });
  });
});
