/** A user's claim as the model checker evaluates it (`checkers/claims/predicate.ts`). */
import type { Json } from '../../../base/json.ts';
import type { Predicate, PredicateResult, StateTest } from '../../../checkers/claims/predicate.ts';
import type { SystemView } from '../../../trace/event.ts';
import type { Evaluation, HistoryData } from '../../program/program.ts';
import { askClaim, HISTORY, isRelevantChange, isReported, type UserClaim } from './ask-claim.ts';

const READS_TIME = 'The claim reads a time, which model checking ignores.';

/** The cache is emptied at this size. */
const MAX_CACHED = 200_000;

/** @param onReadsMessages called if the claim reads the messages in flight */
export function createPredicate(claim: UserClaim, onReadsMessages: () => void): Predicate {
  if (claim.kind !== 'everyStep') {
    const when = claim.kind === 'atEnd' ? 'at end' : 'always';
    return {
      when,
      createTest: () => createStateTest(claim, onReadsMessages),
      listReads(system, memory) {
        const subject = { system, history: memory as HistoryData | null };
        const { evaluation } = askClaim(claim, subject, true);
        return ((evaluation.type === 'value' && evaluation.reads) || []).map(([, field]) => field);
      },
    };
  }
  return {
    when: 'every step',
    test(before, after) {
      if (!isRelevantChange(claim, before, after)) return true;
      const subject = { system: null, history: null, change: [before, after] } as const;
      return toResult(claim, askClaim(claim, subject).evaluation);
    },
  };
}

/**
 * Cached results as a decision tree. A condition is deterministic, so what it has read so far
 * decides what it reads next. Most states differ only in nodes that it never reads.
 */
interface Branch {
  /** A node's index, or `HISTORY`. */
  readonly read: number;
  readonly next: Map<unknown, Branch | PredicateResult>;
}

export function createStateTest(
  claim: UserClaim,
  onReadsMessages: () => void,
  judge = toResult,
): StateTest {
  const root = new Map<unknown, Branch | PredicateResult>();
  let size = 0;
  let hasStarted = false;
  return (system, memory) => {
    // Starts come before all other moves, and a search visits states in order of depth.
    hasStarted ||= claim.allNodes.every(
      (_, index) => system.getNode(index).status !== 'not started',
    );
    if (!hasStarted) return true;
    let known = root.get(null);
    while (isBranch(known)) known = known.next.get(getKey(system, memory, known.read));
    if (known !== undefined) return known;
    // The memory is the `state()` of this claim's search monitor.
    const answer = askClaim(claim, { system, history: memory as HistoryData | null });
    const result = judge(claim, answer.evaluation);
    if (answer.readsMessages) onReadsMessages();
    if (answer.readsMessages) return result;
    if (++size % MAX_CACHED === 0) root.clear();
    let level: Branch['next'] = root;
    let key: unknown = null;
    for (const read of answer.reads) {
      const existing = level.get(key);
      const branch = isBranch(existing) ? existing : { read, next: new Map() };
      level.set(key, branch);
      level = branch.next;
      key = getKey(system, memory, read);
    }
    level.set(key, result);
    return result;
  };
}

function isBranch(entry: Branch | PredicateResult | undefined): entry is Branch {
  return typeof entry === 'object' && 'read' in entry;
}

function getKey(system: SystemView, memory: Json, read: number): unknown {
  return read === HISTORY ? memory : system.getNode(read);
}

function toResult(claim: UserClaim, evaluation: Evaluation): PredicateResult {
  if (evaluation.type === 'needs time') return READS_TIME;
  return evaluation.type === 'error' ? { error: evaluation.error } : !isReported(claim, evaluation);
}
