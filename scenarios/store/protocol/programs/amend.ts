/**
 * A program that changes its own part of a shared entry. It reads the whole entry, replaces a
 * substring and writes the whole entry back.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import type { StoreResult } from '../nodes/messages.ts';
import { invoke, isOk } from './calls.ts';

export interface Amendment {
  readonly alias: string;
  readonly from: string;
  readonly to: string;
  /** Maximum delay before the program starts. `think` is the maximum time for its change. */
  readonly start: Micros;
  readonly think: Micros;
}

type Memory = { readonly seen: string };

export function amend({ alias, from, to, start, think }: Amendment): Part {
  const get = () => invoke({ type: 'get', alias });
  const write = ({ seen }: Memory) =>
    invoke({ type: 'update', alias, content: seen.replace(from, to) });

  return programPart<Memory, StoreResult>({
    memory: { seen: '' },
    begins: 'resting',
    timers: { start: { low: 0, high: start }, think: { low: 0, high: think } },
    states: {
      resting: waits('start', 'reading'),
      reading: asks(get, { if: isOk, learns: storeValue, go: 'thinking' }, 'reading'),
      thinking: waits('think', 'writing'),
      writing: asks(write, { if: isOk, go: 'done' }, 'writing'),
      done: {},
    },
  });
}

function storeValue(_memory: Memory, { content }: StoreResult): Partial<Memory> {
  return { seen: content ?? '' };
}
