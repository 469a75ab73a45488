/**
 * Reader and writer threads for a two-line file. Neither operation is atomic, so a reader may see
 * one line of the old file and one of the new.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Begin, End } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, waits, type Path, type ProgramState } from '../../../shared/program/index.ts';
import { acquire, release } from '../nodes/calls.ts';
import { blocksFor, read, thread, write, type CallResult } from './thread.ts';

export interface SharingConfig {
  /** Name of the lock, or null if the threads take no lock. */
  readonly lock: string | null;
  readonly file: string;
  readonly turns: number;
}

/** Delays before each turn and between the two lines. */
export type SharingTimings = Readonly<Record<'rest' | 'line', Range>>;

type Memory = { readonly turn: number; readonly first: Json; readonly second: Json };

const INITIAL_MEMORY: Memory = { turn: 0, first: null, second: null };

export function reader(name: string, sharing: SharingConfig, timers: SharingTimings): Part {
  const { states, leaves } = turn('read', 'reading', sharing, readResult);
  const { file } = sharing;
  return thread<Memory>(name, {
    memory: INITIAL_MEMORY,
    begins: 'resting',
    timers,
    states: {
      ...states,
      reading: asks(() => read(file, 'first'), {
        learns: (_memory, { value }) => ({ first: value }),
        go: 'readingOn',
      }),
      readingOn: waits('line', 'readingTheEnd'),
      readingTheEnd: asks(
        () => read(file, 'second'),
        ...leaves.map((path) => ({
          ...path,
          learns: (_memory: Memory, { value }: CallResult) => ({ second: value }),
        })),
      ),
    },
  });
}

/** Writes a unique value to both lines, such as `W.2` in the second turn of W. */
export function writer(name: string, sharing: SharingConfig, timers: SharingTimings): Part {
  const { states, leaves } = turn('write', 'writing', sharing, () => ({ outcome: 'ok' }));
  const { file } = sharing;
  const word = ({ turn }: Memory) => `${name}.${turn}`;
  return thread<Memory>(name, {
    memory: INITIAL_MEMORY,
    begins: 'resting',
    timers,
    states: {
      ...states,
      writing: asks((memory) => write(file, 'first', word(memory)), 'writingOn'),
      writingOn: waits('line', 'writingTheEnd'),
      writingTheEnd: asks((memory) => write(file, 'second', word(memory)), ...leaves),
    },
  });
}

interface Turn {
  readonly states: Readonly<Record<string, ProgramState<Memory, CallResult>>>;
  /** Transitions to take after the last line is read or written. */
  readonly leaves: readonly Path<Memory, CallResult>[];
}

/** Creates the states of one turn: rest, acquire the lock, read or write, and release the lock. */
function turn(
  operation: 'read' | 'write',
  first: string,
  { lock, turns }: SharingConfig,
  end: (memory: Memory) => End,
): Turn {
  const begins = (): Begin => ({ operation, key: 'file', args: {} });
  const learns = ({ turn }: Memory) => ({ turn: turn + 1 });
  const resting = { waits: { rest: { learns, begins, go: lock === null ? first : 'acquiring' } } };
  const endOfTurn: readonly Path<Memory, CallResult>[] = [
    { if: ({ turn }) => turn >= turns, ends: end, go: 'done' },
    { ends: end, go: 'resting' },
  ];
  if (lock === null) return { states: { resting, done: {} }, leaves: endOfTurn };
  const call = acquire(lock, operation === 'read' ? 'acquire_read' : 'acquire_write');
  return {
    states: {
      resting,
      acquiring: blocksFor<Memory>(call, first),
      leaving: blocksFor<Memory>(release(lock), ...endOfTurn),
      done: {},
    },
    leaves: [{ go: 'leaving' }],
  };
}

/** Returns both lines, such as `W.1 W.1`. They differ after a torn read. */
function readResult({ first, second }: Memory): End {
  return { outcome: 'ok', value: `${String(first)} ${String(second)}` };
}
