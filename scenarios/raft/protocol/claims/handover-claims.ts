/**
 * Claims and measures about a change of leader: the time without a leader, and how long clients
 * wait.
 */
import { count } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import {
  holds,
  violated,
  type Claim,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { longestWait, type Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { NEEDS_TIME } from '../../../../sim-core/checkers/claims/memory.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { LONGEST_WAIT, NO_LEADER_FOR_LONG } from './claim-words.ts';

/** The time without a leader that violates the claim: 100 ms, in microseconds. */
const MAX_GAP = 100_000;

export function noLeaderForLong(): Claim {
  return { ...NO_LEADER_FOR_LONG, memory: NEEDS_TIME, monitor: () => new NoLeaderForLong() };
}

class NoLeaderForLong implements Monitor {
  private readonly leading = new Set<string>();
  /** The event in which the last leader crashed or stepped down, while there is no other. */
  private vacant: TraceEvent | null = null;
  private successors = 0;
  private now = 0;
  private broken: Judgement | null = null;

  see(event: TraceEvent): void {
    const { kind, node, at, index } = event;
    this.now = at;
    const ceases = kind === 'crash' || readFact(event, 'resigns') !== null;
    if (ceases && this.leading.delete(node) && this.leading.size === 0) this.vacant = event;
    if (!readFact(event, 'leads')) return;
    if (this.vacant || this.leading.size > 0) this.successors++;
    this.broken ??= this.judgeGap(
      `the next leader, ${node}, was elected at ${formatRoundedTime(at)}`,
      [index],
    );
    this.leading.add(node);
    this.vacant = null;
  }

  verdict(): Judgement {
    const { successors } = this;
    const broken = this.broken ?? this.judgeGap('no leader was elected after that', []);
    if (broken) return { ...broken, premises: Math.max(1, successors) };
    if (successors === 0) return holds('The situation did not arise in this run.', 0);
    const times = successors === 1 ? '' : `, ${count(successors, 'time')}`;
    return holds(`The next leader was elected within 100 ms${times}.`, successors);
  }

  private judgeGap(ending: string, witness: readonly number[]): Judgement | null {
    if (!this.vacant || this.now - this.vacant.at < MAX_GAP) return null;
    const { node, at, index } = this.vacant;
    return violated(`${node} was leader until ${formatRoundedTime(at)}, and ${ending}.`, [
      index,
      ...witness,
    ]);
  }
}

/** @param client the client whose commands are measured */
export function longestClientWait(client: string): Measure {
  return longestWait(
    LONGEST_WAIT,
    ({ node }) => node === client,
    (event) => readFact(event, 'leads') !== null,
  );
}
