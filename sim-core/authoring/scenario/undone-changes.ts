/** The search for a step that depends on data in a package, which Lightcone restores. */
import type { Problem } from '../../base/result.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { runCluster } from '../../run/run.ts';
import type { Build } from '../program/program.ts';
import { createCluster } from './cluster/cluster.ts';

const MAX_SEEDS = 10;

/** Returns the first seed with such a step. Its ordinary run violates `no-errors`. */
export function findUndoneChange(build: Build, seeds: number): (Problem & { seed: number }) | null {
  const cluster = createCluster(build, null);
  const options = { stepper: standardStepper(), skipFingerprint: true };
  let isSlow = false;
  for (let seed = 1; seed <= Math.min(seeds, MAX_SEEDS) && cluster.findUndone; seed++) {
    const spec = { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
    const problem = cluster.findUndone(() => {
      const { ended } = runCluster(cluster, spec, options);
      isSlow = ended !== 'quiet' && ended !== 'planned';
    });
    if (problem) return { ...problem, seed };
    if (isSlow) break;
  }
  return null;
}
