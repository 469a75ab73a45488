/**
 * Disk simulation. `persist` writes a part's durable fields to its node's disk, and the rest of the
 * step waits for the sync. A crash before the sync keeps the old image (a lost write) or a prefix
 * of the changed fields (a torn write). The fields of one record are written atomically:
 *
 *     changed    term   vote   [first, log]        torn    nothing | term | term, vote | all
 */
import { assert } from '../../base/assert.ts';
import { uniformBelow, uniformBetween } from '../../base/random/integers.ts';
import { canonical, type Json } from '../../base/json.ts';
import { later } from '../../base/time.ts';
import { draftForPart, draftForStep, record, countEvent } from './emit.ts';
import { nextCount, resumeSynced } from './inbox.ts';
import { ACTION_CLASS } from '../schedule/scheduler.ts';
import type { Part } from '../parts/part.ts';
import { recordNodeState } from './record-state.ts';
import { readState } from '../parts/stepper.ts';
import type { DiskImage, NodeState, PartState, StepContext, World } from './world.ts';

/** A write that has not been synced yet. */
export interface PendingSync {
  readonly happens: 'synced';
  readonly part: PartState;
  readonly image: DiskImage;
  /** The `persist` event. */
  readonly persistEvent: number;
  /** Event index of the waiting step. */
  readonly step: number;
  /** Sequence number among the node's writes. */
  readonly n: number;
  readonly life: number;
  readonly name: string;
}

/**
 * Writes the durable fields. Returns true if the step can continue immediately, either because the
 * disk has no latency or because the step has locks and changed nothing.
 */
export function persist(
  world: World,
  stepContext: StepContext,
  image: DiskImage = getDurableImage(stepContext.part),
): boolean {
  const { node, part } = stepContext;
  const { low, high } = node.sync;
  const persistEvent = world.needs.persist
    ? record(world, draftForStep(world, stepContext, 'persist', ''))
    : countEvent(world);
  if (high === 0) {
    part.durable = image;
    return true;
  }
  if (stepContext.locks !== null && isWritten(part, image)) return true;
  part.unsynced = [...part.unsynced, image];
  const n = nextCount(node, 'sync');
  const micros =
    low === high ? low : uniformBetween(node.sync, world.choices.u32('sync', node.name, n));
  world.queue.add({
    at: later(world.now, micros),
    class: ACTION_CLASS.timer,
    target: node.index,
    source: part.index,
    seq: n,
    copy: 2,
    name: `synced ${node.name}`,
    action: {
      happens: 'synced',
      part,
      image,
      persistEvent,
      step: stepContext.step,
      n,
      life: node.lives,
      name: `synced ${node.name} ${n}`,
    },
    cancelled: false,
  });
  return false;
}

/** Completes a write and unblocks its step. The disk syncs even while the process is paused. */
export function completeSync(
  world: World,
  { part, image, persistEvent, step, n }: PendingSync,
): void {
  // A sync also covers all earlier writes.
  const index = part.unsynced.indexOf(image);
  if (index >= 0) {
    part.durable = image;
    part.unsynced = part.unsynced.slice(index + 1);
  }
  const event = draftForPart(part, world, 'synced', '');
  event.cause = persistEvent;
  event.n = n;
  recordNodeState(world, record(world, event), part.node);
  resumeSynced(world, part.thread, step);
}

/** Applies a crash to a part's unsynced write, which is either lost or torn. */
export function applyCrashToDisk(world: World, part: PartState, mode: 'lost' | 'torn'): void {
  const { durable, node } = part;
  const unsynced = part.unsynced.at(-1);
  part.unsynced = [];
  if (unsynced === undefined || mode === 'lost') return;
  const before = durable ?? part.blank ?? {};
  const changed = listWrites(part.spec, (field) => differs(before[field], unsynced[field]));
  const draw = world.choices.u32('torn', part.address, nextCount(node, `torn ${part.address}`));
  const written = changed.slice(0, uniformBelow(changed.length + 1, draw)).flat();
  if (written.length === 0) return;
  const torn = written.map((field): [string, Json] => [field, unsynced[field] ?? null]);
  part.durable = { ...before, ...Object.fromEntries(torn) };
}

/**
 * Returns the atomic writes in order. Each is one field, or one record at the position of its first
 * changed field.
 */
function listWrites({ durable, records = [] }: Part, isChanged: (field: string) => boolean) {
  const findRecord = (field: string) => records.find((record) => record.includes(field)) ?? [field];
  return [...new Set(durable.filter(isChanged).map(findRecord))];
}

/** Adds a crashing part's ghost field to its disk image, from which the restart reads it. */
export function keepGhostField(part: PartState): void {
  const { ghost } = part.spec;
  if (ghost === undefined || part.snapshot === null) return;
  const value = readState(part.snapshot).context[ghost];
  if (value !== undefined) part.durable = { ...(part.durable ?? part.blank), [ghost]: value };
}

/** Erases a node's disk, including the data of instances that may be reopened. */
export function wipeDisk({ parts, opened }: NodeState): void {
  for (const part of [...parts, ...opened.values()]) part.durable = null;
}

/** True if the image equals the latest synced or pending write. */
function isWritten({ unsynced, durable, blank, spec }: PartState, image: DiskImage): boolean {
  const last = unsynced.at(-1) ?? durable ?? blank ?? {};
  return !spec.durable.some((field) => differs(last[field], image[field]));
}

function differs(a: Json | undefined, b: Json | undefined): boolean {
  return a !== b && canonical(a ?? null) !== canonical(b ?? null);
}

/** Returns the durable fields of the state machine's context. */
export function getDurableImage({ snapshot, spec }: PartState): DiskImage {
  assert(snapshot !== null, 'a part must start before it persists');
  const { context } = readState(snapshot);
  const image: Record<string, Json> = {};
  for (const field of spec.durable) image[field] = context[field] ?? null;
  return image;
}
