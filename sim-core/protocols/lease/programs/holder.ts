/**
 * Lease holder: a process that increments a number in a file while it holds a Redis lock. It never
 * reads a clock, so it does not know if its lease expires while it works.
 *
 *   resting --> taking --> (numbering) --> reading --> thinking --> writing --> releasing
 *                ^  | rejected                 | rejected           | rejected
 *                +--+ retry later              +--------------------+--> turned away
 */
import type { Range } from '../../../base/integers.ts';
import type { Fact } from '../../../kernel/facts.ts';
import type { Part } from '../../../kernel/part.ts';
import { asks, programPart, waits, type Path, type ProgramState } from '../../program/index.ts';
import { redis } from '../../redis/index.ts';
import { readFile, writeFile } from '../storage-client.machine.ts';

export interface Holding {
  /** Lease duration in milliseconds, or null if the lock never expires. */
  readonly lease: number | null;
  /** Source of the fencing token: none, a second command, or the script that acquires the lock. */
  readonly numbered: 'no' | 'in a second command' | 'with the lock';
  readonly turns: number;
}

/** Delays before each turn, before a retry, between read and write, and before a second command. */
export type HoldingPace = Readonly<Record<'rest' | 'again' | 'work' | 'moment', Range>>;

type Memory = {
  readonly turn: number;
  /** The fencing token. */
  readonly number: number;
  readonly count: number;
};

interface Result {
  readonly type: 'result';
  readonly value: unknown;
  readonly error: string;
}

const LOCK = 'lock';

export function holder(name: string, holding: Holding, timers: HoldingPace): Part {
  return programPart<Memory, Result>({
    memory: { turn: 0, number: 0, count: 0 },
    begins: 'resting',
    timers,
    states: { ...withLock(name, holding), ...withFile(name), done: {} },
  });
}

type States = Readonly<Record<string, ProgramState<Memory, Result>>>;

/** States that acquire the lock and its token, and release the lock. */
function withLock(name: string, { lease, numbered, turns }: Holding): States {
  const isNumbered = numbered === 'with the lock';
  const PX = lease === null ? {} : { PX: lease };
  const args = [name, String(lease)];
  const take = () =>
    isNumbered
      ? redis({ type: 'EVAL', script: 'take with number', keys: [LOCK, 'counter'], args })
      : redis({ type: 'SET', key: LOCK, value: name, NX: true, ...PX });
  const gets: Path<Memory, Result> = isNumbered
    ? { states: (...told) => [says('holds', name)(), believes(...told)], learns: learnsNumber }
    : { states: says('holds', name) };
  const removeOwn = () =>
    redis({ type: 'EVAL', script: 'delete if mine', keys: [LOCK], args: [name] });
  return {
    resting: {
      waits: {
        rest: {
          states: says('wants', name),
          learns: ({ turn }) => ({ turn: turn + 1 }),
          begins: (memory) => {
            const request = aboutOf(name, memory);
            return { operation: 'add', key: 'file', args: { by: 1 }, request };
          },
          go: 'taking',
        },
      },
    },
    taking: asks(
      take,
      { if: isRefused, go: 'waiting' },
      { ...gets, go: numbered === 'in a second command' ? 'locked' : 'reading' },
    ),
    waiting: waits('again', 'taking'),
    locked: waits('moment', 'numbering'),
    numbering: asks(() => redis({ type: 'INCR', key: 'counter' }), {
      states: believes,
      learns: learnsNumber,
      go: 'reading',
    }),
    releasing: asks<Memory, Result>(
      removeOwn,
      { if: ({ turn }) => turn >= turns, go: 'done' },
      'resting',
    ),
  };
}

/** States that read and write the file while the process believes that it holds the lock. */
function withFile(name: string): States {
  return {
    reading: asks<Memory, Result>(
      (memory) => readFile(memory.number, aboutOf(name, memory)),
      { if: isRefused, go: 'turnedAway' },
      { learns: (_memory, { value }) => ({ count: Number(value) }), go: 'thinking' },
    ),
    thinking: waits('work', 'writing'),
    writing: asks<Memory, Result>(
      (memory) => writeFile(memory.number, aboutOf(name, memory), memory.count + 1),
      { if: isRefused, go: 'turnedAway' },
      {
        states: says('releases', name),
        ends: ({ count }) => ({ outcome: 'ok', value: count + 1 }),
        go: 'releasing',
      },
    ),
    turnedAway: {
      waits: {
        moment: {
          states: says('releases', name),
          ends: () => ({ outcome: 'fail', error: 'number too low' }),
          go: 'releasing',
        },
      },
    },
  };
}

function aboutOf(name: string, { turn }: Memory): string {
  return `${name}#${turn}`;
}

function says(fact: 'wants' | 'holds' | 'releases', by: string) {
  return (): Fact => ({ fact, resource: LOCK, mode: 'exclusive', by });
}

function believes(_memory: Memory, { value }: Result): Fact {
  return { fact: 'believes', about: 'number', value: Number(value) };
}

function learnsNumber(_memory: Memory, { value }: Result): Partial<Memory> {
  return { number: Number(value) };
}

function isRefused(_memory: Memory, { value, error }: Result): boolean {
  return value === null || error !== '';
}
