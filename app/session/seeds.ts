/** Seed navigation: the next seed, or the next seed in which the race occurs. */
import { MAX_SEED } from '../../sim-core/base/random/rng.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';
import { hasRaceOccurred } from '../model/run/race.ts';
import { requestRun } from './client.ts';
import { reportRunFailure, current } from './current.ts';
import { type OpenRun, hasSpec } from '../model/run/open-run.ts';
import { vary } from './change-run.ts';
import { withRun } from './navigate.ts';

/** Wraps to 0 after the highest seed. */
export function seedAfter(seed: number): number {
  return seed === MAX_SEED ? 0 : seed + 1;
}

/**
 * Opens the next seed. Checks run the seeds in the same order, so the user sees the same races that
 * a check counts.
 */
export function newSeed(): void {
  withRun(() => void vary(({ seed }) => ({ seed: seedAfter(seed) })));
}

export function parseSeed(typed: string): Result<number> {
  const text = typed.trim();
  const seed = Number(text);
  if (/^\d+$/.test(text) && seed <= MAX_SEED) return ok(seed);
  const given = text.slice(0, 40);
  return err(`The seed must be a whole number from 0 to ${MAX_SEED}, not “${given}”.`);
}

/**
 * Opens the next seed in which the race occurs. Returns a message for the user, or '' if a seed was
 * found or the user has navigated away.
 */
export async function findNextOccurrence(): Promise<string> {
  const { run } = current.getState();
  if (!run || !hasSpec(run)) return '';
  try {
    return await searchSeeds(run);
  } catch (error) {
    reportRunFailure(error);
    return '';
  }
}

const MAX_SEEDS = 200;

async function searchSeeds(run: OpenRun): Promise<string> {
  let { seed } = run.spec;
  for (let tried = 0; tried < MAX_SEEDS; tried++) {
    seed = seedAfter(seed);
    const { answer } = requestRun({ ...run.spec, seed });
    const result = await answer;
    if (!isStillOpen(run)) return '';
    if (!result.ok) return result.error;
    const { verdicts, beats } = result.value;
    if (!hasRaceOccurred({ ...run, verdicts, beats })) continue;
    const matchingSeed = seed;
    await vary(() => ({ seed: matchingSeed }));
    return '';
  }
  return `It does not occur in the next ${MAX_SEEDS} seeds.`;
}

/** Opening another run, or none, cancels the search. */
function isStillOpen(run: OpenRun): boolean {
  const { run: here, place, pending } = current.getState();
  return here === run && place === 'lab' && pending === null;
}
