/** A program that makes its calls in sequence, each after the previous one completes. */
import type { Micros } from '../../../base/time.ts';
import type { PartCall } from '../../../kernel/effects.ts';
import type { Part } from '../../../kernel/part.ts';
import { asks, programPart, waits } from '../../program/index.ts';
import type { StoreResult } from '../messages.ts';
import { isUnknown } from './calls.ts';

type Memory = {
  /** Number of completed calls. */
  readonly made: number;
};

export interface SequenceOptions {
  /** Maximum delay before the program starts. */
  readonly think: Micros;
  /** Reaction to a timeout: make the next call, or retry this one. */
  readonly onSilence: 'go on' | 'call again';
}

/** @param calls at least one call, each of which returns a `result` */
export function oneByOne(calls: readonly PartCall[], { think, onSilence }: SequenceOptions): Part {
  const next = ({ made }: Memory) => calls[made]!;
  const isLast = ({ made }: Memory) => made + 1 === calls.length;
  const calling = asks<Memory, StoreResult>(
    next,
    ...(onSilence === 'call again' ? [{ if: isUnknown, go: 'calling' }] : []),
    { if: isLast, go: 'done' },
    { learns: countCall, go: 'calling' },
  );

  return programPart<Memory, StoreResult>({
    memory: { made: 0 },
    begins: 'thinking',
    timers: { think: { low: 0, high: think } },
    states: {
      thinking: waits('think', 'calling'),
      calling,
      done: {},
    },
  });
}

function countCall({ made }: Memory): Partial<Memory> {
  return { made: made + 1 };
}
