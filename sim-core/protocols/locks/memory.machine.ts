/**
 * Shared memory of a process, such as a file or a counter. Access to one location is atomic.
 * Accessing several locations takes several calls, which other threads can interleave with.
 */
import type { Json } from '../../base/json.ts';
import { call, chartOf, update, when } from '../../kernel/chart.ts';
import type { PartCall } from '../../kernel/effects.ts';

type Memory = {
  readonly places: { readonly [place: string]: Held };
};

type Held = { readonly value: Json; readonly version: number };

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
export interface Loaded {
  readonly type: 'result';
  readonly value: Json;
  readonly version: number;
}

const { createMachine } = chartOf<Memory, ReadCall | WriteCall>()();

export function memoryChart(first: Readonly<Record<string, Json>>) {
  const places = Object.fromEntries(
    Object.entries(first).map(([place, value]) => [place, { value, version: 1 }]),
  );
  return createMachine({
    id: 'memory',
    context: { places },
    initial: 'whole',
    on: {
      read: { actions: call(tell) },
      write: { actions: [update(write), call(tell)] },
    },
    states: {
      whole: { always: { guard: when(isMixed), target: 'mixed' } },
      mixed: { always: { guard: when(isWhole), target: 'whole' } },
    },
  });
}

/**
 * True if the locations differ. Writers write one value everywhere, so a write is then incomplete.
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

function tell({ places }: Memory, { from, place }: ReadCall | WriteCall): PartCall {
  const { value, version } = places[place] ?? { value: null, version: 0 };
  return { part: from, type: 'result', payload: { value, version } };
}
