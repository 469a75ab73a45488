/**
 * Programs for an entry used as a mailbox. Senders append letters, and the owner takes them out.
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits } from '../../../shared/program/index.ts';
import type { StoreRequest, StoreResult } from '../nodes/messages.ts';
import { invoke, isOk, isUnknown } from './calls.ts';

/** Splits a mailbox's content into letters. An empty or missing mailbox has none. */
export function parseLetters(content: string | null): readonly string[] {
  return content === null || content === '' ? [] : content.split(', ');
}

type Memory = {
  /** The content last read, or null if there was no mailbox. */
  readonly seen: string | null;
};

/** Appends a letter despite concurrent changes, by retrying rejected swaps. */
export function post(alias: string, letter: string, start: Micros): Part {
  const get = () => invoke({ type: 'get', alias });
  const add = ({ seen }: Memory) => {
    if (seen === null) return invoke({ type: 'put', alias, content: letter });
    const content = [...parseLetters(seen), letter].join(', ');
    return invoke({ type: 'compare_and_swap', alias, content, comparand: seen });
  };
  const hasLetter = (_: Memory, { content }: StoreResult) => parseLetters(content).includes(letter);
  const posted = (): Fact => ({ fact: 'believes', about: alias, value: letter });

  return programPart<Memory, StoreResult>({
    memory: { seen: null },
    begins: 'writing',
    timers: { start: { low: 0, high: start } },
    states: {
      writing: waits('start', 'looking'),
      // After a timeout the letter may already be in the box.
      looking: asks(
        get,
        { if: hasLetter, states: posted, go: 'posted' },
        { if: isUnknown, go: 'looking' },
        { learns: storeContent, go: 'adding' },
      ),
      adding: asks(add, { if: isOk, states: posted, go: 'posted' }, 'looking'),
      posted: {},
    },
  });
}

/**
 * The calls that empty the box: one call, or two calls between which the owner reads the letters.
 */
export type EmptyStrategy = 'get_update' | 'get_remove' | 'get, update' | 'get, remove_if';

export function empty(
  alias: string,
  how: EmptyStrategy,
  { start, read }: { readonly start: Micros; readonly read: Micros },
): Part {
  const [first, second] = getRequests(alias, how);
  const take = () => invoke(first);
  const clear = ({ seen }: Memory) => invoke(second?.(seen ?? '') ?? first);
  const isDone = () => second === null;
  // The box may already have been emptied by a call whose reply was lost.
  const isEmptied = (_: unknown, { error }: StoreResult) => error !== 'unmatched_content';

  return programPart<Memory, StoreResult>({
    memory: { seen: null },
    begins: 'elsewhere',
    timers: { start: { low: 0, high: start }, read: { low: 0, high: read } },
    states: {
      elsewhere: waits('start', 'looking'),
      looking: asks(
        take,
        { if: isUnknown, go: 'looking' },
        { if: isDone, learns: storeContent, go: 'done' },
        { if: isOk, learns: storeContent, go: 'reading' },
        'done',
      ),
      reading: waits('read', 'clearing'),
      clearing: asks(
        clear,
        { if: isUnknown, go: 'clearing' },
        { if: isEmptied, go: 'done' },
        'looking',
      ),
      done: {},
    },
  });
}

type SecondRequest = (seen: string) => StoreRequest;

function getRequests(
  alias: string,
  how: EmptyStrategy,
): readonly [StoreRequest, SecondRequest | null] {
  const clear: SecondRequest = () => ({ type: 'update', alias, content: '' });
  const clearIf: SecondRequest = (seen) => ({ type: 'remove_if', alias, comparand: seen });
  switch (how) {
    case 'get_update':
      return [{ type: 'get_update', alias, content: '' }, null];
    case 'get_remove':
      return [{ type: 'get_remove', alias }, null];
    case 'get, update':
      return [{ type: 'get', alias }, clear];
    case 'get, remove_if':
      return [{ type: 'get', alias }, clearIf];
  }
}

function storeContent(_memory: Memory, { content }: StoreResult): Partial<Memory> {
  return { seen: content };
}
