/** Claims about authentication. The monitors read operations and rejected handshakes. */
import { count } from '../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type Judgement,
} from '../../../sim-core/checkers/claims/claim.ts';
import { serializeState, toKeySet } from '../../../sim-core/checkers/claims/monitor-state.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { getsReply, isEndedByCrash } from './claims.ts';
import { FLOWAPI_IS_ANSWERED, REJECTED_SILENTLY, STRANGER_IS_SERVED } from './auth-claim-words.ts';

export function strangerIsServed(stranger: NodeId): Claim {
  return {
    ...STRANGER_IS_SERVED,
    memory: { eventKinds: ['begin', 'end'] },
    monitor(onBreach) {
      const requests: number[] = [];
      let served: Judgement | null = null;
      return {
        see({ kind, node, why, index }) {
          if (node !== stranger) return;
          if (kind === 'begin') requests.push(index);
          if (kind !== 'end' || why !== 'ok') return;
          const witness = [...(served ? requests.slice(-1) : requests.slice(0, 1)), index];
          served = keepFirst(served, violated(`${stranger} got a reply.`, witness), onBreach);
        },
        state: () => [requests.length > 0, served !== null],
        verdict() {
          if (requests.length === 0) return holds(`${stranger} made no request.`, 0);
          return served ?? holds(`${stranger} got no reply.`, requests.length);
        },
      };
    },
  };
}

/**
 * Violated if a client is rejected but its call stays open. ZeroMQ reports a rejection only to a
 * socket monitor, and not to the program.
 */
export function rejectedSilently(): Claim {
  return {
    ...REJECTED_SILENTLY,
    memory: { eventKinds: ['begin', 'end', 'send'], isAboutTheEnd: true },
    monitor() {
      const open = new Map<NodeId, TraceEvent>();
      const rejected = new Map<NodeId, number>();
      return {
        see(event) {
          const { kind, type, node, peer, why, index } = event;
          if (kind === 'begin') open.set(node, event);
          // A crash after the rejection does not change that the program got no error.
          const isAbandoned = isEndedByCrash(event) && !rejected.has(node);
          if (kind === 'end' && (why === 'ok' || isAbandoned)) open.delete(node);
          if (kind === 'send' && type === 'zmtp.error' && !rejected.has(peer)) {
            rejected.set(peer, index);
          }
        },
        state: () => serializeState([toKeySet(open), toKeySet(rejected)]),
        verdict() {
          const waiting = [...open.values()].find(({ node }) => rejected.has(node));
          if (!waiting) {
            const summary = `${count(rejected.size, 'client')} rejected, none left waiting.`;
            return holds(rejected.size === 0 ? 'No client was rejected.' : summary, rejected.size);
          }
          const witness = [waiting.index, rejected.get(waiting.node) ?? 0].toSorted(
            (a, b) => a - b,
          );
          return violated(
            `${waiting.node} was rejected, but its program got neither an error nor a reply.`,
            witness,
          );
        },
      };
    },
  };
}

export function flowApiIsAnswered(client: NodeId): Claim {
  return getsReply(FLOWAPI_IS_ANSWERED, client);
}
