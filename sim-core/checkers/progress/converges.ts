/**
 * Convergence in liveness mode. A core of nodes is healed while all other faults become permanent,
 * and the core must then make progress. Its clients' operations must complete by the end of the
 * run, and the protocol's `settled` condition must hold. On a violation, the verdict lists what
 * each node was waiting for.
 *
 *     faults, faults, faults │ the core is healed
 *     ───────────────────────┼──────────────────────────────────────────────┤ end
 *         A  |-----get-------│--ok                |---put---ok       |-put--│
 *                            │ must complete          must complete    too recent to check
 */
import { compareNames, type NodeId } from '../../base/names.ts';
import { formatRoundedTime, type Instant, type Micros } from '../../base/time.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  holds,
  unknown,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type Monitor,
  type RunEnd,
} from '../claim.ts';
import { count } from '../../base/format.ts';
import { toWitness } from '../stated.ts';
import { NodeWaits, type OpenWait } from './node-waits.ts';

export interface ConvergenceOptions {
  /**
   * Time allowed for a response. An operation or healing within this time of the end is not
   * checked.
   */
  readonly within?: Micros;
  readonly settled?: SettledCondition;
}

/** A protocol's condition for having converged, based on the facts that its nodes report. */
export interface SettledCondition {
  /** The verdict if the condition is false: "No leader was known". */
  readonly otherwise: string;
  /** Creates a monitor for one run. It sees all events and is queried at the end. */
  watch(): { see(event: TraceEvent): void; holds(core: readonly NodeId[]): boolean };
}

export function converges(words: ClaimInfo, convergence: ConvergenceOptions = {}): Claim {
  const allowsRecovery = convergence.within !== undefined;
  return { ...words, allowsRecovery, monitor: () => new ConvergenceMonitor(convergence) };
}

interface Healing {
  readonly event: number;
  readonly at: Instant;
  readonly core: readonly NodeId[];
}

class ConvergenceMonitor implements Monitor {
  private readonly waits = new NodeWaits();
  private readonly settled: ReturnType<SettledCondition['watch']> | null;
  private healing: Healing | null = null;
  private completed = 0;
  private now: Instant | 0 = 0;
  private violation: Judgement | null = null;

  constructor(private readonly convergence: ConvergenceOptions) {
    this.settled = convergence.settled?.watch() ?? null;
  }

  see(event: TraceEvent): void {
    this.now = event.at;
    this.settled?.see(event);
    if (event.kind === 'end') this.end(event);
    this.waits.see(event);
    if (event.kind !== 'liveness') return;
    const { core } = event.data as { readonly core: readonly NodeId[] };
    this.healing ??= { event: event.index, at: event.at, core };
  }

  verdict(run: RunEnd): Judgement {
    const { healing, completed, settled, violation } = this;
    if (healing === null)
      return holds('No core of nodes was healed, so there is nothing to check.', 0);
    const premises = completed + (settled ? 1 : 0);
    // A client that gave up never gets a response, however the run ends.
    if (violation) return { ...violation, premises: premises + 1 };
    const due = this.checkOpen(healing) ?? this.checkSettled(healing);
    if (due) {
      const { sentence, witness } = due;
      return run.cut ? unknown(sentence, witness) : { ...due, premises: premises + 1 };
    }
    const summary = `The core completed ${count(completed, 'operation')} after it was healed`;
    const rest = settled ? ', and it converged' : '';
    return holds(`${summary}${rest}.`, premises, [healing.event]);
  }

  /**
   * Counts a completed operation, or records a violation if the client gave up. Giving up is
   * allowed for an operation from before the healing, because a fault may have dropped its last
   * message and the client need not resend it.
   */
  private end(event: TraceEvent): void {
    const { healing } = this;
    const operation = this.waits.findOperation(event);
    if (!healing || !operation || !healing.core.includes(event.node)) return;
    if (event.why !== 'info') this.completed++;
    else if (event.cause !== operation.event && healing.event < operation.event) {
      const gaveUp = `and the client gave up at ${formatRoundedTime(event.at)}`;
      const witness = [healing.event, operation.event, event.index];
      this.violation ??= violated(this.sentence(describeIncomplete(operation), gaveUp), witness);
    }
  }

  private checkOpen(healing: Healing): Judgement | null {
    const { within = 0 } = this.convergence;
    if (this.now - healing.at < within) return null;
    const open = healing.core.flatMap((node) => this.waits.openOperations(node));
    const old = open.find(({ at }) => this.now - at >= within);
    if (!old) return null;
    const witness = toWitness([healing.event, old.event]);
    return violated(this.sentence(describeIncomplete(old), ''), witness);
  }

  private checkSettled({ core, event }: Healing): Judgement | null {
    const { settled } = this.convergence;
    if (!settled || this.settled?.holds(core)) return null;
    return violated(this.sentence(settled.otherwise, ''), [event]);
  }

  private sentence(problem: string, more: string): string {
    const nodes = new Set([...this.waits.nodes, ...(this.healing?.core ?? [])]);
    const nodeWaits = [...nodes].sort(compareNames).map((node) => this.waits.text(node));
    const summary = [problem, more].filter((words) => words !== '').join(', ');
    return `${summary}: ${nodeWaits.join('; ')}.`;
  }
}

/** Describes an incomplete operation: "B's put of car, begun at 12 ms, got no response". */
function describeIncomplete({ node, at, words }: OpenWait): string {
  return `${node}'s ${words}, begun at ${formatRoundedTime(at)}, got no response`;
}
