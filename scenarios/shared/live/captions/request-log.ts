/** The latest message of each request, which shows why a call on TCP got no reply. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import { nameNode } from '../../../../sim-core/run/live/captions/node-words.ts';
import type { EventKind, TraceEvent } from '../../../../sim-core/trace/event.ts';

export const MESSAGE_EVENTS: readonly EventKind[] = ['send', 'deliver', 'lose', 'delay'];

interface Hop {
  readonly event: TraceEvent;
  /** An end of the link that was down at that event. */
  readonly down: NodeId | undefined;
  /** True if the event's node was paused then. */
  readonly wasPaused: boolean;
}

export class RequestLog {
  private readonly hops = new Map<string, Hop>();
  private readonly crashes = new Map<NodeId, number>();

  see(event: TraceEvent, scene: Scene): void {
    const { kind, node, peer, request, index } = event;
    if (kind === 'crash') this.crashes.set(node, index);
    if (request === '' || !MESSAGE_EVENTS.includes(kind)) return;
    const down = [node, peer].find((one) => scene.getStatus(one) === 'down');
    this.hops.set(request, { event, down, wasPaused: scene.getStatus(node) === 'paused' });
  }

  findLatest(request: string): TraceEvent | undefined {
    return this.hops.get(request)?.event;
  }

  /** True if the node that last received the request has crashed since. */
  isForgotten(request: string): boolean {
    const event = this.findLatest(request);
    return event?.kind === 'deliver' && (this.crashes.get(event.node) ?? -1) > event.index;
  }

  /** Returns a clause in the past tense, or '' if a running node has the message. */
  explainSilence(request: string, scene: Scene): string {
    const hop = this.hops.get(request);
    if (!hop) return '';
    const { kind, type, node } = hop.event;
    const message = type === 'reply' || type.endsWith(' response') ? 'the reply' : 'the request';
    if (kind === 'lose') return explainLoss(hop, message);
    if (kind !== 'deliver') return explainDelay(hop.event, message, scene);
    if (this.isForgotten(request)) return `${nameNode(node)} crashed after ${message} arrived`;
    // A client times out only once it has resumed.
    const isPaused =
      (hop.wasPaused && message === 'the reply') || scene.getStatus(node) === 'paused';
    return isPaused ? `${message} arrived, but ${nameNode(node)} was paused` : '';
  }
}

function explainLoss({ event, down }: Hop, message: string): string {
  if (event.why === 'you') return `you dropped ${message}`;
  if (down !== undefined) return `${message} was lost, because ${nameNode(down)} had gone down`;
  return `${message} was lost${event.why === 'reset' ? ' with a broken connection' : ''}`;
}

function explainDelay(event: TraceEvent, message: string, scene: Scene): string {
  const { kind, node, peer, why } = event;
  const [from, to] = kind === 'send' ? [node, peer] : [peer, node];
  if (why === 'you') return `you held ${message}`;
  if (why === 'partition') return `the partition blocked ${message}`;
  const sent = scene.findCause(event, 'send')?.index ?? -1;
  const position = kind === 'send' ? event.index : sent;
  if (scene.held.some((one) => one.node === from && one.peer === to && one.index < position))
    return `${message} waited behind a message that you held`;
  if (scene.isCut(from, to)) return `${message} could not cross the partition`;
  if (why === 'retransmission') return `packet loss delayed ${message}`;
  return `${message} was still on its way`;
}
