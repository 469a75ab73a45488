/**
 * In-process locks: Python's `Lock` and `RLock`, the class `RWLock`, and three locks that fix its
 * problems. The threads of one node share them.
 */
import type { Range } from '../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../sim-core/kernel/parts/part.ts';
import type { Lock, LockRules } from './nodes/lock.ts';
import { createLockMachine } from './nodes/lock.machine.ts';
import { createMemoryMachine } from './nodes/memory.machine.ts';
import { LOCK, RLOCK } from './nodes/python.ts';
import { FAIR, ONE_UPGRADER, READERS_FIRST, REENTRANT_READS, RWLOCK } from './nodes/rwlock.ts';

export { acquire, release } from './nodes/calls.ts';
export type { LockResult } from './nodes/messages.ts';
export { transferThread, type TransferConfig } from './programs/transfer.ts';
export { nestedThread } from './programs/nested.ts';
export { reader, writer } from './programs/readers.ts';
export { upgradeThread, type UpgradeConfig } from './programs/upgrade.ts';

const KINDS = {
  Lock: LOCK,
  RLock: RLOCK,
  RWLock: RWLOCK,
  'readers first': READERS_FIRST,
  fair: FAIR,
  'reentrant reads': REENTRANT_READS,
  'one upgrader': ONE_UPGRADER,
} as const;

export type LockKind = keyof typeof KINDS;

/** Delay until a notified thread runs, in microseconds. */
const WAKE_DELAY: Range = { low: 5, high: 50 };

/** Creates a lock of the given kind as a part of a node. */
export function lock(name: string, kind: LockKind): Part {
  // The cast is safe: each kind of lock has its own fields, and only its own rules read them.
  const rules = KINDS[kind] as unknown as LockRules;
  return definePart({
    name,
    machine: createLockMachine(rules, name),
    timers: { wakes: WAKE_DELAY, timeout: (context) => getTimeout(context as unknown as Lock) },
    durable: [],
    thread: name,
  });
}

/** Returns the timeout of the thread that has just started to wait. */
function getTimeout({ waiting }: Lock): Range {
  const timeout = waiting.at(-1)?.timeout ?? 0;
  return { low: timeout, high: timeout };
}

/** Creates shared memory with the given initial value for each location. */
export function memory(name: string, initial: Readonly<Record<string, Json>>): Part {
  const machine = createMemoryMachine(initial);
  return definePart({ name, machine, timers: {}, durable: [], thread: name });
}

/** Creates a process from its threads and the parts that they share. */
export function process(name: string, parts: readonly Part[]): NodeSpec {
  return defineNode(name, 'processes', parts);
}
