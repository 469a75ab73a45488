/**
 * Cross-check of a search by random walks through the same states. The search shows a claim only
 * the events listed in `eventKinds`, and merges runs for which the claim's `state()` is equal. A
 * walk shows the claim every event, so it can expose a mistake in either declaration. Walks use a
 * keyed RNG, so they are the same on every machine. Walks go deep, and `second-search.ts` goes
 * wide. Both can miss a mistake that is deep and rare.
 */
import { uniformBelow } from '../../base/random/integers.ts';
import { canonical } from '../../base/json.ts';
import { keyedRng } from '../../base/random/rng.ts';
import { nearest } from '../../base/text/nearest.ts';
import { quoted } from '../../base/text/quoted.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import {
  isObserved,
  isViolationFinal,
  replayClaim,
  type ReplayResult,
} from '../../checkers/claims/memory.ts';
import type { ScheduledChoice } from '../../kernel/schedule/scheduler.ts';
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { getLimits } from '../states/limits.ts';
import { replayPath } from '../states/replay-path.ts';
import type { Move } from '../states/moves.ts';
import type { Finding, SearchResult } from '../../reports/search.ts';
import { newRow, type Row } from '../states/rows.ts';
import { searchWithoutMemories } from './second-search.ts';
import { createMoveList, StateSpace, getPosition } from '../states/space.ts';

const WALKS = 100;
const MAX_WALK_LENGTH = 300;

interface Walk {
  readonly steps: readonly ScheduledChoice[];
  readonly events: readonly TraceEvent[];
  /** Names of the claims that the walk violates irreversibly. */
  readonly violated: readonly string[];
}

/** Returns the result with its `holds` findings corrected. */
export function auditSearch<Result extends SearchResult>(
  config: MinimalModel,
  result: Result,
): Result {
  const claims = config.claims.filter(({ name }) =>
    result.findings.some(({ claim, outcome }) => claim === name && outcome === 'holds'),
  );
  if (claims.length === 0) return result;
  const walks = takeWalks(config, result, claims);
  const missedViolations = searchWithoutMemories(config, result, claims);
  const findings = result.findings.map((finding) => {
    const claim = claims.find(({ name }) => name === finding.claim);
    return claim
      ? correctFinding(finding, claim, walks, missedViolations.get(claim.name))
      : finding;
  });
  return { ...result, findings };
}

/** @param found a violation that the second search found */
function correctFinding(
  finding: Finding,
  claim: Claim,
  walks: readonly Walk[],
  found: readonly ScheduledChoice[] | undefined,
): Finding {
  if (finding.outcome !== 'holds') return finding;
  const hint = findEventKindsMistake(claim, walks, finding.vacuity !== undefined);
  if (hint !== null) return { ...finding, vacuity: finding.vacuity ?? 'hidden events', hint };
  if (finding.vacuity) return finding;
  const violating = walks.filter(({ violated }) => violated.includes(claim.name));
  const [shortest] = violating.toSorted((a, b) => a.steps.length - b.steps.length);
  const steps = found ?? shortest?.steps;
  return steps ? { claim: claim.name, outcome: 'violated', steps, missedBySearch: true } : finding;
}

/**
 * Returns a hint about a mistake in `eventKinds`, or null. A listed name counts as misspelt if it
 * never occurs, while a similar name occurs and changes the claim's state. For a vacuous claim, an
 * omitted name that would exercise the claim is also reported.
 */
function findEventKindsMistake(
  claim: Claim,
  walks: readonly Walk[],
  isVacuous: boolean,
): string | null {
  const { memory } = claim;
  // A search-only monitor may rely on seeing only the events in `eventKinds`.
  if (typeof memory !== 'object' || memory.monitor || claim.predicate) return null;
  const events = walks.flatMap((walk) => walk.events);
  const occurring = new Set(events.map(nameEvent));
  const omitted = [...new Set(events.filter((one) => !isObserved(memory, one)).map(nameEvent))];
  const replay = (walk: Walk, added: string | null): ReplayResult => {
    const shown = walk.events.filter((one) => isObserved(memory, one) || nameEvent(one) === added);
    return replayClaim(claim, memory, shown, true);
  };
  const describe = ({ state = null, premises }: ReplayResult): string =>
    canonical([state, premises]);
  for (const name of memory.eventKinds.filter((one) => !occurring.has(one))) {
    const intended = nearest(name, omitted);
    if (intended === null) continue;
    if (walks.some((walk) => describe(replay(walk, intended)) !== describe(replay(walk, null)))) {
      return `Its eventKinds names ${quoted(name)}. Did you mean ${quoted(intended)}?`;
    }
  }
  const exercisingWalk =
    isVacuous && walks.find((one) => replayClaim(claim, memory, one.events, true).premises > 0);
  const needed =
    exercisingWalk && omitted.find((name) => replay(exercisingWalk, name).premises > 0);
  return needed ? `Add ${quoted(needed)} to its eventKinds.` : null;
}

/** Returns the name by which `eventKinds` selects an event. */
function nameEvent({ kind, type }: TraceEvent): string {
  return kind === 'fact' ? type : kind;
}

function takeWalks(config: MinimalModel, result: SearchResult, claims: readonly Claim[]): Walk[] {
  const { budgets, seed, reach, depth } = result;
  const limits = getLimits(config.keepsEager ? config : { ...config, eager: [] });
  const space = new StateSpace(config, { budgets, limits, claims: [], seed });
  const stepper = memoizeStepper(standardStepper());
  // Each round of a user's poller has new call ids, so its steps are never memoized.
  const length = reach !== 'all' ? depth : config.derived ? 2 * depth : Infinity;
  return Array.from({ length: WALKS }, (_, key) => {
    const { path, isOver } = drawPath(space, key, Math.min(length, MAX_WALK_LENGTH));
    const events: TraceEvent[] = [];
    const onEvent = (event: TraceEvent): void => void events.push(event);
    const run = replayPath(config, path, { seed, claims, stepper, onEvent });
    const verdicts = run.verdicts(!isOver);
    const violated = claims.filter((claim, index) => {
      return verdicts[index]?.outcome === 'violated' && (isOver || isViolationFinal(claim));
    });
    return { steps: run.steps, events, violated: violated.map(({ name }) => name) };
  });
}

/**
 * Draws a random path. `isOver` is true if the search would treat its last state as the end of the
 * run.
 */
function drawPath(
  space: StateSpace,
  key: number,
  maxLength: number,
): { path: Move[]; isOver: boolean } {
  const random = keyedRng(key);
  const enabled = createMoveList();
  const path: Move[] = [];
  let row = newRow();
  let next = newRow();
  space.first(row);
  for (let draw = 0; draw < maxLength; draw++) {
    space.listAllMoves(row, enabled);
    if (enabled.count === 0) break;
    const chosen = uniformBelow(enabled.count, random.u32('pick', 'move', draw));
    const move = enabled.moves[chosen];
    if (!move) break;
    space.take(row, move, getPosition(enabled, chosen), next);
    if (next.length < 0) break;
    // A move that the model's state constraint rejects is not a step of a run.
    if (areEqual(row, next)) continue;
    path.push(move);
    [row, next] = [next, row];
  }
  return { path, isOver: space.isAtRest(row, enabled) };
}

function areEqual(a: Row, b: Row): boolean {
  return (
    a.length === b.length && a.values.subarray(0, a.length).every((one, i) => one === b.values[i])
  );
}
