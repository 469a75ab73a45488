/** Lock properties: the guarantees of every lock under correct use, and how the kinds differ. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { acquire, release } from './index.ts';
import { runSteps } from './testing/threads.ts';

const read = (thread) => ({ thread, call: acquire('it', 'acquire_read') });
const write = (thread) => ({ thread, call: acquire('it', 'acquire_write') });
const promote = (thread) => ({ thread, call: acquire('it', 'promote') });
const done = (thread) => ({ thread, call: release('it') });

/** Returns the holders and the waiters after the last step. */
function after(kind, ...steps) {
  const { lock } = runSteps(kind, steps).at(-1);
  const names = (threads) => threads.map(({ thread }) => thread).join(' ');
  return `${names(lock.holders)} | ${names(lock.waiting)}`;
}

describe('a reader that arrives after a waiting writer', () => {
  const calls = [read('R1'), write('W'), read('R2')];
  it.each([
    ['RWLock', 'R1 | W R2'],
    ['readers first', 'R1 R2 | W'],
    ['fair', 'R1 | W R2'],
  ])('%s', (kind, answer) => expect(after(kind, ...calls)).toBe(answer));
});

describe('the next holder after a writer, when a reader was waiting first', () => {
  const calls = [write('W1'), read('R1'), write('W2'), read('R2'), done('W1')];
  it.each([
    ['RWLock', 'W2 | R1 R2'],
    ['readers first', 'R1 R2 | W2'],
    ['fair', 'R1 | W2 R2'],
  ])('%s', (kind, answer) => expect(after(kind, ...calls)).toBe(answer));
});

describe('the last reader’s promotion while a writer waits', () => {
  const calls = [read('R'), write('W'), promote('R')];
  it.each([
    ['RWLock', 'R | W'],
    ['fair', 'W | R'],
  ])('%s', (kind, answer) => expect(after(kind, ...calls)).toBe(answer));
});

describe('a nested read while a writer waits', () => {
  const calls = [read('R'), write('W'), read('R')];
  it.each([
    ['RWLock', 'R | W R'],
    ['fair', 'R | W R'],
    ['readers first', 'R | W'],
    ['reentrant reads', 'R | W'],
  ])('%s', (kind, answer) => expect(after(kind, ...calls)).toBe(answer));
});

it('promotes one reader ahead of all writers and rejects a second', () => {
  const calls = [read('A'), read('B'), write('W'), promote('A')];
  expect(after('one upgrader', ...calls)).toBe('A B | W A');
  const rejected = runSteps('one upgrader', [...calls, promote('B')]).at(-1);
  expect(rejected.results).toEqual([['B', { acquired: false, error: '' }]]);
  expect(after('one upgrader', ...calls, promote('B'), done('B'))).toBe('A | W');
});

describe('for any sequence of requests', () => {
  const THREADS = ['A', 'B', 'C', 'D'];
  const anyTurns = fc.array(
    fc.record({ thread: fc.constantFrom(...THREADS), reads: fc.boolean() }),
    { maxLength: 24 },
  );

  /** Each thread alternately acquires and releases the lock. A waiting thread skips its turn. */
  function playTurns(kind, turns) {
    const steps = [];
    for (const { thread, reads } of turns) {
      const { lock } = runSteps(kind, steps).at(-1) ?? { lock: { holders: [], waiting: [] } };
      if (lock.waiting.some((one) => one.thread === thread)) continue;
      const has = lock.holders.some((one) => one.thread === thread);
      steps.push(has ? done(thread) : reads ? read(thread) : write(thread));
    }
    return runSteps(kind, steps);
  }

  it.each(['RWLock', 'readers first', 'fair', 'reentrant reads', 'one upgrader'])(
    '%s has one writer or readers, and is never idle while a thread waits',
    async (kind) => {
      await fc.assert(
        fc.property(anyTurns, (turns) => {
          for (const { lock, waits } of playTurns(kind, turns)) {
            const writers = lock.holders.filter(({ mode }) => mode === 'exclusive');
            expect(writers.length === 0 || lock.holders.length === 1).toBe(true);
            expect(lock.waiting.length === 0 || lock.holders.length > 0).toBe(true);
            // With correct use, waiters never form a cycle.
            for (const { thread } of lock.waiting) expect(waits.cycleThrough(thread)).toBeNull();
          }
        }),
        { numRuns: 25 },
      );
    },
  );
});
