/** A program that polls a price and, at a random moment, buys at the last price it read. */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart } from '../../../shared/program/index.ts';
import type { StoreRequest, StoreResult } from '../nodes/messages.ts';
import { invoke, isOk } from './calls.ts';

export interface Purchase {
  readonly alias: string;
  readonly how: BuyStrategy;
  /** Delay between a reply and the next poll. */
  readonly poll: Micros;
  /** Maximum time from the start to the decision to buy, independent of polling. */
  readonly decide: Micros;
}

export type BuyStrategy = 'as last seen' | 'after another look' | 'compare_and_swap';

type Memory = { readonly price: string; readonly decided: boolean };

export function buy({ alias, how, poll, decide }: Purchase): Part {
  const read = () => invoke({ type: 'get', alias });
  const order = ({ price }: Memory) => invoke(createRequest(price));

  function createRequest(price: string): StoreRequest {
    const content = formatSale(price);
    if (how !== 'compare_and_swap') return { type: 'update', alias, content };
    return { type: 'compare_and_swap', alias, content, comparand: price };
  }

  const decided = how === 'after another look' ? 'checking' : 'buying';

  return programPart<Memory, StoreResult | { readonly type: 'decide' }>({
    memory: { price: '', decided: false },
    begins: 'looking',
    timers: { poll: { low: poll, high: poll }, decide: { low: 0, high: decide } },
    runs: ['decide'],
    always: { decide: { learns: markDecided } },
    states: {
      looking: asks(
        read,
        { if: isSold, go: 'done' },
        { if: hasDecided, learns: storePrice, go: decided },
        { if: isOk, learns: storePrice, go: 'watching' },
        'looking',
      ),
      watching: { waits: { poll: 'looking' }, on: { decide: decided } },
      checking: asks(read, { if: isOk, learns: storePrice, go: 'buying' }, 'checking'),
      buying: asks(
        order,
        { if: isOk, go: 'done' },
        { if: isSold, go: 'done' },
        { if: hasChanged, learns: storePrice, go: 'buying' }, // Retry at the returned price.
        'buying',
      ),
      done: {},
    },
  });
}

/** Returns the entry's content after a purchase. */
export function formatSale(price: string): string {
  return `sold at ${price}`;
}

/** True if an order from before a timeout or a restart has succeeded. */
function isSold(_memory: Memory, { content }: StoreResult): boolean {
  return content?.startsWith(formatSale('')) ?? false;
}

/** Records a decision made while a read is in flight. The purchase waits for that reply. */
function markDecided(): Partial<Memory> {
  return { decided: true };
}

function hasDecided(memory: Memory, result: StoreResult): boolean {
  return memory.decided && isOk(memory, result);
}

function storePrice(_memory: Memory, { content }: StoreResult): Partial<Memory> {
  return { price: content ?? '' };
}

function hasChanged(_memory: Memory, { error }: StoreResult): boolean {
  return error === 'unmatched_content';
}
