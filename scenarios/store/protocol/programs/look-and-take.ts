/**
 * A check-then-act program. It reads an entry, thinks, and writes it if the value it read was the
 * wanted one. The entry may have changed by the time of the write.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import type { StoreRequest, StoreResult } from '../nodes/messages.ts';
import { invoke, isOk, isUnknown } from './calls.ts';

export interface LookAndTake {
  readonly alias: string;
  /** The value that the program wants to read, or null for a missing entry. */
  readonly wanted: string | null;
  /** The value to write. */
  readonly content: string;
  /** `compare_and_swap` compares with the value that was read. */
  readonly how: 'update' | 'put' | 'compare_and_swap';
}

export function lookAndTake(
  { alias, wanted, content, how }: LookAndTake,
  { start, think }: { readonly start: Micros; readonly think: Micros },
): Part {
  const swap: StoreRequest = { type: 'compare_and_swap', alias, content, comparand: wanted ?? '' };
  const write: StoreRequest = how === 'compare_and_swap' ? swap : { type: how, alias, content };
  const isAsWanted = (_: unknown, seen: StoreResult) =>
    !isUnknown(_, seen) && seen.content === wanted;
  const takes = (): Fact => ({ fact: 'holds', resource: alias, mode: 'exclusive' });
  const sees = (_: unknown, result: StoreResult): Fact => {
    return { fact: 'noticed', about: alias, value: result.content };
  };

  return programPart<Record<never, never>, StoreResult>({
    memory: {},
    begins: 'resting',
    timers: { start: { low: 0, high: start }, think: { low: 0, high: think } },
    states: {
      resting: waits('start', 'looking'),
      looking: asks(
        () => invoke({ type: 'get', alias }),
        { if: isAsWanted, go: 'thinking' },
        { if: isUnknown, go: 'looking' },
        { states: sees, go: 'leaving' },
      ),
      thinking: waits('think', 'taking'),
      taking: asks(
        () => invoke(write),
        { if: isOk, states: takes, go: 'having' },
        { if: isUnknown, go: 'taking' },
        { states: sees, go: 'leaving' },
      ),
      having: {},
      leaving: {},
    },
  });
}
