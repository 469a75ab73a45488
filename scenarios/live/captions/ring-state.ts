/** The states of the live ring's nodes, as its captions read them. */
import { getFields } from '../../../sim-core/base/fields.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { RingRecord } from '../../../sim-core/protocols/ring/record.ts';
import type { RepairedMaster } from '../../../sim-core/protocols/ring/repaired-master-state.ts';
import type { RepairedMember } from '../../../sim-core/protocols/ring/repaired-member-rules.ts';
import type { Scene } from '../../../sim-core/run/live/captions/narrator.ts';

export const RECORD = 'Record';

type WithState<Context> = Context & { readonly state: string };

/** Returns null for a standby, and for a Master that is down. */
export function readMaster(scene: Scene, node: NodeId): WithState<RepairedMaster> | null {
  const master = readPart<RepairedMaster>(scene, node, 'master');
  return master?.state === 'deputy' ? null : master;
}

export function readMember(scene: Scene, node: NodeId): WithState<RepairedMember> | null {
  return readPart<RepairedMember>(scene, node, 'member');
}

/** Returns null while Record is down. */
export function readRecord(scene: Scene): RingRecord | null {
  if (scene.getStatus(RECORD) === 'down') return null;
  // Record has one part, whose state machine is the ring's record.
  return getFields(scene.listParts(RECORD)[0]?.context['state'] ?? null) as RingRecord;
}

function readPart<Context>(scene: Scene, node: NodeId, name: string): WithState<Context> | null {
  const part = scene.listParts(node).find((one) => one.name === name);
  if (!part || scene.getStatus(node) === 'down') return null;
  // The part's name determines the type of its context.
  return { ...(part.context as Context), state: String(part.value) };
}
