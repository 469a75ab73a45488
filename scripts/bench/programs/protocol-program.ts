/**
 * Compares Paxos in the public API with the built-in model. The protocol is compiled from source,
 * with its guards. The two alternate, and each ratio is the median over the rounds, by CPU time.
 */
import { readFileSync } from 'node:fs';
import { paxos } from '../../../scenarios/models/paxos.ts';
import { loadTrustedScenario } from '../../../sim-core/authoring/source/load-trusted.ts';
import { searchAll } from '../../../sim-core/explore/exhaustive/search.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { runCluster } from '../../../sim-core/run/run.ts';
import { cpuStopwatch, median, printFigures, type Figures } from '../measure/figure.ts';
import { pickSize } from '../measure/workload.ts';

/** The rounds that warm up are not measured, because they include compiling. */
const ROUNDS = pickSize({ warmUp: 1, timed: 15 }, { warmUp: 0, timed: 1 });
const STATES = 103_676;
const SEEDS = pickSize(2000, 10);

const scenario = loadTrustedScenario(readFileSync(process.argv[2] ?? '', 'utf8'));
if (!scenario.ok) throw new Error(scenario.error);

printFigures({ 'protocol.paxos.states': STATES });
printFigures(compare('statesPerSecond', search));
printFigures(compare('runsPerSecond', runSeeds));

/** @param task returns the amount of work that it has done */
function compare(unit: string, task: (model: MinimalModel) => number): Figures {
  const measure = (model: MinimalModel | null | undefined): number => {
    if (!model) throw new Error('The protocol should have a model.');
    const elapsed = cpuStopwatch();
    return task(model) / elapsed();
  };
  const rounds = Array.from({ length: ROUNDS.warmUp + ROUNDS.timed }, () => ({
    builtIn: measure(paxos.build(paxos.variants[0].id)),
    written: measure(scenario.ok ? scenario.value.minimalModel?.('main') : null),
  })).slice(ROUNDS.warmUp);
  return {
    [`protocol.paxos.${unit}`]: median(rounds.map(({ written }) => written)),
    [`protocol.paxos.${unit}.builtIn`]: median(rounds.map(({ builtIn }) => builtIn)),
    [`protocol.paxos.${unit}.ofBuiltIn`]: median(rounds.map((one) => one.written / one.builtIn)),
  };
}

function search(model: MinimalModel): number {
  const { states, findings } = searchAll(model);
  if (states === STATES && findings.every(({ outcome }) => outcome === 'holds')) return states;
  throw new Error(`Paxos should hold in ${STATES} states. The search counted ${states}.`);
}

/** Runs seeds as `check` does, with verdicts and without fingerprints. */
function runSeeds(model: MinimalModel): number {
  const options = { stepper: standardStepper(), skipFingerprint: true };
  for (let seed = 1; seed <= SEEDS; seed++) {
    const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
    const { verdicts } = runCluster(model, spec, options);
    if (verdicts.some(({ outcome }) => outcome !== 'holds')) throw new Error('Paxos should hold.');
  }
  return SEEDS;
}
