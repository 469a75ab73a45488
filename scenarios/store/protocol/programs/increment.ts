/** A program that increments a number in an entry, in one of three ways. */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { acquire, release } from '../../../locks/protocol/index.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import type { StoreRequest, StoreResult } from '../nodes/messages.ts';
import { invoke, isOk } from './calls.ts';

/** `get_update` is an atomic swap. It only reveals a lost update and does not prevent it. */
export type Increment = 'update' | 'get_update' | 'compare_and_swap';

type Memory = {
  /** The last number read, or null before the first read. */
  readonly seen: string | null;
};

/** @param mutex an optional process-local lock to hold while reading and writing */
export function increment(alias: string, how: Increment, think: Micros, mutex?: string): Part {
  const get = () => invoke({ type: 'get', alias });
  const write = ({ seen }: Memory) => invoke(createRequest(seen ?? '0'));

  function createRequest(seen: string): StoreRequest {
    const content = String(Number(seen) + 1);
    if (how === 'compare_and_swap') return { type: how, alias, content, comparand: seen };
    return { type: how, alias, content };
  }

  /** `get_update` returns the old value. If it differs from the one read, an update was lost. */
  function detectLostUpdate({ seen }: Memory, { content }: StoreResult): readonly Fact[] {
    const other = how === 'get_update' && content !== seen;
    return other ? [{ fact: 'noticed', about: alias, value: content }] : [];
  }

  const guarded = mutex !== undefined;
  const locking = guarded && {
    locking: asks(() => acquire(mutex), 'reading'),
    releasing: asks(() => release(mutex), 'done'),
  };
  const [done, failed] = guarded ? ['releasing', 'releasing'] : ['done', 'failed'];

  return programPart<Memory, StoreResult>({
    memory: { seen: null },
    begins: 'thinking',
    timers: { think: { low: 0, high: think } },
    states: {
      thinking: waits('think', guarded ? 'locking' : 'reading'),
      ...locking,
      reading: asks(get, { if: isOk, learns: storeValue, go: 'writing' }, failed),
      writing: asks(
        write,
        { if: isOk, states: detectLostUpdate, go: done },
        { if: isUnmatched, learns: storeValue, go: 'writing' }, // Retry with the returned value.
        failed,
      ),
      done: {},
      failed: {},
    },
  });
}

function storeValue(_memory: Memory, { content }: StoreResult): Partial<Memory> {
  return { seen: content };
}

function isUnmatched(_memory: Memory, { error }: StoreResult): boolean {
  return error === 'unmatched_content';
}
