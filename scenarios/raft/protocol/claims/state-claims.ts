/** Claim about replicated state: servers with the same log are in the same state. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  violated,
  type Claim,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  countValues,
  stateUntilDecided,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { SAME_LOG_OTHER_STATE } from './claim-words.ts';
import { serializeLog, LOG_FACTS, Logs, type Branch } from './logs.ts';
import { getField, isFact, getNumber } from './facts.ts';

export function sameLogOtherState(): Claim {
  return {
    ...SAME_LOG_OTHER_STATE,
    memory: { eventKinds: [...LOG_FACTS, 'became'] },
    monitor: () => new SameLogOtherState(),
  };
}

/** The state that a server reported after applying an entry. */
interface ReportedState {
  readonly node: NodeId;
  readonly state: string;
  readonly event: number;
}

class SameLogOtherState implements Monitor {
  private readonly logs = new Logs();
  /** The first state reported after each log prefix. */
  private readonly first = new Map<Branch, ReportedState>();
  private compared = 0;
  private broken: Judgement | null = null;

  see(event: TraceEvent): void {
    if (event.kind !== 'fact') return;
    this.logs.see(event);
    if (!isFact(event, 'became')) return;
    const { node, index } = event;
    const position = getNumber(event, 'index');
    const log = this.logs.upTo(node, position);
    if (log === null) return;
    const reported = { node, state: JSON.stringify(getField(event, 'state')), event: index };
    const first = this.first.get(log);
    if (!first) {
      this.first.set(log, reported);
      return;
    }
    this.compared++;
    if (first.state !== reported.state) this.broken ??= reportDivergence(position, first, reported);
  }

  state(): Json {
    const reported = [...this.first].map(([log, { state }]) => [serializeLog(log), state]);
    return stateUntilDecided(this.broken, [this.logs, countValues(reported)]);
  }

  verdict(): Judgement {
    if (this.broken) return { ...this.broken, premises: this.compared };
    const times = count(this.compared, 'time');
    const sentence = `States were compared after an entry ${times} and were always equal.`;
    return holds(this.compared ? sentence : 'No two servers applied the same log.', this.compared);
  }
}

/**
 * Reports two different states. Both may come from one server that replayed its log after a
 * restart.
 */
function reportDivergence(position: number, first: ReportedState, last: ReportedState): Judgement {
  const sentence =
    first.node === last.node
      ? `${last.node} applied the same log twice, but after entry ${position} it had`
      : `${first.node} and ${last.node} applied the same log, but after entry ${position} they had`;
  return violated(`${sentence} ${first.state} and ${last.state}.`, [first.event, last.event]);
}
