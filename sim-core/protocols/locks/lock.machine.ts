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
import { call, chartOf, clearTimer, fact, setTimer, update, when } from '../../kernel/chart.ts';
import type { KeyedTimer, PartCall } from '../../kernel/effects.ts';
import { changing, wokenIn } from './changing.ts';
import type { Lock, LockRules } from './lock.ts';
import { FOR_EVER, result, type AcquireCall, type ReleaseCall, type TimeOut } from './messages.ts';
import { stating } from './stating.ts';

const { createMachine } = chartOf<Lock, AcquireCall | ReleaseCall | TimeOut>()('wakes');

/** @param resource the lock's name in facts */
export function lockChart(rules: LockRules, resource: string): AnyStateMachine {
  const after = changing(rules);
  const says = stating(rules, resource);

  const acquire = [
    { guard: when(isWrong), actions: call(raiseValueError) },
    { guard: when(after.isRefused), actions: call(tellNo) },
    {
      guard: when(after.mayHave),
      actions: [fact(says.holds), update(after.acquired), call(tellYes)],
    },
    { guard: when(mustNotWait), actions: call(tellNo) },
    { guard: when(isTimed), actions: [fact(says.wants), update(after.waiting), setTimer(timeOut)] },
    { actions: [fact(says.wants), update(after.waiting)] },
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
        { actions: [fact(says.releases), update(after.released), call(tellYes)] },
      ],
      demote: { actions: [fact(says.demotes), update(after.demoted), call(tellYes)] },
      timeout: {
        guard: when(stillWaits),
        actions: [fact(says.givesUp), call(tellLate), update(after.gaveUp)],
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
              guard: when(after.wokenMayHave),
              target: 'quiet',
              actions: [
                fact(says.wokenHolds),
                call(tellWoken),
                clearTimer(wokenTimeOut),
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

/** Python's argument validation. */
function isWrong(_lock: Lock, { blocking = true, timeout = FOR_EVER }: AcquireCall): boolean {
  return blocking ? timeout < 0 && timeout !== FOR_EVER : timeout !== FOR_EVER;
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

function isTimed(_lock: Lock, { timeout = FOR_EVER }: AcquireCall): boolean {
  return timeout > 0;
}

function timeOut(_lock: Lock, { from }: AcquireCall): KeyedTimer {
  return { name: 'timeout', key: from };
}

function stillWaits({ waiting }: Lock, { key }: TimeOut): boolean {
  return waiting.some(({ thread }) => thread === key);
}

function isSomeWoken({ waiting }: Lock): boolean {
  return waiting.some(({ woken }) => woken);
}

function isNoneWoken(lock: Lock): boolean {
  return !isSomeWoken(lock);
}

function wokenTimeOut(lock: Lock): KeyedTimer {
  return { name: 'timeout', key: wokenIn(lock).thread };
}

/** Another thread took the lock first, so the woken waiter moves to the back of the queue. */
function waitAgain({ waiting }: Lock): Partial<Lock> {
  const woken = waiting.find((one) => one.woken);
  if (!woken) return {};
  return { waiting: [...waiting.filter((one) => one !== woken), { ...woken, woken: false }] };
}

function tellYes(_lock: Lock, { from }: AcquireCall | ReleaseCall): PartCall {
  return result(from, true);
}

function tellNo(_lock: Lock, { from }: AcquireCall): PartCall {
  return result(from, false);
}

function tellLate(_lock: Lock, { key }: TimeOut): PartCall {
  return result(key, false);
}

function tellWoken(lock: Lock): PartCall {
  return result(wokenIn(lock).thread, true);
}
