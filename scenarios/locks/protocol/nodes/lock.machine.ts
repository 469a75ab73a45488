/**
 * Lock state machine, shared by the threads of a process. Calls are not messages, and take no time
 * unless the thread has to wait.
 *
 *           acquire [available] / reply to the thread
 *           acquire [otherwise] / wait          release / notify eligible waiters
 *   quiet ------------------------------------------------> waking
 *     ^                                                        | wakes: the first of them runs
 *     +----- [available] acquire, [otherwise] wait ------------+
 *
 * A notified thread runs after a short delay, during which another thread may take the lock.
 */
import type { AnyStateMachine } from 'xstate';
import {
  call,
  defineMachine,
  clearTimer,
  fact,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { KeyedTimer, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import { createTransitions, findWokenWaiter } from './transitions.ts';
import type { Lock, LockRules } from './lock.ts';
import {
  FOREVER,
  result,
  type AcquireCall,
  type ReleaseCall,
  type TimeoutEvent,
} from './messages.ts';
import { createLockFacts } from './facts.ts';

const { createMachine } = defineMachine<Lock, AcquireCall | ReleaseCall | TimeoutEvent>()('wakes');

/** @param resource the lock's name in facts */
export function createLockMachine(rules: LockRules, resource: string): AnyStateMachine {
  const after = createTransitions(rules);
  const facts = createLockFacts(rules, resource);

  const acquire = [
    { guard: when(hasInvalidArguments), actions: call(raiseValueError) },
    { guard: when(after.isRejected), actions: call(returnFalse) },
    {
      guard: when(after.canAcquire),
      actions: [fact(facts.holds), update(after.acquired), call(returnTrue)],
    },
    { guard: when(mustNotWait), actions: call(returnFalse) },
    {
      guard: when(hasTimeout),
      actions: [fact(facts.wants), update(after.waiting), setTimer(timeoutTimer)],
    },
    { actions: [fact(facts.wants), update(after.waiting)] },
  ];

  return createMachine({
    id: 'lock',
    context: { fields: rules.free, holders: [], waiting: [] },
    initial: 'quiet',
    on: {
      acquire,
      acquire_read: acquire,
      acquire_write: acquire,
      promote: acquire,
      release: [
        { guard: when(after.isNotHeld), actions: call(after.raiseRuntimeError) },
        { actions: [fact(facts.releases), update(after.released), call(returnTrue)] },
      ],
      demote: { actions: [fact(facts.demotes), update(after.demoted), call(returnTrue)] },
      timeout: {
        guard: when(isStillWaiting),
        actions: [fact(facts.reportsTimeout), call(returnTimedOut), update(after.removeTimedOut)],
      },
    },
    states: {
      quiet: { always: { guard: when(isSomeWoken), target: 'waking' } },
      waking: {
        // The notified thread timed out before it ran.
        always: { guard: when(isNoneWoken), target: 'quiet' },
        after: {
          wakes: [
            {
              guard: when(after.canWokenAcquire),
              target: 'quiet',
              actions: [
                fact(facts.wokenHolds),
                call(returnToWoken),
                clearTimer(wokenTimeoutTimer),
                update(after.wokenAcquired),
              ],
            },
            { target: 'quiet', actions: update(waitAgain) },
          ],
        },
      },
    },
  });
}

/** True if Python would raise `ValueError` for these arguments. */
function hasInvalidArguments(
  _lock: Lock,
  { blocking = true, timeout = FOREVER }: AcquireCall,
): boolean {
  return blocking ? timeout < 0 && timeout !== FOREVER : timeout !== FOREVER;
}

function raiseValueError(_lock: Lock, { from, blocking = true }: AcquireCall): PartCall {
  const why = blocking
    ? 'timeout value must be positive'
    : "can't specify a timeout for a non-blocking call";
  return result(from, false, `ValueError: ${why}`);
}

function mustNotWait(_lock: Lock, { blocking = true, timeout }: AcquireCall): boolean {
  return !blocking || timeout === 0;
}

function hasTimeout(_lock: Lock, { timeout = FOREVER }: AcquireCall): boolean {
  return timeout > 0;
}

function timeoutTimer(_lock: Lock, { from }: AcquireCall): KeyedTimer {
  return { name: 'timeout', key: from };
}

function isStillWaiting({ waiting }: Lock, { key }: TimeoutEvent): boolean {
  return waiting.some(({ thread }) => thread === key);
}

function isSomeWoken({ waiting }: Lock): boolean {
  return waiting.some(({ woken }) => woken);
}

function isNoneWoken(lock: Lock): boolean {
  return !isSomeWoken(lock);
}

function wokenTimeoutTimer(lock: Lock): KeyedTimer {
  return { name: 'timeout', key: findWokenWaiter(lock).thread };
}

/** Another thread took the lock first, so the woken waiter moves to the back of the queue. */
function waitAgain({ waiting }: Lock): Partial<Lock> {
  const woken = waiting.find((waiter) => waiter.woken);
  if (!woken) return {};
  return { waiting: [...waiting.filter((waiter) => waiter !== woken), { ...woken, woken: false }] };
}

function returnTrue(_lock: Lock, { from }: AcquireCall | ReleaseCall): PartCall {
  return result(from, true);
}

function returnFalse(_lock: Lock, { from }: AcquireCall): PartCall {
  return result(from, false);
}

function returnTimedOut(_lock: Lock, { key }: TimeoutEvent): PartCall {
  return result(key, false);
}

function returnToWoken(lock: Lock): PartCall {
  return result(findWokenWaiter(lock).thread, true);
}
