/** Hook that collects one claim's outcome for each seed from the worker pool. */
import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { SeedSamples } from '../../../../sim-core/reports/sample.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import { runSeeds } from '../../../session/worker-pool.ts';
import { useLinkFields, wholeNumber } from '../link/fields.ts';
import { useCachedState } from '../link/result-cache.ts';
import { enqueueTask } from '../task-queue.ts';

export const ALL_SEEDS = 10_000;

export interface SeedResults {
  /** Outcomes for consecutive seeds, starting at 1. */
  readonly endings: SeedSamples;
  /** Number of seeds requested. */
  readonly of: number;
  /** Also true while the task is queued. */
  readonly isRunning: boolean;
  readonly trouble: string | null;
  /** Messages about the link's invalid fields. */
  readonly errors: readonly string[];
  stop(): void;
  /** Continues up to `ALL_SEEDS`. */
  runAll(): void;
}

/** Approximate event budgets for automatic sampling and for one worker batch. */
const EVENTS = { unasked: 1_500_000, hand: 40_000 } as const;
/** Minimum interval between repaints of up to 10,000 dots, in milliseconds. */
const REPAINT_INTERVAL = 300;
const NONE: SeedSamples = { by: null, runs: [] };

const FIELDS = { count: wholeNumber(0, ALL_SEEDS) };

/** @param events the approximate number of events in one run */
export function useEndings(spec: RunSpec, claim: string, events: number): SeedResults {
  const name = JSON.stringify(['endings', { ...spec, seed: 0 }, claim]);
  const [known, setKnown] = useCachedState(name, NONE);
  const { values, errors, update } = useLinkFields('seeds', FIELDS);
  const initialSeeds = [ALL_SEEDS, 1000].find((seeds) => seeds * events <= EVENTS.unasked) ?? 100;
  const wanted = values.count ?? initialSeeds;
  const endings = useMemo(() => ({ ...known, runs: known.runs.slice(0, wanted) }), [known, wanted]);
  const [trouble, setTrouble] = useState<string | null>(null);
  const isRunning = trouble === null && endings.runs.length < wanted;
  const work = useEffectEvent((seeds: number, onDone: () => void) => {
    const runs = [...endings.runs];
    let { by } = endings;
    let shownAt = -Infinity;
    const show = (): void => {
      shownAt = performance.now();
      setKnown({ by, runs: [...runs] });
    };
    const batchSize = Math.ceil(Math.min(250, EVENTS.hand / events));
    return runSeeds('endings', [{ spec, claim, first: runs.length + 1, seeds, batchSize }], {
      onResult(more) {
        by = more.by;
        runs.push(...more.runs);
        if (performance.now() - shownAt >= REPAINT_INTERVAL) show();
      },
      onDone(error) {
        show();
        setTrouble(error);
        onDone();
      },
    });
  });
  useEffect(
    () => (isRunning ? enqueueTask((onDone) => work(wanted, onDone)) : undefined),
    [isRunning, wanted],
  );
  return {
    endings,
    trouble,
    errors,
    of: isRunning ? wanted : endings.runs.length,
    isRunning,
    stop: () => update({ count: endings.runs.length }),
    runAll: () => update({ count: ALL_SEEDS }),
  };
}
