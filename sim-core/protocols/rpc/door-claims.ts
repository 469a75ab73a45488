/** Claims about authentication. The monitors read operations and rejected handshakes. */
import { count } from '../../base/numbers-in-words.ts';
import type { NodeId } from '../../base/names.ts';
import { holds, violated, type Claim } from '../../checkers/claim.ts';
import { asData, keysOf } from '../../checkers/kept.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { isAnswered, isDead } from './claims.ts';
import { FLOWAPI_IS_ANSWERED, REFUSED_IN_SILENCE, STRANGER_IS_SERVED } from './door-claim-words.ts';

export function strangerIsServed(stranger: NodeId): Claim {
  return {
    ...STRANGER_IS_SERVED,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const asked: number[] = [];
      let answered: number | null = null;
      return {
        see({ kind, node, why, index }) {
          if (node !== stranger) return;
          if (kind === 'begin') asked.push(index);
          if (kind === 'end' && why === 'ok') answered ??= index;
        },
        state: () => [asked.length > 0, answered !== null],
        verdict() {
          if (asked.length === 0) return holds(`${stranger} made no request.`, 0);
          if (answered === null) return holds(`${stranger} got no reply.`, asked.length);
          return violated(`${stranger} got a reply.`, [...asked.slice(0, 1), answered]);
        },
      };
    },
  };
}

/**
 * The socket reports a rejection only to a socket monitor, if there is one. The program’s call
 * stays open.
 */
export function refusedInSilence(): Claim {
  return {
    ...REFUSED_IN_SILENCE,
    memory: { eventKinds: ['begin', 'end', 'send'], isAboutTheEnd: true },
    monitor() {
      const open = new Map<NodeId, TraceEvent>();
      const refused = new Map<NodeId, number>();
      return {
        see(event) {
          const { kind, type, node, peer, why, index } = event;
          if (kind === 'begin') open.set(node, event);
          // A client that has crashed is no longer waiting.
          if (kind === 'end' && (why === 'ok' || isDead(event))) open.delete(node);
          if (kind === 'send' && type === 'zmtp.error' && !refused.has(peer)) {
            refused.set(peer, index);
          }
        },
        state: () => asData([keysOf(open), keysOf(refused)]),
        verdict() {
          const waiting = [...open.values()].find(({ node }) => refused.has(node));
          if (!waiting) {
            const some = `${count(refused.size, 'client')} rejected, none left waiting.`;
            return holds(refused.size === 0 ? 'No client was rejected.' : some, refused.size);
          }
          const witness = [waiting.index, refused.get(waiting.node) ?? 0].toSorted((a, b) => a - b);
          return violated(
            `${waiting.node} was rejected but is still waiting for a reply.`,
            witness,
          );
        },
      };
    },
  };
}

export function flowApiIsAnswered(client: NodeId): Claim {
  return isAnswered(FLOWAPI_IS_ANSWERED, client);
}
