/**
 * Client that writes diary pages in sequence. If a write is not acknowledged, it reads the key to
 * find out whether the write took effect.
 *
 *   thinking --> writing --ok--> thinking ... --> done
 *                  |                ^  ^
 *                  |  not ok        |  | the page is stored
 *                  +--> waiting --> looking --> writing     not stored, or no rank is reachable
 */
import type { Micros } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { connectedProgram, type HandleResult } from '../flux/index.ts';
import { asks, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';

export interface Diary {
  readonly key: string;
  readonly pages: number;
  /** Maximum think time before each page. */
  readonly think: Micros;
}

type Memory = { readonly page: number };

/** Delay before each attempt to read the key. */
const RETRY_DELAY = { low: 20_000, high: 20_000 };

export function diary({ key, pages, think }: Diary): Part {
  const isLast = ({ page }: Memory): boolean => page === pages;
  const next = ({ page }: Memory): Partial<Memory> => ({ page: page + 1 });
  const isStored = ({ page }: Memory, { value }: HandleResult): boolean => value === `page ${page}`;
  const reportStored = (_memory: Memory, { value }: HandleResult): Fact => ({
    fact: 'noticed',
    about: key,
    value,
  });
  return connectedProgram<Memory, HandleResult>({
    memory: { page: 1 },
    begins: 'thinking',
    looks: 'waiting',
    timers: { think: { low: 0, high: think }, patience: RETRY_DELAY },
    states: {
      thinking: waits('think', 'writing'),
      writing: asks(
        ({ page }) => kvs.commit([kvs.put(key, `page ${page}`)]),
        { if: (memory, result) => result.outcome === 'ok' && isLast(memory), go: 'done' },
        { if: (_memory, { outcome }) => outcome === 'ok', learns: next, go: 'thinking' },
        'waiting',
      ),
      waiting: waits('patience', 'looking'),
      looking: asks(
        () => kvs.lookup(key),
        {
          if: (memory, result) => isStored(memory, result) && isLast(memory),
          states: reportStored,
          go: 'done',
        },
        { if: isStored, states: reportStored, learns: next, go: 'thinking' },
        { if: (_memory, { error }) => error === null || error === 'ENOENT', go: 'writing' },
        'waiting',
      ),
      done: {},
    },
  });
}
