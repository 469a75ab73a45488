/**
 * The PostgreSQL server behind FlowDB. It has transactions, and tables that become visible when
 * they are committed.
 *
 *              a statement / enqueue it
 *   serving ------------------------------------> serving
 *      each unblocked statement gets a reply at once, or runs in its own process
 */
import {
  call,
  defineMachine,
  fact,
  reply,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { AnyStateMachine } from 'xstate';
import * as rules from './locking.ts';
import {
  STATEMENTS,
  type StatementRequest,
  type LinkChange,
  type QueryFinished,
} from './messages.ts';
import { recover, save } from './recovery.ts';

const { createMachine } = defineMachine<
  rules.Postgres,
  StatementRequest | QueryFinished | LinkChange
>()();

const statement = [
  { guard: when(rules.isDuplicate) },
  { guard: when(rules.isClosed), actions: reply(rules.rejectClosed) },
  { actions: [fact(rules.wants), update(rules.enqueue), update(save)] },
];

// XState infers a machine's type from its literal, but these transitions are generated from a list.
export const postgresMachine = (createMachine as unknown as (config: object) => AnyStateMachine)({
  id: 'postgres',
  context: ({ input }: { readonly input: PartInput }) => recover(input),
  initial: 'serving',
  on: {
    ...Object.fromEntries(STATEMENTS.map((type) => [type, statement])),
    ran: [
      {
        guard: when(rules.isClientGone),
        actions: [fact(rules.releaseFinishedLocks), update(rules.rollBackFinished)],
      },
      {
        actions: [fact(rules.executed), reply(rules.replyWhenDone), update(rules.forget)],
      },
    ],
    'link.down': { actions: [fact(rules.releaseLostLocks), update(rules.dropSessions)] },
  },
  states: {
    serving: {
      always: [
        {
          guard: when(rules.isLong),
          actions: [fact(rules.acquiresLocks), call(rules.startQuery), update(rules.markRunning)],
        },
        {
          guard: when(rules.hasNext),
          actions: [
            fact(rules.acquiresLocks),
            reply(rules.replyAtOnce),
            update(rules.completeStatement),
            update(save),
          ],
        },
      ],
    },
  },
});
