/**
 * Lease holder: a process that increments a number in a file while it holds a Redis lock. It never
 * reads a clock, so it does not know if its lease expires while it works.
 *
 *   resting --> taking --> (numbering) --> reading --> thinking --> writing --> releasing
 *                ^  | rejected                 | rejected           | rejected
 *                +--+ retry later              +--------------------+--> turned away
 *
 * In a live run, each command is one more turn, which starts without a rest.
 */
import type { Range } from '../../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../../sim-core/base/time.ts';
import type {
  CommandInput,
  CommandSpecs,
} from '../../../../../sim-core/kernel/parts/command-spec.ts';
import type { Fact } from '../../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../../sim-core/kernel/parts/part.ts';
import {
  asks,
  programPart,
  waits,
  type Path,
  type ProgramState,
} from '../../../../shared/program/index.ts';
import { redis } from '../../../../shared/redis/index.ts';
import { readFile, writeFile } from '../nodes/storage-client.machine.ts';

export interface HolderConfig {
  /** Lease duration in milliseconds, or null if the lock never expires. */
  readonly lease: number | null;
  /** Source of the fencing token: none, a second command, or the script that acquires the lock. */
  readonly numbered: 'no' | 'in a second command' | 'with the lock';
  readonly turns: number;
}

/** Delays before each turn, before a retry, between read and write, and before a second command. */
export type HolderTimings = Readonly<Record<'rest' | 'again' | 'work' | 'moment', Range>>;

type Memory = {
  readonly turn: number;
  /** The fencing token. */
  readonly number: number;
  readonly count: number;
  /** The names of all commands so far, and how many of them have started. */
  readonly commands?: readonly string[];
  readonly started?: number;
  readonly isSlow?: boolean;
};

interface Result {
  readonly type: 'result';
  readonly value: unknown;
  readonly error: string;
  /** The request was sent again after a broken connection. */
  readonly isResent?: true;
}

const LOCK = 'lock';

const COMMANDS: CommandSpecs = {
  add: { about: 'Takes the lock, and adds one to the count', args: [] },
  'slow-add': { about: 'Adds one, but stalls between its read and its write', args: [] },
};

/** A slow turn stalls for this many milliseconds more than the lease. */
const OVERRUN = 100;

export function holder(name: string, holding: HolderConfig, timers: HolderTimings): Part {
  const stall = ms((holding.lease ?? 0) + OVERRUN);
  const part = programPart<Memory, Result | CommandInput>({
    memory: { turn: 0, number: 0, count: 0 },
    begins: 'resting',
    timers: { ...timers, stall: { low: stall, high: stall } },
    states: { ...createLockStates(name, holding), ...createFileStates(name) },
    always: { command: { learns: queueCommand } },
  });
  return { ...part, commands: COMMANDS };
}

type States = Readonly<Record<string, ProgramState<Memory, Result | CommandInput>>>;

/** States that acquire the lock and its token, and release the lock. */
function createLockStates(name: string, { lease, numbered, turns }: HolderConfig): States {
  const hasAtomicToken = numbered === 'with the lock';
  const PX = lease === null ? {} : { PX: lease };
  const args = [name, String(lease)];
  const take = () =>
    hasAtomicToken
      ? redis({ type: 'EVAL', script: 'take with number', keys: [LOCK, 'counter'], args })
      : redis({ type: 'SET', key: LOCK, value: name, NX: true, ...PX });
  const gets: Path<Memory, Result> = hasAtomicToken
    ? { states: (...input) => [lockFact('holds', name)(), tokenFact(...input)], learns: storeToken }
    : { states: lockFact('holds', name) };
  const removeOwn = () =>
    redis({ type: 'EVAL', script: 'delete if mine', keys: [LOCK], args: [name] });
  const command = beginTurn<CommandInput>(name, (memory, input) =>
    takeCommand(queueCommand(memory, input)),
  );
  return {
    resting: { waits: { rest: beginTurn(name, takeOwnTurn) }, on: { command } },
    taking: asks(
      take,
      { if: isRejected, go: 'waiting' },
      { ...gets, go: numbered === 'in a second command' ? 'locked' : 'reading' },
    ),
    waiting: waits('again', 'taking'),
    locked: waits('moment', 'numbering'),
    numbering: asks(
      () => redis({ type: 'INCR', key: 'counter' }),
      { if: isRejected, go: 'awaitingRedis' },
      {
        states: tokenFact,
        learns: storeToken,
        go: 'reading',
      },
    ),
    awaitingRedis: waits('again', 'numbering'),
    releasing: asks<Memory, Result>(
      removeOwn,
      { if: hasQueuedCommand, ...beginTurn(name, takeCommand) },
      { if: ({ turn, started = 0 }) => turn - started >= turns, go: 'done' },
      'resting',
    ),
    done: { on: { command } },
  };
}

