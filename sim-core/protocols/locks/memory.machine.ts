/**
 * What the threads of a process have in common: a file, a counter. Each place is read or written at
 * once; several places take several calls, and anything may happen in between.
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

/** What a place holds, after the call. */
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

/** Where a writer writes the same everywhere, one who reads now sees that it has not finished. */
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
