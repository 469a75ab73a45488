/** The search for a step that depends on data in a package, which Lightcone restores. */
import { standardStepper } from '../../kernel/stepper.ts';
import { runCluster } from '../../run/run.ts';
import type { Build } from '../program/program.ts';
import { createCluster } from './cluster.ts';

const MAX_SEEDS = 10;

/** Returns the first seed with such a step. Its ordinary run violates `no-errors`. */
export function findUndoneChange(
  build: Build,
  seeds: number,
): { seed: number; sentence: string } | null {
  const cluster = createCluster(build, null);
  const options = { stepper: standardStepper(), skipFingerprint: true };
  for (let seed = 1; seed <= Math.min(seeds, MAX_SEEDS) && build.takeUndoneChange; seed++) {
    const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
    build.takeUndoneChange();
    const { ended } = runCluster(cluster, spec, options);
    const problem = build.takeUndoneChange();
    if (problem) return { seed, sentence: problem.error };
    // A run that hits a bound is slow.
    if (ended !== 'quiet' && ended !== 'planned') break;
  }
  return null;
}
