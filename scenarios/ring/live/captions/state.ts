/** The states of the live ring's nodes, as its captions read them. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { PartReading } from '../../../../sim-core/kernel/events/recorder.ts';
import type { RingRecord } from '../../protocol/nodes/record.ts';
import type { RepairedMaster } from '../../protocol/nodes/repaired-master-state.ts';
import type { RepairedMember } from '../../protocol/nodes/repaired-member-rules.ts';
import type { Scene } from '../../../../sim-core/run/live/captions/narrator.ts';

export const RECORD = 'Record';

/** Returns the state of a node's member part, or null if it has none or is down. */
export function readMemberState(scene: Scene, node: NodeId): string | null {
  const part = findPart(scene, node, 'member');
  return part ? String(part.value) : null;
}

/** Returns null for a standby, and for a Master that is down. */
export function readMaster(scene: Scene, node: NodeId): RepairedMaster | null {
  const part = findPart(scene, node, 'master');
  return part && part.value !== 'deputy' ? (part.context as RepairedMaster) : null;
}

export function readMember(scene: Scene, node: NodeId): RepairedMember | null {
  const part = findPart(scene, node, 'member');
  return part ? (part.context as RepairedMember) : null;
}

/** Returns null while Record is down. */
export function readRecord(scene: Scene): RingRecord | null {
  if (scene.getStatus(RECORD) === 'down') return null;
  // Record has one part, whose state machine is the ring's record.
  return getFields(scene.listParts(RECORD)[0]?.context['state'] ?? null) as RingRecord;
}

/** The part's name determines the type of its context. */
function findPart(scene: Scene, node: NodeId, name: string): PartReading | undefined {
  if (scene.getStatus(node) === 'down') return undefined;
  return scene.listParts(node).find((one) => one.name === name);
}
