/** Recording of node states, and of parts that block their threads. */
import { draftForPart, record, setData } from './emit.ts';
import type { NodeReading, PartReading } from '../events/recorder.ts';
import { isBlocking, readState } from '../parts/stepper.ts';
import { viewWorld } from './view-world.ts';
import { armedTimers, timerLabel } from './timers.ts';
import type { NodeState, PartState, World } from './world.ts';

/** Records the node's state after this event. */
export function recordNodeState(world: World, event: number, node: NodeState): void {
  recordNodeOnly(world, event, node);
  recordSystem(world, event);
}

/** Like `recordNodeState`, for an event whose effect on the messages is still to come. */
export function recordNodeOnly(world: World, event: number, node: NodeState): void {
  world.recorder?.settled?.(event, readNode(node));
}

/** Shows the nodes and messages after this event to a recorder that reads them. */
export function recordSystem(world: World, event: number): void {
  world.recorder?.changed?.(event, (world.view ??= viewWorld(world)));
}

/** Records a `blocked` or `unblocked` event if the part entered or left a blocking state. */
export function recordBlocking(world: World, part: PartState, step: number): void {
  const { snapshot } = part;
  const { blocking } = part.thread;
  const index = blocking.findIndex((one) => one.part === part);
  const blocks = snapshot !== null && isBlocking(snapshot);
  if (blocks === index >= 0) return;
  const event = draftForPart(part, world, blocks ? 'blocked' : 'unblocked', '');
  event.cause = blocking[index]?.event ?? step;
  if (blocks) setData(event, { state: readState(snapshot).value });
  const recorded = record(world, event);
  if (blocks) blocking.push({ part, event: recorded });
  else blocking.splice(index, 1);
}

function readNode({ name, parts }: NodeState): NodeReading {
  const readings: PartReading[] = [];
  for (const part of parts) if (part.snapshot || part.durable) readings.push(readPart(part));
  return { name, parts: readings, timers: () => listTimers(parts) };
}

/** For a part that is not running, returns only its disk image. */
function readPart({ name, snapshot, durable }: PartState): PartReading {
  if (!snapshot) return { name, value: null, context: {}, durable };
  const { value, context } = readState(snapshot);
  return { name, value, context, durable };
}

function listTimers(parts: readonly PartState[]): string[] {
  const labels: string[] = [];
  for (const part of parts) for (const slot of armedTimers(part)) labels.push(timerLabel(slot));
  return labels;
}
