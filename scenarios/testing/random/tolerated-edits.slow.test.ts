/** The sweep finds what a fault model wrongly tolerates, and the diagnosis agrees with it. */
import { describe, expect, it } from 'vitest';
import { scenario as lease } from '../../locks/lessons/lease/scenario.ts';
import { scenario as generals } from '../../classics/lessons/byzantine-generals/scenario.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { OURS } from '../../../sim-core/lesson/fault-model.ts';
import { findTolerance } from '../../../sim-core/lesson/tolerance.ts';
import { crash, restart, THAT_NODE } from '../../../sim-core/network/faults.ts';
import { listPossibleBreaches } from '../../../sim-core/run/assumptions/breaches.ts';
import { listUserFaults, recordFaults } from '../../../sim-core/run/assumptions/user-faults.ts';
import { diagnose } from '../../../sim-core/run/assumptions/diagnose.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import { sweepEdits } from './tolerated-edits.ts';

const VARIANT = 'all-checked';
const CLAIM = 'token-grows';
const COUNTER = {
  sentence: 'Redis stays up.',
  source: 'a test',
  neededFor: 'safety',
  faults: ['restart'],
  nodes: ['Red*'],
  lesson: 'locks/lease',
};
const REBOOT = [
  { do: 'fault', at: ms(30), fault: crash('Redis') },
  { do: 'fault', at: ms(80), fault: restart('Redis') },
];

it('finds a missing assumption, and nothing once it is declared', () => {
  const listViolated = (...assumptions) => {
    const { violations } = sweepEdits(assuming(assumptions), VARIANT, { runs: 100, seed: 1 });
    return violations.map(({ claim }) => claim);
  };
  expect(listViolated()).toContain(CLAIM);
  expect(listViolated(COUNTER, { ...COUNTER, faults: ['duplication'] })).not.toContain(CLAIM);
});

describe('a diagnosis', () => {
  it('names the assumption and the edit', () => {
    expect(explain([COUNTER], REBOOT).sentence).toBe('Redis stays up. You restarted Redis.');
  });

  it('labels a simplification of ours', () => {
    expect(explain([{ ...COUNTER, source: OURS }], REBOOT).sentence).toContain('Lightcone’s own');
  });

  it('reads the node of a triggered fault from the run', () => {
    const back = { do: 'when', when: { kind: 'crash' }, fault: restart(THAT_NODE), after: ms(50) };
    expect(explain([COUNTER], [REBOOT[0], back]).sentence).toMatch(/You restarted Redis\.$/);
  });

  it('does not blame an edit that the violation does not need', () => {
    const harmless = { do: 'fault', at: ms(1), fault: { type: 'clockStep', node: 'file', by: 1 } };
    const clocks = { ...COUNTER, sentence: 'No clock jumps.', faults: ['clock'], nodes: ['file'] };
    expect(explain([clocks], [harmless, ...REBOOT]).cause).toBe('unexplained');
    expect(explain([clocks, COUNTER], [harmless, ...REBOOT]).assumption).toEqual(COUNTER);
  });

  it.each([
    [{ nodes: ['A'] }, 'unexplained'],
    [{ faults: ['crash', 'disk-loss'] }, 'unexplained'],
    [{ neededFor: 'progress' }, 'unexplained'],
    [{ claims: ['update-lost'] }, 'unexplained'],
    [{ except: [`locks/lease ${VARIANT}`] }, 'unexplained'],
    [{ only: ['locks/reentrant'] }, 'unexplained'],
    [{ upTo: 1 }, 'unexplained'],
    [{ longerThan: ms(50) }, 'unexplained'],
    [{ longerThan: ms(49), claims: [CLAIM], only: ['locks/lease'] }, 'assumption'],
  ])('respects the condition %j', (condition, cause) => {
    expect(explain([{ ...COUNTER, ...condition }], REBOOT).cause).toBe(cause);
  });
});

it('sorts the faults into tolerated, partly tolerated and not tolerated', () => {
  const noLoss = { ...COUNTER, neededFor: 'progress', faults: ['loss'], nodes: undefined };
  const others = ['duplication', 'delay', 'partition', 'pause', 'crash', 'clock'];
  expect(findTolerance(assuming([COUNTER, noLoss]), VARIANT)).toMatchObject({
    safety: ['loss', ...others],
    progress: others,
    partly: { safety: ['restart', 'disk-loss'], progress: ['restart', 'disk-loss'] },
  });
});

it('tolerates the crash of a traitor, but not of a loyal general', () => {
  const isTolerated = (node) => {
    const faults = listFaults(generals, 'four-generals', [
      { do: 'fault', at: 1, fault: crash(node) },
    ]);
    const tolerance = findTolerance(generals, 'four-generals');
    return listPossibleBreaches(tolerance, 'loyal-lieutenants-agree', faults).length === 0;
  };
  expect(['C', 'L1', 'L2', 'L3'].filter(isTolerated)).toEqual(['L3']);
});

it('does not end a crash with an earlier restart of the same instant', () => {
  const again = { do: 'when', when: { kind: 'restart' }, fault: crash('Redis') };
  const kinds = listFaults(lease, VARIANT, [...REBOOT, again]).flatMap((fault) => fault.kinds);
  expect(kinds).toContain('crash');
});

function listFaults(scenario, variant, interventions) {
  const spec = { scenario: scenario.lesson.id, variant, parameters: {}, interventions };
  const { value: prepared } = prepareRun([scenario], spec);
  const recorder = recordFaults();
  return listUserFaults(runCluster(prepared.cluster, prepared.spec, { recorder }), recorder);
}

function assuming(assumptions) {
  return { ...lease, lesson: { ...lease.lesson, faultModel: { assumptions } } };
}

function explain(assumptions, interventions) {
  const spec = { scenario: 'locks/lease', variant: VARIANT, parameters: {}, interventions };
  const { value: prepared } = prepareRun([assuming(assumptions)], spec);
  const diagnoses = diagnose(prepared, runCluster(prepared.cluster, prepared.spec));
  return diagnoses.find(({ claims }) => claims.includes(CLAIM));
}
