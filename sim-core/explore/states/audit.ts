/**
 * Cross-check of a search by random walks through the same states. The search shows a claim only
 * the events that its `eventKinds` names, and merges runs by its `state()`. A walk shows the claim
 * every event, so it can expose a mistake in either declaration. Walks use a keyed RNG, so every
 * machine takes the same ones. Walks go deep, and `second-search.ts` goes wide. A deep, rare
 * mistake can pass both.
 */
import { below } from '../../base/integers.ts';
import { canonical } from '../../base/json.ts';
import { keyedLuck } from '../../base/luck.ts';
import { nearest } from '../../base/nearest.ts';
import { quoted } from '../../base/quoted.ts';
import type { Claim } from '../../checkers/claim.ts';
import { getEventKinds } from '../../checkers/deprecated-fields.ts';
import { isLookedAt, isSettledOnTheWay, recall, type Recalled } from '../../checkers/memory.ts';
import type { ScheduledChoice } from '../../kernel/order.ts';
import { remembered } from '../../kernel/remembered.ts';
import { standardStepper } from '../../kernel/stepper.ts';
import type { Smallest } from '../../run/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { limitsOf } from '../limits.ts';
import { runAlong } from './along.ts';
import type { Move } from './moves.ts';
import type { Finding, SearchAnswer } from './report.ts';
import { newRow, type Row } from './rows.ts';
import { searchWithoutMemories } from './second-search.ts';
import { newPossible, Space } from './space.ts';

const WALKS = 100;
const LONGEST_WALK = 300;

interface Walk {
  readonly steps: readonly ScheduledChoice[];
  readonly events: readonly TraceEvent[];
  /** Names of the claims that the walk violates irreversibly. */
  readonly violated: readonly string[];
}

/** Returns the result with its `holds` findings corrected. */
export function auditSearch<Result extends SearchAnswer>(config: Smallest, result: Result): Result {
  const claims = config.claims.filter(({ name }) =>
    result.findings.some(({ claim, outcome }) => claim === name && outcome === 'holds'),
  );
  if (claims.length === 0) return result;
  const walks = takeWalks(config, result, claims);
  const hidden = searchWithoutMemories(config, result, claims);
  const findings = result.findings.map((finding) => {
    const claim = claims.find(({ name }) => name === finding.claim);
    return claim ? correctFinding(finding, claim, walks, hidden.get(claim.name)) : finding;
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
  const hint = findLooksAtMistake(claim, walks, finding.vacuity !== undefined);
  if (hint !== null) return { ...finding, vacuity: finding.vacuity ?? 'hidden events', hint };
  if (finding.vacuity) return finding;
  const violating = walks.filter(({ violated }) => violated.includes(claim.name));
  const [shortest] = violating.toSorted((a, b) => a.steps.length - b.steps.length);
  const steps = found ?? shortest?.steps;
  return steps ? { claim: claim.name, outcome: 'violated', steps, missedBySearch: true } : finding;
}

/**
 * Finds a name in `eventKinds` that never occurs, while a similar one occurs and changes the
 * claim's state. For a vacuous claim it also finds any omitted name that would exercise it.
 */
function findLooksAtMistake(
  claim: Claim,
  walks: readonly Walk[],
  isVacuous: boolean,
): string | null {
  const { memory } = claim;
  // A monitor that was written for the search may rely on being shown nothing else.
  if (typeof memory !== 'object' || memory.monitor) return null;
  const events = walks.flatMap((walk) => walk.events);
  const occurring = new Set(events.map(nameEvent));
  const omitted = [...new Set(events.filter((one) => !isLookedAt(memory, one)).map(nameEvent))];
  const replay = (walk: Walk, added: string | null): Recalled => {
    const shown = walk.events.filter((one) => isLookedAt(memory, one) || nameEvent(one) === added);
    return recall(claim, memory, shown, true);
  };
  const describe = ({ state = null, premises }: Recalled): string => canonical([state, premises]);
  for (const name of getEventKinds(memory).filter((one) => !occurring.has(one))) {
    const meant = nearest(name, omitted);
    if (meant === null) continue;
    if (walks.some((walk) => describe(replay(walk, meant)) !== describe(replay(walk, null)))) {
      return `Its eventKinds names ${quoted(name)}. Did you mean ${quoted(meant)}?`;
    }
  }
  const meeting =
    isVacuous && walks.find((one) => recall(claim, memory, one.events, true).premises > 0);
  const needed = meeting && omitted.find((name) => replay(meeting, name).premises > 0);
  return needed ? `Add ${quoted(needed)} to its eventKinds.` : null;
}

/** Returns the name by which `eventKinds` selects an event. */
function nameEvent({ kind, type }: TraceEvent): string {
  return kind === 'fact' ? type : kind;
}

function takeWalks(config: Smallest, result: SearchAnswer, claims: readonly Claim[]): Walk[] {
  const { budgets, seed, reach, depth } = result;
  const limits = limitsOf(config.keepsEager ? config : { ...config, eager: [] });
  const space = new Space(config, { budgets, limits, claims: [], seed });
  const stepper = remembered(standardStepper());
  return Array.from({ length: WALKS }, (_, key) => {
    const { path, isOver } = drawPath(
      space,
      key,
      reach === 'all' ? LONGEST_WALK : Math.min(depth, LONGEST_WALK),
    );
    const events: TraceEvent[] = [];
    const onEvent = (event: TraceEvent): void => void events.push(event);
    const run = runAlong(config, path, { seed, claims, stepper, onEvent });
    const verdicts = run.verdicts(!isOver);
    const violated = claims.filter((claim, index) => {
      return verdicts[index]?.outcome === 'violated' && (isOver || isSettledOnTheWay(claim));
    });
    return { steps: run.steps, events, violated: violated.map(({ name }) => name) };
  });
}

/**
 * Draws a random path. `isOver` is true if the search would treat its last state as the end of the
 * run.
 */
function drawPath(space: Space, key: number, longest: number): { path: Move[]; isOver: boolean } {
  const random = keyedLuck(key);
  const possible = newPossible();
  const path: Move[] = [];
  let [row, next] = [newRow(), newRow()];
  space.first(row);
  for (let draw = 0; draw < longest; draw++) {
    space.listMoves(row, possible);
    if (possible.count === 0) break;
    const chosen = below(possible.count, random.u32('pick', 'move', draw));
    const move = possible.moves[chosen];
    if (!move) break;
    space.take(row, move, possible.positions[chosen] ?? 0, next);
    if (next.length < 0) break;
    // A move that the model's state constraint rejects is not a step of a run.
    if (areEqual(row, next)) continue;
    path.push(move);
    [row, next] = [next, row];
  }
  return { path, isOver: space.isAtRest(row, possible) };
}

function areEqual(a: Row, b: Row): boolean {
  return (
    a.length === b.length && a.values.subarray(0, a.length).every((one, i) => one === b.values[i])
  );
}
