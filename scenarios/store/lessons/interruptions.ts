/**
 * Interrupted calls. Some claims only check that a lesson's clients finished their scripts. These
 * clients give up after a call without a reply, so a fault in such a call says nothing about a fix.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import { getFields } from '../../../sim-core/base/text/fields.ts';
import { holds, type Claim, type Judgement } from '../../../sim-core/checkers/claims/claim.ts';
import { serializeState } from '../../../sim-core/checkers/claims/monitor-state.ts';
import type { TraceEvent } from '../../../sim-core/kernel/events/event.ts';

const EVENT_KINDS = ['begin', 'end', 'lose', 'linkDown', 'restart'] as const;

/**
 * Makes a violated claim not exercised if faults interrupted every client that fell short. A call
 * that gets no reply on a working connection still violates the claim.
 * @param claim its state must include the open calls for as long as it is undecided
 * @param operations the calls that the claim needs, by default all
 */
export function excuseInterruptions(claim: Claim, operations?: readonly string[]): Claim {
  const { memory } = claim;
  assert(typeof memory === 'object', 'a claim about calls has a memory');
  return {
    ...claim,
    memory: { ...memory, eventKinds: [...new Set([...memory.eventKinds, ...EVENT_KINDS])] },
    monitor() {
      const monitor = claim.monitor();
      const calls = new UnansweredCalls();
      return {
        eventKinds: monitor.eventKinds && [...new Set([...monitor.eventKinds, ...EVENT_KINDS])],
        see(event) {
          monitor.see(event);
          if (event.kind !== 'begin' || (operations?.includes(event.type) ?? true))
            calls.see(event);
        },
        state: () => serializeState([monitor.state?.(), calls.state()]),
        verdict: (run) => calls.excuse(monitor.verdict(run)),
      };
    },
  };
}

interface Call extends Pick<TraceEvent, 'node' | 'n' | 'type' | 'request'> {
  isOpen: boolean;
  /** A clause that names the first fault during the call. */
  fault: string | null;
}

class UnansweredCalls {
  private readonly calls = new Set<Call>();

  see(event: TraceEvent): void {
    const { kind, node, n, type, request, why } = event;
    if (kind === 'begin') this.calls.add({ node, n, type, request, isOpen: true, fault: null });
    for (const call of this.calls) {
      if (call.isOpen) call.fault ??= describeFault(event, call);
      if (node !== call.node) continue;
      const isEnd = kind === 'end' && n === call.n;
      if (isEnd) call.isOpen = false;
      // A restarted client runs its script again.
      if (kind === 'restart' || (isEnd && why !== 'info')) this.calls.delete(call);
    }
  }

  state(): Set<string> {
    const troubled = [...this.calls].filter(({ isOpen, fault }) => !isOpen || fault !== null);
    return new Set(troubled.map((one) => `${one.request} ${one.isOpen} ${one.fault !== null}`));
  }

  excuse(verdict: Judgement): Judgement {
    if (verdict.outcome !== 'violated') return verdict;
    const calls = [...this.calls];
    const clients = verdict.subjects ?? [...new Set(calls.map(({ node }) => node))];
    const reasons = clients.map((client) => {
      const own = calls.filter(({ node }) => node === client);
      const [first] = own;
      if (!first || own.some(({ fault }) => fault === null)) return null;
      return `${client}’s ${first.type} got no reply, because ${first.fault}.`;
    });
    if (reasons.length === 0 || reasons.includes(null)) return verdict;
    return holds(`${reasons.join(' ')} The claim expects nothing of an interrupted client.`, 0);
  }
}

function describeFault({ kind, node, request, why, data }: TraceEvent, call: Call): string | null {
  if (kind === 'lose' && request === call.request && why !== 'partition')
    return 'a message was lost';
  if (node !== call.node) return null;
  if (kind === 'linkDown') return 'its connection broke';
  return kind === 'end' && getFields(data)['error'] === 'crashed' ? `${node} crashed` : null;
}
