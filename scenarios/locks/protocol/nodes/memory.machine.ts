/**
 * Shared memory of a process, such as a file or a counter. Access to one location is atomic.
 * Accessing several locations takes several calls, which other threads can interleave with.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import { call, defineMachine, update, when } from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';

type Memory = {
  readonly places: { readonly [place: string]: Cell };
};

type Cell = { readonly value: Json; readonly version: number };

interface ReadCall {
  readonly type: 'read';
  readonly from: string;
  readonly place: string;
}

interface WriteCall extends Omit<ReadCall, 'type'> {
  readonly type: 'write';
  readonly value: Json;
}

/** Contents of a location after the call. */
export interface MemoryResult {
  readonly type: 'result';
  readonly value: Json;
  readonly version: number;
}

const { createMachine } = defineMachine<Memory, ReadCall | WriteCall>()();

export function createMemoryMachine(initial: Readonly<Record<string, Json>>) {
  const places = Object.fromEntries(
    Object.entries(initial).map(([place, value]) => [place, { value, version: 1 }]),
  );
  return createMachine({
    id: 'memory',
    context: { places },
    initial: 'whole',
    on: {
      read: { actions: call(returnValue) },
      write: { actions: [update(write), call(returnValue)] },
    },
    states: {
      whole: { always: { guard: when(isMixed), target: 'mixed' } },
      mixed: { always: { guard: when(isWhole), target: 'whole' } },
    },
  });
}

/**
 * True if the locations hold different values. A writer writes the same value to every location, so
 * a difference means that a write is incomplete.
 */
function isMixed({ places }: Memory): boolean {
  return new Set(Object.values(places).map(({ value }) => value)).size > 1;
}

function isWhole(memory: Memory): boolean {
  return !isMixed(memory);
}

function write({ places }: Memory, { place, value }: WriteCall): Partial<Memory> {
  const version = (places[place]?.version ?? 0) + 1;
  return { places: { ...places, [place]: { value, version } } };
}

function returnValue({ places }: Memory, { from, place }: ReadCall | WriteCall): PartCall {
  const { value, version } = places[place] ?? { value: null, version: 0 };
  return { part: from, type: 'result', payload: { value, version } };
}
