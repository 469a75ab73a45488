/** Claim about replies: an acknowledgement refers to the client's own command. */
import type { Json } from '../../../../sim-core/base/json.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  keepFirst,
  violated,
  type BreachListener,
  type Claim,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { stateUntilDecided, toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { ANSWERED_FOR_ANOTHER_COMMAND } from './claim-words.ts';
import { requestId, type Command } from '../nodes/messages.ts';
import { describeEntry, getField, isFact } from './facts.ts';

export function answeredForAnotherCommand(): Claim {
  return {
    ...ANSWERED_FOR_ANOTHER_COMMAND,
    memory: { eventKinds: ['appended', 'executed', 'end'] },
    monitor: (onBreach) => new AnsweredForAnotherCommand(onBreach),
  };
}

/**
 * Violated if a client gets an ack for a command that no server has executed. Ignores requests that
 * are in no log, such as queries and operator requests.
 */
class AnsweredForAnotherCommand implements Monitor {
  /** The first entry that held each request. */
  private readonly entries = new Map<string, { readonly words: string; readonly event: number }>();
  private readonly executed = new Set<string>();
  private answered = 0;
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (isFact(event, 'appended')) this.append(event);
    if (isFact(event, 'executed')) this.executed.add(String(getField(event, 'request')));
    if (event.kind === 'end' && event.why === 'ok') this.answer(event);
  }

  state(): Json {
    return stateUntilDecided(this.broken, [toKeySet(this.entries), this.executed]);
  }

  verdict(): Judgement {
    if (this.broken) return { ...this.broken, premises: this.answered };
    const sentence = `${count(this.answered, 'command')} acknowledged, each after it was executed.`;
    return holds(this.answered ? sentence : 'No command was acknowledged.', this.answered);
  }

  private append(event: TraceEvent): void {
    const command = getField(event, 'command') as Command | null; // Servers emit this shape.
    if (command === null) return;
    const request = requestId(command);
    if (this.entries.has(request)) return;
    this.entries.set(request, {
      words: `${describeEntry(event)} at ${event.node}`,
      event: event.index,
    });
  }

  private answer({ node, request, index }: TraceEvent): void {
    const entry = this.entries.get(request);
    if (!entry) return;
    this.answered++;
    if (this.executed.has(request)) return;
    const command = `${request}, ${entry.words}`;
    const sentence = `${node} got an ack for ${command}, which no server had executed.`;
    const found = violated(sentence, [entry.event, index]);
    this.broken = keepFirst(this.broken, found, this.onBreach);
  }
}
