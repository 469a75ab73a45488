/**
 * A program that writes a series of prices as they come in, and finally reads the entry. It can
 * wait for each reply or pipeline its writes.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { programPart, waits, type Target } from '../../../shared/program/index.ts';
import type { StoreResult } from '../nodes/messages.ts';
import { invoke } from './calls.ts';

export interface Ticker {
  readonly alias: string;
  /** In the order of writing. */
  readonly prices: readonly string[];
  /** True if the program waits for a reply before it writes the next price. */
  readonly waits: boolean;
  /** Maximum delay before the first price. `gap` is the maximum delay between prices. */
  readonly think: Micros;
  readonly gap: Micros;
}

type Memory = {
  /** Index of the current price. */
  readonly price: number;
  readonly answered: number;
  /** The value of the final read. */
  readonly read: string | null;
};

export function tick({ alias, prices, waits: isSynchronous, think, gap }: Ticker): Part {
  const last = prices.length - 1;
  const write = ({ price }: Memory) =>
    invoke({ type: 'update', alias, content: prices[price] ?? '' });
  const onwards: readonly Target<Memory, unknown>[] = [
    { if: ({ price }) => price + 1 === last, learns: next, go: 'writingLast' },
    { learns: next, go: 'writing' },
  ];

  return programPart<Memory, StoreResult>({
    memory: { price: 0, answered: 0, read: null },
    begins: 'thinking',
    timers: { think: { low: 0, high: think }, gap: { low: 0, high: gap } },
    states: {
      thinking: waits('think', last === 0 ? 'writingLast' : 'writing'),
      writing: isSynchronous
        ? { asks: write, on: { result: { learns: count, go: 'resting' } } }
        : { asks: write, waits: { gap: onwards }, on: { result: { learns: count } } },
      resting: { waits: { gap: onwards } },
      writingLast: {
        asks: write,
        on: {
          result: [
            { if: ({ answered }) => answered === last, learns: count, go: 'reading' },
            { learns: count },
          ],
        },
      },
      reading: {
        asks: () => invoke({ type: 'get', alias }),
        on: { result: { learns: (_memory, { content }) => ({ read: content }), go: 'done' } },
      },
      done: {},
    },
  });
}

function next({ price }: Memory): Partial<Memory> {
  return { price: price + 1 };
}

function count({ answered }: Memory): Partial<Memory> {
  return { answered: answered + 1 };
}
