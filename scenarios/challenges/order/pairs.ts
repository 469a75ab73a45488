/** Timing shared by the challenges that keep pairs in a store with only single-entry operations. */
import type { StepTiming } from '../../store/protocol/programs/steps.ts';
import type { Network } from '../../../sim-core/network/rules.ts';
import type { Source } from '../../../sim-core/lesson/lesson.ts';
import { reliableNetwork, within } from '../../shared/vocabulary.ts';
import type { BuildMode } from '../shared/player-scenario.ts';

export const PAIRS: Source = {
  document: 'wrpme manual, “Concurrency” (2012)',
  where: 'Updating multiple entries at a time',
};

/** Timing of the writer and the reader. Steps are never retried. */
export function getStepTiming(mode: BuildMode): StepTiming {
  return { think: within(0, mode === 'late' ? 300 : 60), again: within(0, 0), tries: 1 };
}

/** In `late` mode, a message may take twenty times as long as in the other modes. */
export function getNetwork(mode: BuildMode): Network {
  if (mode !== 'late') return reliableNetwork;
  const latency = { shape: 'exponential', least: 1000, mean: 30_000 } as const;
  return { links: 'ordered', rules: [{ type: 'latency', latency }] };
}
