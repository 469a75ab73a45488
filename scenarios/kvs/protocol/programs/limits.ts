/**
 * An admin that changes a limit, a governor that watches it, and a logger that writes other keys.
 * The logger's writes create a later version, which can arrive after the admin's version is lost.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { connectedProgram, type HandleResult, type Response } from '../flux/index.ts';
import { asks, waits } from '../../../shared/program/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { Op } from '../nodes/transaction.ts';
import type { WatchFlag } from '../nodes/watch-messages.ts';

export const LIMIT = 'power.limit';
export const INITIAL_LIMIT = { [LIMIT]: '300' };
const NEW_LIMIT = '200';

export function admin(after: Range): Part {
  return committer([{ op: kvs.put(LIMIT, NEW_LIMIT), after }]);
}

/** Writes one line at the start and another one later. */
export function logger(first: Range, second: Range): Part {
  return committer([
    { op: kvs.put('log.1', 'all well'), after: first },
    { op: kvs.put('log.2', 'all well'), after: second },
  ]);
}

type Progress = { readonly done: number };

interface TimedCommit {
  readonly op: Op;
  /** Delay before the commit. */
  readonly after: Range;
}

function committer(commits: readonly TimedCommit[]): Part {
  const isLast = ({ done }: Progress) => done === commits.length - 1;
  const after = (context: object) =>
    commits[(context as Progress).done]?.after ?? { low: 0, high: 0 };
  return connectedProgram<Progress, HandleResult>({
    memory: { done: 0 },
    begins: 'waiting',
    timers: { after },
    states: {
      waiting: waits('after', 'committing'),
      committing: asks(
        ({ done }) => kvs.commit(commits.slice(done, done + 1).map(({ op }) => op)),
        { if: isLast, go: 'over' },
        { learns: ({ done }) => ({ done: done + 1 }), go: 'waiting' },
      ),
      over: {},
    },
  });
}

/** Delay before watching again, which gives a broken path to rank 0 time to recover. */
const RETRY_DELAY = { low: ms(5), high: ms(10) };

/** Client that tracks the limit. It restarts a watch that ends with an error. */
export function governor(flags: readonly WatchFlag[]): Part {
  return connectedProgram<Record<never, never>, Response>({
    memory: {},
    begins: 'watching',
    opens: 'watching',
    timers: { patience: RETRY_DELAY },
    states: {
      watching: {
        asks: () => kvs.watch(LIMIT, LIMIT, flags),
        on: {
          response: [
            { if: (_memory, { errnum }) => errnum !== 0, go: 'leftAlone' },
            { states: (_memory, response) => believes(kvs.getText(response)) },
          ],
        },
      },
      leftAlone: waits('patience', 'watching'),
    },
  });
}

function believes(value: string): Fact {
  return { fact: 'believes', about: LIMIT, value };
}
