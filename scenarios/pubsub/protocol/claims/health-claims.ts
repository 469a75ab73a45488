/** Claims about the externally visible behaviour of a blocked process. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { NEEDS_TIME } from '../../../../sim-core/checkers/claims/memory.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { HEARTBEAT_NOT_SENT, SHUTDOWN_HANGS } from './health-claim-words.ts';

/**
 * Violated if a live node is declared dead because it sent no heartbeat. A heartbeat that was lost
 * or is still in flight counts as sent.
 * @param node the monitored node
 */
export function heartbeatNotSent(node: NodeId): Claim {
  return {
    ...HEARTBEAT_NOT_SENT,
    memory: NEEDS_TIME,
    monitor(onBreach) {
      /** The node's pending call. */
      let call: TraceEvent | null = null;
      let isDown = false;
      let isPaused = false;
      let heartbeats = 0;
      /** Index of the send event of the last heartbeat, or null once it has arrived. */
      let inFlight: number | null = null;
      let violation: Judgement | null = null;
      return {
        see(event) {
          if (event.node === node) {
            const hasExited = event.kind === 'send' && event.type === 'stopped';
            if (event.kind === 'crash' || hasExited) isDown = true;
            if (event.kind === 'restart') isDown = false;
            if (['pause', 'resume', 'crash'].includes(event.kind))
              isPaused = event.kind === 'pause';
            if (event.kind === 'begin') call = event;
            if (event.kind === 'end') call = null;
          }
          if (event.type === 'heartbeat' && event.kind === 'send' && event.node === node) {
            heartbeats++;
            inFlight = event.index;
          }
          if (event.kind === 'deliver' && event.cause === inFlight) inFlight = null;
          const believed = readFact(event, 'believes');
          if (believed?.about !== node || believed.value !== 'dead') return;
          if (isDown || inFlight !== null) return;
          violation = keepFirst(
            violation,
            violated(describeFalseAlarm(event, node, call, isPaused), [
              ...(call ? [call.index] : []),
              event.index,
            ]),
            onBreach,
          );
        },
        verdict() {
          if (violation) return { ...violation, premises: Math.max(1, heartbeats) };
          const sentence = `${node} sent ${count(heartbeats, 'heartbeat')} while it was alive.`;
          return holds(heartbeats === 0 ? `${node} sent no heartbeat.` : sentence, heartbeats);
        },
      };
    },
  };
}

function describeFalseAlarm(
  { node: by }: TraceEvent,
  node: NodeId,
  call: TraceEvent | null,
  isPaused: boolean,
): string {
  if (isPaused) return `${by} declared ${node} dead, but it was only paused.`;
  const since = call ? ` and blocked in ${call.type} since ${formatRoundedTime(call.at)}` : '';
  return `${by} declared ${node} dead, but it was alive${since}.`;
}

/**
 * Violated if the node is asked to stop but does not. It counts as asked once the stop request has
 * arrived, and as stopped once it sends `stopped`, even if that message is lost. A crash
 * counts as stopping only between the request and the monitor's giving up.
 * @param node the node that is asked to stop
 */
export function shutdownHangs(node: NodeId): Claim {
  return {
    ...SHUTDOWN_HANGS,
    memory: { eventKinds: ['deliver', 'send', 'crash', 'end'], isAboutTheEnd: true },
    monitor() {
      let stopRequest: number | null = null;
      let hasStopped = false;
      let hasExited = false;
      let hasCrashed = false;
      /** True while a process that started after the first request has a request of its own. */
      let isAskedAgain = false;
      /** Index of the event in which the monitor gave up waiting. */
      let givenUp: number[] = [];
      return {
        see({ kind, type, node: where, index, why }) {
          if (kind === 'deliver' && type === 'stop' && where === node) {
            stopRequest ??= index;
            isAskedAgain = hasCrashed;
          }
          if (kind === 'send' && type === 'stopped' && where === node) {
            hasStopped = true;
            hasExited = true;
            hasCrashed = false;
            isAskedAgain = false;
          }
          if (stopRequest === null) return;
          if (kind === 'crash' && where === node) hasCrashed = true;
          if (kind === 'crash' && givenUp.length === 0 && where === node) hasStopped = true;
          if (kind === 'end' && type === 'stop' && why === 'fail') givenUp = [index];
        },
        state: () => [stopRequest !== null, hasStopped, givenUp.length > 0],
        verdict() {
          if (stopRequest === null) return holds(`${node} never received a request to stop.`, 0);
          const outcome = `${node} was asked to stop, and ${hasExited ? 'did' : 'then crashed'}.`;
          const later = isAskedAgain ? ' After its restart, it did not obey another request.' : '';
          if (hasStopped) return holds(outcome + later, 1);
          return violated(`${node} was asked to stop, but did not.`, [stopRequest, ...givenUp]);
        },
      };
    },
  };
}
