/**
 * Race and probability analysis of a run. Runs in chunks, each of which reports the results so far.
 */
import { canonical, type Loose } from '../../sim-core/base/json.ts';
import { chanceAlong } from '../../sim-core/explore/chance.ts';
import { turnRaces } from '../../sim-core/explore/races.ts';
import { endingsOf } from '../../sim-core/explore/seeds.ts';
import type { Stepwise } from '../../sim-core/explore/stepwise.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import type { Ask, Tell } from './messages.ts';

export function* exploreInPieces(
  scenarios: readonly Scenario[],
  asked: Extract<Ask, { ask: 'races' | 'chances' }>,
): Generator<Tell> {
  const { id, most } = asked;
  const prepared = prepareRun(scenarios, asked.spec);
  if (!prepared.ok) return yield { tell: 'wrong', id, error: prepared.error };
  const { scenario, spec } = prepared.value;
  if (asked.ask === 'races') {
    const races = turnRaces(scenario, spec, most);
    for (const report of reportsOf(races)) yield { tell: 'races', id, report };
    return;
  }
  const chances = chanceAlong(scenario, spec, asked.claim, most);
  if (!chances.ok) return yield { tell: 'wrong', id, error: chances.error };
  for (const report of reportsOf(chances.value)) yield { tell: 'chances', id, report };
}

/** A pool worker gets many seed batches for one spec, so it builds the state machines only once. */
export function tellEndings(
  scenarios: readonly Scenario[],
  { id, spec, claim, seeds }: Extract<Ask, { ask: 'endings' }>,
): Tell {
  const about = canonical({ spec, claim } as unknown as Loose);
  if (last?.about !== about) {
    const prepared = prepareRun(scenarios, spec);
    const endings = prepared.ok ? endingsOf(prepared.value.scenario, spec, claim) : prepared;
    last = { about, endings };
  }
  return last.endings.ok
    ? { tell: 'endings', id, endings: last.endings.value(seeds) }
    : { tell: 'wrong', id, error: last.endings.error };
}

let last: { readonly about: string; readonly endings: ReturnType<typeof endingsOf> } | null = null;

/** Chunk duration in milliseconds. Other requests are served between chunks. */
const PIECE = 200;

function* reportsOf<Report>(work: Stepwise<Report>): Generator<Report> {
  for (let isMore = true; isMore;) {
    const until = performance.now() + PIECE;
    do isMore = work.advance();
    while (isMore && performance.now() < until);
    yield work.report();
  }
}
