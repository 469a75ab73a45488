/** Lost messages of the live ring, and the captions of their resends. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { getOrAdd } from '../../../../sim-core/base/get-or-add.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import { nameNode } from '../../../../sim-core/run/live/captions/node-words.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { toSentence } from '../../../shared/live/captions/phrases.ts';
import { CLIENTS, MEMBERS } from '../cluster/nodes.ts';
import { RECORD } from './state.ts';

/** By phase: the labels of the arrows to a member, and of those back. */
const STEPS = ['', '“stop”', '“catch up”', '“resume”'];
const REPLIES = ['', '“stopped”', '“caught up”', '“resumed”'];

export function nameReply(phase: number): string {
  return REPLIES[phase] ?? '';
}

/** "“stop” to B", "B’s “stopped”" */
export function nameLostStep({ node, peer, data }: TraceEvent): string {
  const phase = Number(getFields(data)['phase']);
  return MEMBERS.includes(node) ? `${STEPS[phase]} to ${node}` : `${peer}’s ${nameReply(phase)}`;
}

export class ResendNarrator {
  /** The latest loss of each step of a resize, by member, round and phase. */
  private readonly lostSteps = new Map<string, TraceEvent>();
  /** By node: its latest request to Record, and the loss of that request or of its reply. */
  private readonly requests = new Map<NodeId, { text: string; loss?: TraceEvent }>();
  private readonly told = new WeakSet<TraceEvent>();
  /** By round: the messages that were sent again. */
  private readonly resent = new Map<number, Set<string>>();

  findLoss(member: NodeId, epoch: number, phase: number): TraceEvent | undefined {
    return this.lostSteps.get(`${member} ${epoch} ${phase}`);
  }

  /** Returns a clause for the caption of a round's end, or ''. */
  describeRound(epoch: number): string {
    const [first, ...others] = this.resent.get(epoch) ?? [];
    if (first === undefined) return '';
    return `it had to resend ${others.length === 0 ? first : 'several lost messages'}`;
  }

  tell(event: TraceEvent, scene: Scene): Draft | null {
    const { kind, type, node, peer, data } = event;
    // A new Master sends its own messages.
    if (kind === 'fact' && type === 'leads') this.lostSteps.clear();
    if (kind === 'crash') this.requests.delete(node);
    if (kind === 'lose' && type === 'SYNC') {
      const { epoch, phase } = getFields(data);
      const member = MEMBERS.includes(node) ? node : peer;
      if (phase !== 0) this.lostSteps.set(`${member} ${Number(epoch)} ${Number(phase)}`, event);
    }
    if (kind === 'lose' && event.why === 'you' && [node, peer].includes(RECORD)) {
      const request = this.requests.get(node === RECORD ? peer : node);
      if (request) request.loss = event;
    }
    if (kind !== 'send') return null;
    if (type === 'SYNC') return this.tellStep(event, scene);
    return peer === RECORD && !CLIENTS.includes(node) ? this.tellRequest(event) : null;
  }

  /** A resend to a member that cannot answer changes nothing, and an obstacle tells the wait. */
  private tellStep({ node, peer, data, index }: TraceEvent, scene: Scene): Draft | null {
    const epoch = Number(getFields(data)['epoch']);
    const phase = Number(getFields(data)['phase']);
    const loss = this.findLoss(peer, epoch, phase);
    if (!loss || this.told.has(loss) || !scene.canReach(node, peer)) return null;
    this.told.add(loss);
    const message = `${STEPS[phase]} to ${peer}`;
    const resent = getOrAdd(this.resent, epoch, () => new Set());
    const isFirst = resent.size === 0;
    resent.add(message);
    const lost = loss.node === peer ? 'an earlier one' : nameLostStep(loss);
    return {
      kind: 'result',
      topic: `resend ${epoch} ${phase}`,
      text: toSentence(`${nameNode(node)} sent ${message} again`),
      reason: toSentence(
        `${lost} was lost, and ${nameNode(node)} repeats each step until it has the reply`,
      ),
      events: [loss.index],
      ...(isFirst && { mark: { event: index, label: 'resends' } }),
    };
  }

  private tellRequest({ node, text, data, index }: TraceEvent): Draft | null {
    const previous = this.requests.get(node);
    this.requests.set(node, { text });
    const loss = previous?.text === text && previous.loss;
    if (!loss) return null;
    const lost = loss.node === RECORD ? 'The first one' : 'Record’s reply';
    const isCheck = getFields(getFields(data)['command'] ?? null)['op'] === 'check';
    return {
      kind: isCheck ? 'progress' : 'result',
      text: toSentence(`${nameNode(node)} sent its request to Record again`),
      reason: `${lost} was lost, so the request timed out.`,
      events: [loss.index],
      mark: { event: index, label: 'resends' },
    };
  }
}
