/** Thread that makes a fixed list of calls to locks. It ends early if it does not get a lock. */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { waits } from '../../../shared/program/index.ts';
import { blocksFor, thread, type CallResult } from './thread.ts';

/** @param work the delay before each call */
export function callingThread(name: string, calls: readonly PartCall[], work: Range): Part {
  const isDenied = (_memory: object, { acquired, error }: CallResult): boolean =>
    !acquired && error === '';
  const states = calls.flatMap((call, n) => {
    const next = n + 1 < calls.length ? `working${n + 1}` : 'done';
    return [
      [`working${n}`, waits('work', `calling${n}`)],
      [`calling${n}`, blocksFor<object>(call, { if: isDenied, go: 'done' }, next)],
    ];
  });
  return thread<object>(name, {
    memory: {},
    begins: 'working0',
    timers: { work },
    states: { ...Object.fromEntries(states), done: {} },
  });
}
