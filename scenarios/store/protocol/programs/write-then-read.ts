/**
 * A program that writes an entry and later reads it back. After an ok it believes that its value is
 * stored, and after an error it knows otherwise. It deliberately does not compare the value it
 * reads with the one it wrote, because the lesson is about conflicts that go unnoticed.
 */
import { unreachable } from '../../../../sim-core/base/assert.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import type { StoreRequest, StoreResult } from '../nodes/messages.ts';
import { invoke, isOk } from './calls.ts';

/** The call that a client writes with. */
export type Write =
  | { readonly type: 'put' }
  | { readonly type: 'update' }
  /** Writes only if the entry holds `comparand`. */
  | { readonly type: 'compare_and_swap'; readonly comparand: string }
  /** Reads first, and uses that value as the comparand. */
  | { readonly type: 'get, then compare_and_swap' };

export interface WriteThenRead {
  readonly alias: string;
  readonly content: string;
  readonly write: Write;
}

/** Maximum delays before the program starts and before it reads back. */
export interface Timing {
  readonly think: Micros;
  readonly pause: Micros;
  /** Fixed delay added to `pause`. The default is 0. */
  readonly rest?: Micros;
}

type Memory = {
  /** The value of the initial read. */
  readonly seen: string | null;
  /** The value of the final read. */
  readonly read: string | null;
};

export function writeThenRead({ alias, content, write, ...timing }: WriteThenRead & Timing): Part {
  const { think, pause, rest = 0 } = timing;
  const readsFirst = write.type === 'get, then compare_and_swap';
  const get = () => invoke({ type: 'get', alias });
  const writeIt = ({ seen }: Memory) => invoke(createRequest(seen));

  function createRequest(seen: string | null): StoreRequest {
    switch (write.type) {
      case 'put':
      case 'update':
        return { type: write.type, alias, content };
      case 'compare_and_swap':
        return { type: 'compare_and_swap', alias, content, comparand: write.comparand };
      case 'get, then compare_and_swap':
        return { type: 'compare_and_swap', alias, content, comparand: seen ?? '' };
      default:
        return unreachable(write);
    }
  }

  function writeOutcome(
    _memory: Memory,
    { outcome, content: returned }: StoreResult,
  ): readonly Fact[] {
    if (outcome === 'ok') return [{ fact: 'believes', about: alias, value: content }];
    return outcome === 'fail' ? [{ fact: 'noticed', about: alias, value: returned }] : [];
  }

  return programPart<Memory, StoreResult>({
    memory: { seen: null, read: null },
    begins: 'thinking',
    timers: { think: { low: 0, high: think }, pause: { low: rest, high: rest + pause } },
    states: {
      thinking: waits('think', readsFirst ? 'looking' : 'writing'),
      looking: asks(get, { if: isOk, learns: storeFirstRead, go: 'writing' }, 'pausing'),
      writing: asks(writeIt, { states: writeOutcome, go: 'pausing' }),
      pausing: waits('pause', 'reading'),
      reading: asks(get, { if: isOk, learns: readBack, go: 'done' }, 'done'),
      done: {},
    },
  });
}

function storeFirstRead(_memory: Memory, { content }: StoreResult): Partial<Memory> {
  return { seen: content };
}

function readBack(_memory: Memory, { content }: StoreResult): Partial<Memory> {
  return { read: content };
}
