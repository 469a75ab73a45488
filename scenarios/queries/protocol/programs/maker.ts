/**
 * Non-atomic creation of a query's state machine in Redis, as in FlowKit: first the state, then one
 * hash per event. FlowKit does this whenever it accesses a query, even just to report its status.
 *
 *     GET state      there is none
 *     SETNX state known
 *     HSET queue known queued
 *     HSET execute queued executing
 *     …                                 a concurrent reader finds a state and assumes the rest
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, type Path } from '../../../shared/program/index.ts';
import { redis, type Command } from '../../../shared/redis/index.ts';
import { EVENTS, TRANSITIONS, type QueryEvent } from '../nodes/query-state.ts';
import { eventKey, stateKey } from '../nodes/scripts.ts';
import { catching, hasFailed, sendEvent, submit, type Result } from './calls.ts';

export interface MakerOptions {
  readonly query: string;
  /** `look` only reads the query. `store` also submits it. */
  readonly does: 'look' | 'store';
  readonly order: 'state first' | 'table first' | readonly MachinePiece[];
}

/**
 * A piece of the machine: its state, the hash for `queue` or `execute`, or the hashes for all other
 * events.
 */
export type MachinePiece = 'state' | 'queue' | 'execute' | 'others';

type Memory = { readonly sent: number };

export function maker(name: string, { query, does, order }: MakerOptions, rest: Range): Part {
  const commands = commandsFor(query, order);
  const key = stateKey(query);
  const exists = (_memory: Memory, { value }: Result) => value !== null;
  const hasMore = ({ sent }: Memory) => sent + 1 < commands.length;
  const next = ({ sent }: Memory) => ({ sent: sent + 1 });
  const finish: Path<Memory, Result> = { ends: () => ({ outcome: 'ok' }), go: 'done' };
  const failed: Path<Memory, Result> = {
    if: hasFailed,
    ends: (_memory, { error }) => ({ outcome: 'fail', error }),
    go: 'done',
  };
  const afterCreation = does === 'store' ? { go: 'queueing' } : finish;
  const part = programPart<Memory, Result>({
    memory: { sent: 0 },
    begins: 'resting',
    timers: { rest },
    states: {
      resting: {
        waits: {
          rest: {
            begins: () => ({ operation: does, key: query, args: { key: query } }),
            go: 'looking',
          },
        },
      },
      ...catching<Memory>([failed], {
        looking: asks(
          () => redis({ type: 'GET', key }),
          { if: exists, ...afterCreation },
          'making',
        ),
        making: asks<Memory, Result>(
          ({ sent }) => redis(commands[sent] ?? { type: 'GET', key }),
          { if: hasMore, learns: next, go: 'making' },
          afterCreation,
        ),
        queueing: asks(() => sendEvent('queue', query), 'submitting'),
      }),
      // The job is submitted and reported as accepted, whatever `queue` returned.
      submitting: asks(() => submit(query), finish),
      done: {},
    },
  });
  return { ...part, name };
}

const STATE_FIRST: readonly MachinePiece[] = ['state', 'queue', 'execute', 'others'];
const TABLE_FIRST: readonly MachinePiece[] = ['queue', 'execute', 'others', 'state'];

function commandsFor(query: string, order: MakerOptions['order']): readonly Command[] {
  const preset = order === 'state first' ? STATE_FIRST : TABLE_FIRST;
  return (typeof order === 'string' ? preset : order).flatMap((piece) => {
    if (piece === 'state') return [{ type: 'SETNX', key: stateKey(query), value: 'known' }];
    return EVENTS.filter((event) => getPiece(event) === piece).flatMap((event) =>
      hashFor(query, event),
    );
  });
}

function getPiece(event: QueryEvent): MachinePiece {
  return event === 'queue' || event === 'execute' ? event : 'others';
}

function hashFor(query: string, event: QueryEvent): readonly Command[] {
  return Object.entries(TRANSITIONS[event])
    // The state `reset_failed` was added in a later version.
    .filter((transition) => !transition.includes('reset_failed'))
    .map(([field, value]) => ({ type: 'HSET', key: eventKey(query, event), field, value }));
}
