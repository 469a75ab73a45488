/** Hook that collects the outcomes of many runs as they arrive. */
import { useEffect, useRef, useState } from 'react';
import type { SeedOutcome } from '../../../sim-core/reports/sample.ts';
import { runSeeds, type SeedJob } from '../../session/worker-pool.ts';

export interface Outcomes {
  /** Outcomes received so far for each request, sorted by seed. */
  readonly found: readonly (readonly SeedOutcome[])[];
  /** Number of completed runs. `of` is the number requested. */
  readonly done: number;
  readonly of: number;
  readonly isRunning: boolean;
  readonly trouble: string | null;
  readonly stop: () => void;
}

const INITIAL = { found: [], isRunning: true, trouble: null } as const;

interface State extends Omit<Outcomes, 'done' | 'of' | 'stop'> {
  /** The request that this state belongs to. */
  readonly wanted: readonly SeedJob[];
}

/** @param jobs a new list cancels the pending runs and starts again */
export function useOutcomes(jobs: readonly SeedJob[]): Outcomes {
  const [state, setState] = useState<State>({ wanted: jobs, ...INITIAL });
  if (state.wanted !== jobs) setState({ wanted: jobs, ...INITIAL });
  const stopPool = useRef<() => void>(null);
  useEffect(() => {
    stopPool.current = runSeeds('outcomes', jobs, {
      onResult: ({ outcomes }, index) => {
        setState((before) => ({ ...before, found: addOutcomes(before.found, index, outcomes) }));
      },
      onDone: (trouble) => setState((before) => ({ ...before, isRunning: false, trouble })),
    });
    return stopPool.current;
  }, [jobs]);
  return {
    ...state,
    done: state.found.reduce((sum, outcomes) => sum + (outcomes?.length ?? 0), 0),
    of: jobs.reduce((sum, { seeds }) => sum + seeds, 0),
    stop: () => {
      stopPool.current?.();
      setState((before) => ({ ...before, isRunning: false }));
    },
  };
}

type OutcomeLists = Outcomes['found'];

function addOutcomes(
  found: OutcomeLists,
  index: number,
  more: readonly SeedOutcome[],
): OutcomeLists {
  const next = [...found];
  next[index] = [...(found[index] ?? []), ...more];
  return next;
}