function beginTurn<Input>(
  name: string,
  learns: (memory: Memory, input: Input) => Memory,
): Path<Memory, Input> {
  return {
    states: lockFact('wants', name),
    learns,
    begins: (memory) => {
      const request = getRequestId(name, memory);
      return { operation: 'add', key: 'file', args: { by: 1 }, request };
    },
    go: 'taking',
  };
}

function takeOwnTurn(memory: Memory): Memory {
  return { ...memory, turn: memory.turn + 1, ...(memory.isSlow && { isSlow: false }) };
}

function queueCommand(memory: Memory, { name }: CommandInput): Memory {
  return { ...memory, commands: [...(memory.commands ?? []), name] };
}

function hasQueuedCommand({ commands = [], started = 0 }: Memory): boolean {
  return started < commands.length;
}

function takeCommand(memory: Memory): Memory {
  const { turn, commands = [], started = 0 } = memory;
  return {
    ...memory,
    turn: turn + 1,
    started: started + 1,
    isSlow: commands[started] === 'slow-add',
  };
}

/** States that read and write the file while the process believes that it holds the lock. */
function createFileStates(name: string): States {
  return {
    reading: asks<Memory, Result>(
      (memory) => readFile(memory.number, getRequestId(name, memory)),
      { if: isRejected, go: 'turnedAway' },
      { if: ({ isSlow }) => isSlow === true, learns: storeCount, go: 'stalling' },
      { learns: storeCount, go: 'thinking' },
    ),
    thinking: waits('work', 'writing'),
    stalling: waits('stall', 'writing'),
    writing: asks<Memory, Result>(
      (memory) => writeFile(memory.number, getRequestId(name, memory), memory.count + 1),
      {
        if: isInDoubt,
        states: lockFact('releases', name),
        ends: () => ({ outcome: 'info', error: 'number too low' }),
        go: 'releasing',
      },
      { if: isRejected, go: 'turnedAway' },
      {
        states: lockFact('releases', name),
        ends: ({ count }) => ({ outcome: 'ok', value: count + 1 }),
        go: 'releasing',
      },
    ),
    turnedAway: {
      waits: {
        moment: {
          states: lockFact('releases', name),
          ends: () => ({ outcome: 'fail', error: 'number too low' }),
          go: 'releasing',
        },
      },
    },
  };
}

function getRequestId(name: string, { turn }: Memory): string {
  return `${name}#${turn}`;
}

function lockFact(fact: 'wants' | 'holds' | 'releases', by: string) {
  return (): Fact => ({ fact, resource: LOCK, mode: 'exclusive', by });
}

function tokenFact(_memory: Memory, { value }: Result): Fact {
  return { fact: 'believes', about: 'number', value: Number(value) };
}

function storeToken(_memory: Memory, { value }: Result): Partial<Memory> {
  return { number: Number(value) };
}

function storeCount(_memory: Memory, { value }: Result): Partial<Memory> {
  return { count: Number(value) };
}

function isRejected(_memory: Memory, { value, error }: Result): boolean {
  return value === null || error !== '';
}

/** True if the file rejects a resent write. It may have accepted the first attempt. */
function isInDoubt(memory: Memory, result: Result): boolean {
  return result.isResent === true && isRejected(memory, result);
}
