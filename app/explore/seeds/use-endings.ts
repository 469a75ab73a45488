/** Hook that collects one claim's outcome for each seed from the worker pool. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { Endings, SeedEnding } from '../../../sim-core/explore/seeds.ts';
import type { RunSpec } from '../../../sim-core/run/spec.ts';
import { runSeeds } from '../../session/crew.ts';
import { inTurn } from '../in-turn.ts';

export const ALL_SEEDS = 10_000;

export interface Seeded {
  /** Outcomes for consecutive seeds, starting at 1. */
  readonly endings: Endings;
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
const SHOWN_EVERY = 300;
const NONE: Endings = { by: null, runs: [] };

/** The last results, cached for when the user navigates back from a run. */
let kept = { name: '', endings: NONE };

/** @param the approximate number of events in one run */
export function useEndings(spec: RunSpec, claim: string, events: number): Seeded {
  const name = JSON.stringify([{ ...spec, seed: 0 }, claim]);
  const [endings, setEndings] = useState(kept.name === name ? kept.endings : NONE);
  const unasked = [ALL_SEEDS, 1000].find((seeds) => seeds * events <= EVENTS.unasked) ?? 100;
  const [wanted, setWanted] = useState(endings.runs.length < unasked ? unasked : null);
  const [trouble, setTrouble] = useState<string | null>(null);
  const work = useEffectEvent((seeds: number, over: () => void) => {
    const coming = gather(endings, (now) => {
      keep(name, now);
      setEndings(now);
    });
    const hand = Math.ceil(Math.min(250, EVENTS.hand / events));
    const crew = runSeeds(
      'endings',
      [{ spec, claim, first: endings.runs.length + 1, seeds, batchSize: hand }],
      {
        onResult: (_, answer) => coming.add(answer.endings),
        onDone: (sentence) => {
          coming.show();
          setTrouble(sentence);
          setWanted(null);
          over();
        },
      },
    );
    return () => {
      crew.stop();
      coming.show();
    };
  });
  useEffect(() => (wanted === null ? undefined : inTurn((over) => work(wanted, over))), [wanted]);
  return {
    endings,
    trouble,
    of: wanted ?? endings.runs.length,
    isRunning: wanted !== null,
    stop: () => setWanted(null),
    runAll: () => setWanted(ALL_SEEDS),
  };
}

function keep(name: string, endings: Endings): void {
  kept = { name, endings };
}

/**
 * Releases batches in seed order. Short runs finish first, so showing them early would bias the
 * counts.
 */
function gather(known: Endings, onShow: (endings: Endings) => void) {
  const runs = [...known.runs];
  const early = new Map<number, readonly SeedEnding[]>();
  let { by } = known;
  let shown = -Infinity;
  const show = (): void => {
    shown = performance.now();
    onShow({ by, runs: [...runs] });
  };
  const add = (more: Endings): void => {
    by = more.by;
    early.set(more.runs[0]?.seed ?? 0, more.runs);
    for (let next = early.get(runs.length + 1); next; next = early.get(runs.length + 1)) {
      runs.push(...next);
    }
    if (performance.now() - shown >= SHOWN_EVERY) show();
  };
  return { add, show };
}
