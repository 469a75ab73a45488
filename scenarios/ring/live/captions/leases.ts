/** Captions of the leases in the live ring: members that stop without one, and that recover. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { isLeaseExpired } from '../../protocol/nodes/repaired-member-rules.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { MEMBERS } from '../cluster/nodes.ts';
import { toSentence, toSentences, withVerb } from '../../../shared/live/captions/phrases.ts';
import type { JobNarrator } from './jobs.ts';
import { readMember, readMemberState } from './state.ts';

export class LeaseNarrator {
  /** The members that a caption has said to be without a lease, until none of them is. */
  private stopped: readonly NodeId[] = [];

  /** @param isTroubled says whether an expiry is worth a caption */
  constructor(
    private readonly jobs: JobNarrator,
    private readonly isTroubled: (scene: Scene) => boolean,
  ) {}

  tell({ kind, type, node }: TraceEvent, scene: Scene): Draft | null {
    if (kind !== 'send' && type !== 'lease') return null;
    if (!isSuspended(scene, node)) return this.tellRenewal(scene);
    if (this.stopped.includes(node)) return null;
    if (!this.isTroubled(scene)) return null;
    const stopped = MEMBERS.filter((member) => isSuspended(scene, member));
    this.stopped = stopped;
    const leases = stopped.length === 1 ? 'its lease' : 'their leases';
    return {
      kind: 'progress',
      topic: 'expired',
      isTally: true,
      text: `${withVerb(stopped, 'has', 'have')} stopped, because ${leases} expired.`,
      reason: 'No health check renewed a lease in time, and a member needs one to work.',
      update: (later) => (stopped.some((one) => isSuspended(later, one)) ? {} : null),
    };
  }

  /** A resize or a crash also ends a suspension, but renews no lease. */
  private tellRenewal(scene: Scene): Draft | null {
    if (this.stopped.some((member) => isSuspended(scene, member))) return null;
    const renewed = this.stopped.filter((member) => hasLease(scene, member));
    this.stopped = [];
    if (renewed.length === 0) return null;
    const news = withVerb(renewed, 'got a new lease', 'got new leases');
    return {
      kind: 'progress',
      topic: 'renewed',
      isTally: true,
      text: toSentence(news),
      reason: 'A health check renews a lease when it confirms a recent reply of the member.',
      update: (later) =>
        renewed.some((one) => isSuspended(later, one))
          ? null
          : { text: toSentences(news, this.jobs.describeProgress()) },
    };
  }
}

/** A spare's lease expires too, but it has no work to stop. */
function isSuspended(scene: Scene, node: NodeId): boolean {
  if (readMemberState(scene, node) !== 'suspended') return false;
  return readMember(scene, node)?.members.includes(node) === true;
}

function hasLease(scene: Scene, node: NodeId): boolean {
  const member = readMember(scene, node);
  return member !== null && !isLeaseExpired(member);
}
