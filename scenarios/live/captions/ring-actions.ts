/** What a user's fault means for the live ring, where no obstacle will say so. */
import type { Draft, Scene } from '../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import type { Names } from '../../../sim-core/trace/guide.ts';
import { MASTERS, MEMBERS } from '../ring/nodes.ts';
import { readRecord, RECORD } from './ring-state.ts';

/** By timer. */
const TIMER_RULES: Names = {
  lease: 'A member stops when its lease expires, until a health check renews it.',
  silence: 'At this timeout, a standby asks Record to let it take over.',
  check: 'At this timer, the acting Master checks with Record, and then checks the members.',
};

export function explainAction(event: TraceEvent, scene: Scene, generic: Draft): Draft {
  const reason = findReason(event, scene);
  if (reason === undefined) return generic;
  const { update: _, ...draft } = generic;
  return { ...draft, reason };
}

function findReason({ kind, type, node, peer }: TraceEvent, scene: Scene): string | undefined {
  if (kind === 'timerFired') return TIMER_RULES[type];
  if (kind === 'lose' && [node, peer].includes(RECORD))
    return 'A node retries a request that Record has not answered in time.';
  if (kind === 'restart' && MASTERS.includes(node))
    return 'It came back as a standby, and can lead only if Record lets it take over.';
  const record = readRecord(scene);
  if (!record || (kind !== 'crash' && kind !== 'pause')) return undefined;
  if (MASTERS.includes(node) && node !== record.master)
    return 'It was the standby, which the ring needs only if its acting Master fails.';
  const isSpare = ![...record.of, ...record.members, ...record.wanted].includes(node);
  return MEMBERS.includes(node) && isSpare
    ? 'It was not in the ring, so it had no arc.'
    : undefined;
}
