/** Thread: a program that has its own lane and is shown as blocked while it waits. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { asks, programPart, type Program, type Target } from '../../../shared/program/index.ts';
import type { MemoryResult } from '../nodes/memory.machine.ts';
import type { LockResult } from '../nodes/messages.ts';

/** Result of a call to a lock or to shared memory. */
export type CallResult = LockResult & MemoryResult;

export function thread<Memory extends object>(
  name: string,
  program: Program<Memory, CallResult>,
): Part {
  return { ...programPart(program), name, thread: name };
}

/** A call that blocks the thread until it gets the lock. */
export function blocksFor<Memory>(
  call: PartCall,
  ...targets: readonly Target<Memory, CallResult>[]
) {
  return { ...asks(() => call, ...targets), blocks: true } as const;
}

export function read(memory: string, place: string): PartCall {
  return { part: memory, type: 'read', payload: { place } };
}

export function write(memory: string, place: string, value: Json): PartCall {
  return { part: memory, type: 'write', payload: { place, value } };
}
