/** “Other order” searches the next seeds for one in which the same actions end differently. */
import { count } from '../../../sim-core/base/text/format.ts';
import { ok, type Result } from '../../../sim-core/base/result.ts';
import { addNotices, current } from '../../session/current.ts';
import { replayLive } from '../../session/live/controls.ts';
import { getLiveSnapshot, live } from '../../session/live/live.ts';
import { CLOSED, enqueue, fetchView, toRequest } from '../../session/live/requests.ts';
import { seedAfter } from '../../session/seeds.ts';
import type { Caption, Race } from '../../../sim-core/run/live/captions/caption.ts';

const MAX_SEEDS = 30;
/** Each seed repeats the whole run, so a long run gets fewer seeds. */
const MAX_EVENTS = 100_000;

interface Search {
  readonly seed: number;
  /** Says that no seed was found, or is null. */
  readonly notice: string | null;
}

/**
 * Reverses a race. Without one, it reverses the latest race or else changes any result, and falls
 * back on the next seed.
 */
export async function showOtherOrder(race?: Race): Promise<void> {
  const found = await enqueue(() => {
    live.setState({ isComputing: true });
    return searchSeeds(race).finally(() => live.setState({ isComputing: false }));
  });
  if (!found.ok) return current.setState(addNotices(found === CLOSED ? [] : [found.error]));
  const { seed, notice } = found.value;
  if (notice === null || !race) await replayLive(() => ({ seed }));
  if (notice !== null) current.setState(addNotices([notice]));
}

async function searchSeeds(chosen: Race | undefined): Promise<Result<Search>> {
  const now = getLiveSnapshot();
  const { view } = live.getState();
  if (!now || !view) return CLOSED;
  const before = view.narration.history;
  const race = chosen ?? before.findLast((caption) => caption.race)?.race;
  const hasResults = listResults(before) !== '';
  const seeds = hasResults ? Math.min(MAX_SEEDS, Math.ceil(MAX_EVENTS / view.events)) : 0;
  let { seed } = now.spec;
  for (let tried = 0; tried < seeds; tried++) {
    seed = seedAfter(seed);
    const other = await fetchView(toRequest({ ...now, spec: { ...now.spec, seed } }));
    if (!other.ok) return other;
    const after = other.value.narration.history;
    if (race ? isReversed(race, after) : listResults(after) !== listResults(before))
      return ok({ seed, notice: null });
  }
  const same = race ? 'These calls do not arrive in the other order' : 'No result differs';
  const notice = hasResults ? `${same} in the next ${count(seeds, 'seed')}.` : null;
  return ok({ seed: seedAfter(now.spec.seed), notice });
}

function isReversed({ first, second }: Race, captions: readonly Caption[]): boolean {
  return captions.some(({ race }) => race?.first === second && race.second === first);
}

function listResults(captions: readonly Caption[]): string {
  return captions
    .filter(({ kind }) => kind === 'result' || kind === 'finding')
    .map(({ text }) => text)
    .sort()
    .join('\n');
}
