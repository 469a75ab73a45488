/** Hook that collects the outcomes of many runs as they arrive. */
import { useEffect, useRef, useState } from 'react';
import type { SeedOutcome } from '../../sim-core/explore/often.ts';
import { runSeeds, type Crew, type SeedsWanted } from '../session/crew.ts';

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

const NOTHING = { found: [], isRunning: true, trouble: null } as const;

interface State extends Omit<Outcomes, 'done' | 'of' | 'stop'> {
  /** The request that this state belongs to. */
  readonly wanted: readonly SeedsWanted[];
}

/** @param wanted a new list cancels the pending runs and starts again */
export function useOutcomes(wanted: readonly SeedsWanted[]): Outcomes {
  const [state, setState] = useState<State>({ wanted, ...NOTHING });
  if (state.wanted !== wanted) setState({ wanted, ...NOTHING });
  const crew = useRef<Crew>(null);
  useEffect(() => {
    const begun = runSeeds('often', wanted, {
      onResult: (place, { outcomes }) => {
        setState((before) => ({ ...before, found: withMore(before.found, place, outcomes) }));
      },
      onDone: (trouble) => setState((before) => ({ ...before, isRunning: false, trouble })),
    });
    crew.current = begun;
    return begun.stop;
  }, [wanted]);
  return {
    ...state,
    done: state.found.reduce((sum, outcomes) => sum + (outcomes?.length ?? 0), 0),
    of: wanted.reduce((sum, { seeds }) => sum + seeds, 0),
    stop: () => {
      crew.current?.stop();
      setState((before) => ({ ...before, isRunning: false }));
    },
  };
}

type Found = Outcomes['found'];

function withMore(found: Found, place: number, more: readonly SeedOutcome[]): Found {
  const next = [...found];
  next[place] = [...(found[place] ?? []), ...more].sort((a, b) => a.seed - b.seed);
  return next;
}
