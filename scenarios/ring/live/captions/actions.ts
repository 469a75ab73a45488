/** What a user's fault means for the live ring, where no obstacle will say so. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import type { Names } from '../../../../sim-core/trace/guide.ts';
import { MASTERS, MEMBERS } from '../cluster/nodes.ts';
import { readMemberState, readRecord, RECORD } from './state.ts';

/** By timer. */
const TIMER_RULES: Names = {
  silence: 'At this timeout, a standby asks Record to let it take over.',
  check: 'At this timer, the acting Master checks with Record, and then checks the members.',
};

/** By the member's state after the timer, which may belong to a lease that has been renewed. */
const LEASE_EFFECTS: Names = {
  suspended: 'It was left without a lease, and a member needs one to work.',
  stopped: 'A resize had already stopped it.',
  synchronised: 'A resize had already stopped it.',
};

export function explainAction(
  event: TraceEvent,
  scene: Scene,
  generic: Draft,
  resends: boolean,
): Draft {
  const reason = findReason(event, scene, resends);
  if (reason === undefined) return generic;
  const { update: _, mark, ...draft } = generic;
  // A spare's timer changes nothing.
  const isIdle = event.kind === 'timerFired' && isSpare(event.node, scene);
  return { ...draft, reason, ...(mark && !isIdle && { mark }) };
}

function findReason(event: TraceEvent, scene: Scene, resends: boolean): string | undefined {
  const { kind, type, node, peer, data } = event;
  const target = kind === 'partition' ? String(getFields(data)['node']) : node;
  if (peer === '' && isSpare(target, scene))
    return `${target} was a spare: it was not in the ring, so it had no arc.`;
  if (kind === 'timerFired' && type === 'lease')
    return LEASE_EFFECTS[readMemberState(scene, node) ?? ''];
  if (kind === 'timerFired') return TIMER_RULES[type];
  if (kind === 'lose' && [node, peer].includes(RECORD))
    return 'A node retries a request that Record has not answered in time.';
  if (kind === 'restart' && MASTERS.includes(node))
    return 'It came back as a standby, and can lead only if Record lets it take over.';
  if (kind === 'restart' && MEMBERS.includes(node))
    return 'It came back without its arc, and runs no job until a resize admits it.';
  if (kind === 'lose' && getFields(data)['phase'] === 0)
    return 'The acting Master repeats its health checks, so a later one can make up for it.';
  if (kind === 'lose' && type === 'SYNC')
    return resends
      ? 'The acting Master repeats each step until it has a reply, so any one copy is enough.'
      : 'With this bug, the Master sends each step of a resize only once.';
  const record = readRecord(scene);
  if (!record || (kind !== 'crash' && kind !== 'pause')) return undefined;
  if (MASTERS.includes(node) && node !== record.master)
    return 'It was the standby, which the ring needs only if its acting Master fails.';
  if (node === record.master)
    return 'It was the acting Master. Only that Master hands out jobs and resizes the ring.';
  if (record.of.includes(node))
    return 'Only an arc’s owner runs its jobs, and only a resize changes the owner.';
  return undefined;
}

export function isSpare(node: NodeId, scene: Scene): boolean {
  const record = readRecord(scene);
  if (!record || !MEMBERS.includes(node)) return false;
  return ![...record.of, ...record.members, ...record.wanted].includes(node);
}
