/**
 * A client that writes one page of its diary after the other, and never takes one for written that
 * it was not told of: it looks first.
 *
 *   thinking --> writing --ok--> thinking ... --> done
 *                  |                ^  ^
 *                  |  not ok        |  | it is there after all
 *                  +--> waiting --> looking --> writing     it is not, or no rank can be asked
 */
import type { Micros } from '../../../base/time.ts';
import type { Fact } from '../../../kernel/facts.ts';
import type { Part } from '../../../kernel/part.ts';
import { connectedProgram, type HandleResult } from '../../flux/index.ts';
import { asks, waits } from '../../program/index.ts';
import * as kvs from '../calls.ts';

export interface Diary {
  readonly key: string;
  readonly pages: number;
  /** The most that passes before each page. */
  readonly think: Micros;
}

type Memory = { readonly page: number };

/** How long it waits before it looks, or looks again. */
const PATIENCE = { low: 20_000, high: 20_000 };

export function diary({ key, pages, think }: Diary): Part {
  const isLast = ({ page }: Memory): boolean => page === pages;
  const next = ({ page }: Memory): Partial<Memory> => ({ page: page + 1 });
  const isThere = ({ page }: Memory, { value }: HandleResult): boolean => value === `page ${page}`;
  const surprised = (_memory: Memory, { value }: HandleResult): Fact => ({
    fact: 'noticed',
    about: key,
    value,
  });
  return connectedProgram<Memory, HandleResult>({
    memory: { page: 1 },
    begins: 'thinking',
    looks: 'waiting',
    timers: { think: { low: 0, high: think }, patience: PATIENCE },
    states: {
      thinking: waits('think', 'writing'),
      writing: asks(
        ({ page }) => kvs.commit([kvs.put(key, `page ${page}`)]),
        { if: (memory, told) => told.outcome === 'ok' && isLast(memory), go: 'done' },
        { if: (_memory, { outcome }) => outcome === 'ok', learns: next, go: 'thinking' },
        'waiting',
      ),
      waiting: waits('patience', 'looking'),
      looking: asks(
        () => kvs.lookup(key),
        {
          if: (memory, told) => isThere(memory, told) && isLast(memory),
          states: surprised,
          go: 'done',
        },
        { if: isThere, states: surprised, learns: next, go: 'thinking' },
        { if: (_memory, { error }) => error === null || error === 'ENOENT', go: 'writing' },
        'waiting',
      ),
      done: {},
    },
  });
}
