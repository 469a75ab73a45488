/**
 * Search for a shorter counterexample. Shrinking only removes steps from one run, whereas this
 * search tries every run with fewer steps. Its budgets are those that the given run needs. They
 * must be reported with the result, because a shorter run may exist with one more timeout or crash.
 */
import { assert } from '../../base/assert.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { Budgets } from '../../lesson/budgets.ts';
import type { DerivedModel } from '../../lesson/derived-model.ts';
import { buildCluster, getModelOfRun } from '../../run/run.ts';
import type { Scenario, MinimalModel } from '../../lesson/scenario.ts';
import { PROTOCOL_ID } from '../../spec/protocol-link.ts';
import type { Fault, RunSpec } from '../../spec/spec.ts';
import { findSteps } from '../../spec/steps.ts';
import type { SearchOptions } from '../../reports/search.ts';
import { searchStates, type Search } from './search.ts';
import { findLateStarts } from '../states/untimed-world.ts';

/**
 * If the claim holds and the reach is `depth` or `all`, no shorter run within the budgets exists.
 * @param spec a step-driven run; any other throws
 */
export function searchShorter(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
  { mostBytes }: Pick<SearchOptions, 'mostBytes'> = {},
): Search {
  const intervention = findSteps(spec);
  assert(intervention !== null, 'the run must be step-driven');
  const { steps, goesOn } = intervention;
  const faults = steps.flatMap((step) => ('fault' in step ? [step.fault] : []));
  const cluster = buildCluster(scenario, spec);
  const model = scenario.lesson.id === PROTOCOL_ID ? getModelOfRun(scenario, spec) : null;
  const config: MinimalModel = {
    ...cluster,
    // Each of the run's other faults may occur once, at any time.
    script: [
      ...cluster.script.filter((one) => 'crashAfter' in one),
      ...spec.interventions.filter((one) => one.do === 'crashAfter'),
      ...findUnbudgetedFaults(faults).map((fault) => ({ at: 0, fault })),
    ],
    disabled: [],
    // A protocol's author has ruled out the runs in which a long timer fires early.
    whenIdle: model?.derived ? (model.whenIdle ?? []) : [],
    eager: [],
    ...(model?.derived && { derived: allowFaultsOfRun(model.derived, steps) }),
  };
  const crashed = faults.flatMap((fault) => (fault.type === 'crash' ? [fault.node] : []));
  const mortal = model && [...new Set([...(model.budgets?.mortal ?? []), ...crashed])];
  const budgets = { ...deriveBudgets(steps), ...(mortal && mortal.length > 0 && { mortal }) };
  const search = searchStates(config, {
    claims: [claim],
    budgets,
    depth: goesOn
      ? 0
      : Math.max(0, steps.length - 1 + countPlainStarts(config, spec.seed, budgets)),
    endsAtViolation: true,
    seed: spec.seed,
    ...(mostBytes === undefined ? {} : { mostBytes }),
  });
  if (!goesOn) return search;
  const why = 'The run continues after its last step, and model checking ignores time.';
  const findings = [{ claim, outcome: 'not judged', why }] as const;
  return { advance: () => false, report: () => ({ ...search.report(), findings }) };
}

/** A shorter run may have only the faults that the protocol declares or the given run has. */
function allowFaultsOfRun(derived: DerivedModel, steps: readonly Step[]): DerivedModel {
  const restarted = steps.flatMap((step) =>
    'fault' in step && step.fault.type === 'restart' ? [step.fault.node] : [],
  );
  const hasFaultOn = (link: string): boolean =>
    steps.some((step) => 'fate' in step && step.take.startsWith(link));
  return {
    ...derived,
    crashLimits: [],
    stayDown: derived.stayDown.filter((node) => !restarted.includes(node)),
    canOccur: (fault, from, to) =>
      derived.canOccur(fault, from, to) || hasFaultOn(`${from}>${to}:`),
    // The result names the budgets.
    findGap: () => null,
    findDoubt: () => null,
  };
}

/** A start in which a node could crash is a move of the search, but a step only if it crashes. */
function countPlainStarts(
  config: MinimalModel,
  seed: number,
  { crashes, mortal }: Budgets,
): number {
  const count = (mayCrash: (node: string) => boolean): number =>
    findLateStarts(config, { seed, stepper: standardStepper() }, mayCrash).length;
  return count((node) => crashes > 0 && (mortal?.includes(node) ?? true)) - count(() => false);
}

/**
 * Returns the faults that the crash budget does not cover. The budget covers an ordinary crash (no
 * torn write) and the following restart. It does not cover a restart after a process exits or
 * crashes mid-step.
 */
export function findUnbudgetedFaults(faults: readonly Fault[]): Fault[] {
  const down = new Set<string>();
  return faults.filter((fault) => {
    if (fault.type === 'restart') return !down.delete(fault.node) || fault.disk !== undefined;
    if (fault.type !== 'crash' || fault.unsynced === 'torn') return true;
    down.add(fault.node);
    return false;
  });
}

/**
 * Derives budgets from a run. Every node gets the largest budget that any node used, and a timer
 * that never fired may fire once.
 */
function deriveBudgets(steps: readonly Step[]): Budgets {
  const takes = steps.flatMap((step) => ('take' in step ? [step] : []));
  const timeouts: Record<string, number> = { '*': 1 };
  const counts = new Map<string, number>();
  for (const { take } of takes) {
    const [, node, part, timer] = TIMER.exec(take) ?? [];
    if (timer === undefined) continue;
    const name = `${part}/${timer}`;
    const count = (counts.get(`${node}/${name}`) ?? 0) + 1;
    counts.set(`${node}/${name}`, count);
    if (count > (timeouts[name] ?? 1)) timeouts[name] = count;
  }
  return {
    timeouts,
    crashes: steps.filter(
      (step) => step.crashAt || ('fault' in step && step.fault.type === 'crash'),
    ).length,
    mortal: null,
    losses: takes.filter(({ fate }) => fate === 'lose').length,
    duplicates: takes.filter(({ fate }) => fate === 'duplicate').length,
  };
}

/** Matches `S1/raft/electionTimeout@follower 3` and `A/watcher#7/retry@ 0`. */
const TIMER = /^([^/>]+)\/([^/#]+)[^@]*?\/([^/@]+)@/;
