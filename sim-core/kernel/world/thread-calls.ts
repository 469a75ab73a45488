/**
 * Calls between the threads of a node. They go through the event queue, so other actions can happen
 * in between. They take no time, are never lost and keep their order.
 */
import { draftForPart, record } from './emit.ts';
import { ACTION_CLASS } from '../schedule/scheduler.ts';
import { nextCount, receive } from './inbox.ts';
import type { Mail, World } from './world.ts';

/** An in-flight call from one thread to another. */
export interface ThreadCall {
  readonly happens: 'threadCall';
  readonly mail: Mail;
  /** Sequence number on this node. */
  readonly n: number;
  readonly life: number;
  readonly name: string;
}

export function callThread(world: World, mail: Mail): void {
  const { node } = mail.part;
  const n = nextCount(node, 'thread call');
  const name = `call ${node.name} ${n}`;
  world.queue.add({
    at: world.now,
    class: ACTION_CLASS.delivery,
    target: node.index,
    source: node.index,
    seq: n,
    copy: 0,
    name,
    action: { happens: 'threadCall', mail, n, life: node.lives, name },
    cancelled: false,
  });
}

export function deliverThreadCall(world: World, { mail, n, life }: ThreadCall): void {
  const { part, type } = mail;
  const { node, thread } = part;
  if (node.lives !== life) return;
  const event = draftForPart(part, world, 'deliver', type);
  event.cause = mail.cause;
  event.peer = node.name;
  event.n = n;
  receive(world, thread, { ...mail, cause: record(world, event) });
}
