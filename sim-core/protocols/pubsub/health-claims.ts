/** Claims about the externally visible behaviour of a blocked process. */
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import { timeWords } from '../../base/time.ts';
import { holds, violated, type Claim, type Judgement } from '../../checkers/claim.ts';
import { NEEDS_TIME } from '../../checkers/memory.ts';
import { stated } from '../../checkers/stated.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { HEARTBEAT_NOT_SENT, SHUTDOWN_HANGS } from './health-claim-words.ts';

/**
 * A heartbeat that was lost or is still in flight counts as sent.
 * @param node the monitored node
 */
export function heartbeatNotSent(node: NodeId): Claim {
  return {
    ...HEARTBEAT_NOT_SENT,
    memory: NEEDS_TIME,
    monitor() {
      /** The node's pending call. */
      let call: TraceEvent | null = null;
      let isDown = false;
      let heartbeats = 0;
      /** Index of the send event of the last heartbeat, or null once it has arrived. */
      let underway: number | null = null;
      let broken: Judgement | null = null;
      return {
        see(event) {
          if (event.node === node) {
            if (event.kind === 'crash') isDown = true;
            if (event.kind === 'restart') isDown = false;
            if (event.kind === 'begin') call = event;
            if (event.kind === 'end') call = null;
          }
          if (event.type === 'heartbeat' && event.kind === 'send' && event.node === node) {
            heartbeats++;
            underway = event.index;
          }
          if (event.kind === 'deliver' && event.cause === underway) underway = null;
          const believed = stated(event, 'believes');
          if (believed?.about !== node || believed.value !== 'dead') return;
          if (isDown || underway !== null) return;
          broken ??= violated(deadWords(event, node, call), [
            ...(call ? [call.index] : []),
            event.index,
          ]);
        },
        verdict() {
          if (broken) return { ...broken, premises: Math.max(1, heartbeats) };
          const sentence = `${node} sent ${count(heartbeats, 'heartbeat')} while it was alive.`;
          return holds(heartbeats === 0 ? `${node} sent no heartbeat.` : sentence, heartbeats);
        },
      };
    },
  };
}

function deadWords({ node: by }: TraceEvent, node: NodeId, call: TraceEvent | null): string {
  const since = call ? ` and blocked in ${call.type} since ${timeWords(call.at)}` : '';
  return `${by} declared ${node} dead, but it was alive${since}.`;
}

/**
 * The node counts as asked once the stop request has arrived. It counts as stopped once it sends
 * `stopped`, even if that message is lost.
 * @param node the node that is asked to stop
 */
export function shutdownHangs(node: NodeId): Claim {
  return {
    ...SHUTDOWN_HANGS,
    memory: { eventKinds: ['deliver', 'send', 'crash'], isAboutTheEnd: true },
    monitor() {
      let told: number | null = null;
      let isOver = false;
      /** Index of the event in which the monitor gave up waiting. */
      let givenUp: number[] = [];
      return {
        see({ kind, type, node: where, index, why }) {
          if (kind === 'deliver' && type === 'stop' && where === node) told ??= index;
          if (kind === 'send' && type === 'stopped' && where === node) isOver = true;
          if (kind === 'crash' && where === node) isOver = true;
          if (kind === 'end' && type === 'stop' && why === 'fail') givenUp = [index];
        },
        state: () => [told !== null, isOver],
        verdict() {
          if (told === null) return holds(`${node} was never asked to stop.`, 0);
          if (isOver) return holds(`${node} was asked to stop, and did.`, 1);
          return violated(`${node} was asked to stop, but did not.`, [told, ...givenUp]);
        },
      };
    },
  };
}
