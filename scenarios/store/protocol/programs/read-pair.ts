/** A program that reads two halves and accepts them as a pair if its protocol allows. */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import type { StoreResult } from '../nodes/messages.ts';
import { invoke } from './calls.ts';
import { backoffTimer, countFailure, type BackoffState } from './backoff.ts';
import type { PairProtocol } from './pairs.ts';

type Memory = BackoffState & {
  /** Values read in the current attempt. */
  readonly seen: readonly string[];
};

/** The `about` field of facts about the pair. */
export const THE_PAIR = 'car and motorbike';

export interface ReaderTiming {
  /** Maximum delay before the program starts, unless it waits for a notification. */
  readonly think: Micros;
  /** Maximum delay before reading again. It backs off after many failed attempts. */
  readonly again: Micros;
}

export function readPair(
  { reads, told = false }: PairProtocol,
  { think, again }: ReaderTiming,
): Part {
  const get = ({ seen }: Memory): PartCall => {
    return invoke({ type: 'get', alias: reads.next(seen) ?? '' });
  };
  const wantsMore = (memory: Memory, result: StoreResult) =>
    reads.next(withResult(memory, result)) !== null;
  const trusts = (memory: Memory, result: StoreResult) =>
    reads.pair(withResult(memory, result)) !== null;
  const believes = (memory: Memory, result: StoreResult): Fact => {
    return { fact: 'believes', about: THE_PAIR, value: reads.pair(withResult(memory, result)) };
  };

  return programPart<Memory, StoreResult | { readonly type: 'updated' }>({
    memory: { seen: [] },
    begins: told ? 'listening' : 'thinking',
    timers: { think: { low: 0, high: think }, again: backoffTimer(again) },
    states: {
      listening: { on: { updated: 'reading' } },
      thinking: waits('think', 'reading'),
      reading: asks(
        get,
        // A failed read is not the same as an empty value, so the program starts again.
        { if: hasFailed, learns: discardValues, go: 'waiting' },
        { if: wantsMore, learns: storeValue, go: 'reading' },
        { if: trusts, states: believes, learns: storeValue, go: 'done' },
        { states: mismatchNoticed, learns: discardValues, go: 'waiting' },
      ),
      waiting: waits('again', 'reading'),
      done: {},
    },
  });
}

function hasFailed(_memory: Memory, { outcome }: StoreResult): boolean {
  return outcome !== 'ok';
}

function withResult({ seen }: Memory, { content }: StoreResult): readonly string[] {
  return [...seen, content ?? ''];
}

function storeValue(memory: Memory, result: StoreResult): Partial<Memory> {
  return { seen: withResult(memory, result) };
}

function discardValues(memory: Memory): Partial<Memory> {
  return { seen: [], ...countFailure(memory) };
}

function mismatchNoticed(memory: Memory, result: StoreResult): Fact {
  return { fact: 'noticed', about: THE_PAIR, value: withResult(memory, result) };
}
