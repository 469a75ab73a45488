/**
 * Shortening of a swarm's counterexample by delta debugging (Zeller and Hildebrandt, 2002). The
 * candidates are paths in the search's own state space. Their steps are therefore mostly memoized,
 * they respect the search's budgets, and a violation in a terminal state stays in a terminal state.
 */
import { proposeRemovals } from '../../base/delta-debugging.ts';
import type { MoveTraits } from './move-traits.ts';
import type { PathMove, SearchPath } from './path.ts';

/** The limit on the steps of all candidates. */
const MAX_STEPS = 100_000;

export interface ShorteningTask {
  readonly path: SearchPath;
  readonly claim: string;
  /** True if a real run of these moves violates the claim. */
  isConfirmed(moves: readonly PathMove[]): boolean;
  isOutOfMemory(): boolean;
  /** If present, this decides whether the path's last state is a violation. */
  isViolated?(): boolean;
}

/** A step of a candidate. If the move is not possible, one with the same outline replaces it. */
interface Wanted {
  readonly move: PathMove['move'];
  readonly traits: Pick<MoveTraits, 'identity' | 'outline'>;
}

export function shorten(task: ShorteningTask, moves: readonly PathMove[]): readonly PathMove[] {
  let best = moves;
  let steps = 0;
  // An error in the claim's code and a real violation never replace each other.
  const isError = !task.isViolated && follow(task, moves, moves.length, true);
  const attempt = (candidate: readonly Wanted[], maxLength = best.length - 1): boolean => {
    if (steps > MAX_STEPS) return false;
    const isViolated = follow(task, candidate, maxLength, isError);
    steps += 1 + task.path.moves.length;
    if (!isViolated || !task.isConfirmed(task.path.moves)) return false;
    best = [...task.path.moves];
    return true;
  };
  for (let before = Infinity; best.length < before;) {
    before = best.length;
    for (const node of new Set(best.map(({ move }) => move.node))) {
      attempt(best.filter(({ move }) => move.node !== node));
    }
    for (let index = 0; index < best.length; index++) {
      const delivery = toDelivery(best[index]);
      if (delivery)
        attempt([...best.slice(0, index), delivery, ...best.slice(index + 1)], best.length);
    }
    const order = { largest: best.length >> 1, isForwards: true };
    for (const range of proposeRemovals(() => best.length, order))
      attempt(best.toSpliced(...range));
  }
  return best;
}

/** Returns the plain delivery of a duplicated message, or null for any other move. */
function toDelivery(step: PathMove | undefined): Wanted | null {
  if (!step?.traits.charges.some(({ budget }) => budget === 'duplicates')) return null;
  const { identity, outline } = step.traits;
  const deliver = (text: string): string => text.replace('duplicate', 'deliver');
  return { move: step.move, traits: { identity: deliver(identity), outline: deliver(outline) } };
}

/**
 * Takes the wanted moves that are still possible. It then continues without faults, because
 * the violation may need a terminal state. Returns true if the path ends in a violation.
 */
function follow(
  task: ShorteningTask,
  wanted: readonly Wanted[],
  maxLength: number,
  isError: boolean,
): boolean {
  const { path, claim } = task;
  let hasNews = false;
  let isViolated = false;
  const findings = path.createFindings(() => (hasNews = true));
  const take = (move: PathMove | undefined): boolean => {
    if (!move || isViolated || path.moves.length >= maxLength) return false;
    if (task.isOutOfMemory() || !path.push(move)) return false;
    path.check(findings, true);
    const { violation, error } =
      (hasNews && findings.known.find((one) => one.claim === claim)) || {};
    isViolated = Boolean(isError ? error : violation && !error);
    return true;
  };
  path.truncate(0);
  for (const { traits, move } of wanted) {
    const moves = path.listMoves(move.decisions !== undefined);
    take(
      moves.find((one) => one.traits.identity === traits.identity) ??
        moves.find((one) => one.traits.outline === traits.outline),
    );
  }
  if (task.isViolated) return task.isViolated();
  while (take(path.listMoves(false).find(({ traits }) => traits.kind !== 'fault')));
  return isViolated;
}
