/** A program that makes its calls in sequence, each after the previous one completes. */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import type { StoreResult } from '../nodes/messages.ts';
import { isUnknown } from './calls.ts';

type Memory = {
  /** Number of completed calls. */
  readonly made: number;
  /** Number of restarts. Omitted if zero. */
  readonly lives?: number;
};

export interface SequenceOptions {
  /** Maximum delay before the program starts. */
  readonly think: Micros;
  /** Reaction to a timeout: make the next call, or retry this one. */
  readonly onSilence: 'go on' | 'call again';
  /** Returns as many other calls, to make after the n-th restart. */
  readonly afterRestart?: (lives: number) => readonly PartCall[];
}

/** @param calls at least one call, each of which returns a `result` */
export function oneByOne(
  calls: readonly PartCall[],
  { think, onSilence, afterRestart = () => calls }: SequenceOptions,
): Part {
  const next = ({ made, lives }: Memory) => (lives ? afterRestart(lives) : calls)[made]!;
  const isLast = ({ made }: Memory) => made + 1 === calls.length;
  const calling = asks<Memory, StoreResult>(
    next,
    ...(onSilence === 'call again' ? [{ if: isUnknown, go: 'calling' }] : []),
    { if: isLast, go: 'done' },
    { learns: countCall, go: 'calling' },
  );

  return programPart<Memory, StoreResult>({
    memory: { made: 0 },
    restarted: (lives) => ({ lives }),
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
