/**
 * The PostgreSQL server behind FlowDB. It has transactions, and tables that become visible when
 * they are committed.
 *
 *              a statement / enqueue it
 *   serving ------------------------------------> serving
 *      each unblocked statement gets a reply at once, or runs in its own process
 */
import { call, chartOf, fact, reply, update, when } from '../../kernel/chart.ts';
import type { AnyStateMachine } from 'xstate';
import * as rules from './locking.ts';
import { STATEMENTS, type Asked, type LinkChange, type Ran } from './messages.ts';

const { createMachine } = chartOf<rules.Postgres, Asked | Ran | LinkChange>()();

const statement = [
  { guard: when(rules.isRepeated) },
  { actions: [fact(rules.wants), update(rules.take)] },
];

// XState infers a machine's type from its literal, but these transitions are generated from a list.
export const postgresChart = (createMachine as unknown as (chart: object) => AnyStateMachine)({
  id: 'postgres',
  context: rules.EMPTY,
  initial: 'serving',
  on: {
    ...Object.fromEntries(STATEMENTS.map((type) => [type, statement])),
    ran: [
      {
        guard: when(rules.isGone),
        actions: [fact(rules.letGoRan), update(rules.rollBackRan)],
      },
      {
        actions: [fact(rules.executed), reply(rules.tellRan), update(rules.forget)],
      },
    ],
    'link.down': { actions: [fact(rules.letGoLost), update(rules.lose)] },
  },
  states: {
    serving: {
      always: [
        {
          guard: when(rules.isLong),
          actions: [fact(rules.gets), call(rules.run), update(rules.running)],
        },
        {
          guard: when(rules.hasNext),
          actions: [fact(rules.gets), reply(rules.answer), update(rules.answered)],
        },
      ],
    },
  },
});
