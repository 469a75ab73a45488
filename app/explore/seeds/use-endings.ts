/** Hook that collects one claim's outcome for each seed from the worker pool. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { SeedSamples, SeedSample } from '../../../sim-core/explore/seeds.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { runSeeds } from '../../session/worker-pool.ts';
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
  stop(): void;
  /** Continues up to `ALL_SEEDS`. */
  runAll(): void;
}

/** Approximate event budgets for automatic sampling and for one worker batch. */
const EVENTS = { unasked: 1_500_000, hand: 40_000 } as const;
/** Minimum interval between repaints of up to 10,000 dots, in milliseconds. */
const REPAINT_INTERVAL = 300;
const NONE: SeedSamples = { by: null, runs: [] };

/** The last results, cached for when the user navigates back from a run. */
let cache = { name: '', endings: NONE };

/** @param events the approximate number of events in one run */
export function useEndings(spec: RunSpec, claim: string, events: number): SeedResults {
  const name = JSON.stringify([{ ...spec, seed: 0 }, claim]);
  const [endings, setEndings] = useState(cache.name === name ? cache.endings : NONE);
  const initialSeeds = [ALL_SEEDS, 1000].find((seeds) => seeds * events <= EVENTS.unasked) ?? 100;
  const [wanted, setWanted] = useState(endings.runs.length < initialSeeds ? initialSeeds : null);
  const [trouble, setTrouble] = useState<string | null>(null);
  const work = useEffectEvent((seeds: number, onDone: () => void) => {
    const collector = createCollector(endings, (now) => {
      cacheEndings(name, now);
      setEndings(now);
    });
    const batchSize = Math.ceil(Math.min(250, EVENTS.hand / events));
    const pool = runSeeds(
      'samples',
      [{ spec, claim, first: endings.runs.length + 1, seeds, batchSize }],
      {
        onResult: (_, answer) => collector.add(answer.endings),
        onDone: (error) => {
          collector.show();
          setTrouble(error);
          setWanted(null);
          onDone();
        },
      },
    );
    return () => {
      pool.stop();
      collector.show();
    };
  });
  useEffect(
    () => (wanted === null ? undefined : enqueueTask((onDone) => work(wanted, onDone))),
    [wanted],
  );
  return {
    endings,
    trouble,
    of: wanted ?? endings.runs.length,
    isRunning: wanted !== null,
    stop: () => setWanted(null),
    runAll: () => setWanted(ALL_SEEDS),
  };
}

function cacheEndings(name: string, endings: SeedSamples): void {
  cache = { name, endings };
}

/**
 * Collects batches and shows them in seed order. Short runs finish first, so showing batches as
 * they arrive would bias the counts.
 */
function createCollector(known: SeedSamples, onShow: (endings: SeedSamples) => void) {
  const runs = [...known.runs];
  const early = new Map<number, readonly SeedSample[]>();
  let { by } = known;
  let lastShownAt = -Infinity;
  const show = (): void => {
    lastShownAt = performance.now();
    onShow({ by, runs: [...runs] });
  };
  const add = (more: SeedSamples): void => {
    by = more.by;
    early.set(more.runs[0]?.seed ?? 0, more.runs);
    for (let next = early.get(runs.length + 1); next; next = early.get(runs.length + 1)) {
      runs.push(...next);
    }
    if (performance.now() - lastShownAt >= REPAINT_INTERVAL) show();
  };
  return { add, show };
}
