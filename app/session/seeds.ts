/** Seed navigation: the next seed, or the next seed in which the race occurs. */
import { HIGHEST_SEED } from '../../sim-core/base/luck.ts';
import { ok, wrong, type Result } from '../../sim-core/base/result.ts';
import { hasStruck } from '../run/struck.ts';
import { askRun } from './client.ts';
import { failToRun, current } from './current.ts';
import { type OpenRun, hasRecipe } from '../run/open-run.ts';
import { vary } from './visit.ts';

/** Wraps to 0 after the highest seed. */
export function seedAfter(seed: number): number {
  return seed === HIGHEST_SEED ? 0 : seed + 1;
}

export function parseSeed(typed: string): Result<number> {
  const text = typed.trim();
  const seed = Number(text);
  if (/^\d+$/.test(text) && seed <= HIGHEST_SEED) return ok(seed);
  const given = text.slice(0, 40);
  return wrong(`The seed must be a whole number from 0 to ${HIGHEST_SEED}, not “${given}”.`);
}

/**
 * Opens the next seed in which the race occurs. Returns a message for the user, or '' if a seed was
 * found or the user has navigated away.
 */
export async function findStrike(): Promise<string> {
  const { run } = current.getState();
  if (!run || !hasRecipe(run)) return '';
  try {
    return await firstStrike(run);
  } catch (error) {
    failToRun(error);
    return '';
  }
}

const SEEDS_TRIED = 200;

async function firstStrike(run: OpenRun): Promise<string> {
  let { seed } = run.spec;
  for (let tried = 0; tried < SEEDS_TRIED; tried++) {
    seed = seedAfter(seed);
    const { answer } = askRun({ ...run.spec, seed });
    const found = await answer;
    if (!isStillAt(run)) return '';
    if (!found.ok) return found.error;
    const { verdicts, beats } = found.value;
    if (!hasStruck({ ...run, verdicts, beats })) continue;
    const struck = seed;
    await vary(() => ({ seed: struck }));
    return '';
  }
  return `It does not occur in the next ${SEEDS_TRIED} seeds.`;
}

/** Opening another run, or none, cancels the search. */
function isStillAt(run: OpenRun): boolean {
  const { run: here, place, pending } = current.getState();
  return here === run && place === 'lab' && pending === null;
}
