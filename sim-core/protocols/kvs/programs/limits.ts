/**
 * An admin who changes a limit, a governor that has to keep to it, and others that write other
 * things: what it takes for one version to be lost and the next to arrive.
 */
import type { Range } from '../../../base/integers.ts';
import { ms } from '../../../base/time.ts';
import type { Fact } from '../../../kernel/facts.ts';
import type { Part } from '../../../kernel/part.ts';
import { connectedProgram, type HandleResult, type Response } from '../../flux/index.ts';
import { asks, waits } from '../../program/index.ts';
import * as kvs from '../calls.ts';
import type { Op } from '../transaction.ts';
import type { WatchFlag } from '../watch-messages.ts';

export const LIMIT = 'power.limit';
export const LIMIT_AT_FIRST = { [LIMIT]: '300' };
const NEW_LIMIT = '200';

export function admin(after: Range): Part {
  return committer([{ op: kvs.put(LIMIT, NEW_LIMIT), after }]);
}

/** One line at the beginning, and one when it has something to say again. */
export function logger(first: Range, second: Range): Part {
  return committer([
    { op: kvs.put('log.1', 'all well'), after: first },
    { op: kvs.put('log.2', 'all well'), after: second },
  ]);
}

type Done = { readonly done: number };

interface TimedCommit {
  readonly op: Op;
  /** How long it waits before. */
  readonly after: Range;
}

function committer(commits: readonly TimedCommit[]): Part {
  const isLast = ({ done }: Done) => done === commits.length - 1;
  const after = (context: object) => commits[(context as Done).done]?.after ?? { low: 0, high: 0 };
  return connectedProgram<Done, HandleResult>({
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

/** A way to rank 0 that is broken may stand again by then. */
const PATIENCE = { low: ms(5), high: ms(10) };

/** Takes the limit to be what it was last told. A watch that ends with an error it sets anew. */
export function governor(flags: readonly WatchFlag[]): Part {
  return connectedProgram<Record<never, never>, Response>({
    memory: {},
    begins: 'watching',
    opens: 'watching',
    timers: { patience: PATIENCE },
    states: {
      watching: {
        asks: () => kvs.watch(LIMIT, LIMIT, flags),
        on: {
          response: [
            { if: (_memory, { errnum }) => errnum !== 0, go: 'leftAlone' },
            { states: (_memory, told) => is(kvs.textIn(told)) },
          ],
        },
      },
      leftAlone: waits('patience', 'watching'),
    },
  });
}

function is(value: string): Fact {
  return { fact: 'believes', about: LIMIT, value };
}
