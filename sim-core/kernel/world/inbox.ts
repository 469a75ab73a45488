/**
 * Thread inboxes and wake-ups. Events only add inputs to inboxes. Afterwards `reactor.ts` runs the
 * woken threads in the order in which they were woken.
 */
import type { NodeId } from '../../base/names.ts';
import type { CommandInput } from '../parts/command-spec.ts';
import { handlesInput } from '../parts/stepper.ts';
import type {
  LinkInputType,
  Mail,
  NodeState,
  PartState,
  SuspendedStep,
  ThreadState,
  World,
} from './world.ts';

/** Puts an input into a thread's inbox. */
export function receive(world: World, thread: ThreadState, mail: Mail): void {
  thread.inbox.push(mail);
  wake(world, thread);
}

/** Marks a thread as possibly having work. */
export function wake(world: World, thread: ThreadState): void {
  if (thread.awake) return;
  thread.awake = true;
  world.awake.push(thread);
}

/**
 * Unblocks the thread's suspended step. If the node is paused, the step continues when it resumes.
 */
export function resumeStep(world: World, thread: ThreadState): void {
  if (thread.waiting === null) return;
  thread.waiting = { ...thread.waiting, freed: true };
  wake(world, thread);
}

/**
 * Unblocks the step with this event index after its write has synced. If the node is paused, the
 * step continues when it resumes.
 */
export function resumeSynced(world: World, thread: ThreadState, step: number): void {
  if (thread.waiting?.stepContext.step === step) return resumeStep(world, thread);
  const isDue = ({ stepContext }: SuspendedStep) => stepContext.step === step;
  if (!thread.syncing.some(isDue)) return;
  thread.syncing = thread.syncing.map((rest) => (isDue(rest) ? { ...rest, freed: true } : rest));
  wake(world, thread);
}

/** Delivers a connection input to the parts of a node that handle it. */
export function deliverLinkInput(
  world: World,
  node: NodeState,
  type: LinkInputType,
  { peer, cause }: { readonly peer: NodeId; readonly cause: number },
): void {
  if (world.spec.postponesLinkInput?.(node, type, peer)) return;
  for (const part of node.parts) {
    if (!handlesInput(part.spec.machine, type)) continue;
    receive(world, part.thread, { part, input: { type, peer }, type, cause, ...NO_REPLY });
  }
}

/** Delivers a user's command to a part. */
export function deliverCommand(world: World, part: PartState, input: CommandInput, cause: number) {
  receive(world, part.thread, { part, input, type: input.type, cause, ...NO_REPLY });
}

/** Mail fields for an input that expects no reply. */
const NO_REPLY = { replyTo: null, request: '', timer: null } as const;

/** Returns and increments a named per-node counter, starting at 0. */
export function nextCount(node: NodeState, name: string): number {
  const n = node.counters.get(name) ?? 0;
  node.counters.set(name, n + 1);
  return n;
}
