/**
 * State machine of a client handle (`flux_t`). It runs one operation at a time, plus any number of
 * futures.
 *
 *          invoke / begin, send             response [of this request] / end, result
 *   idle -----------------------> waiting -------------------------------------------> idle
 *     ^   ^                        |      |
 *     |   +------------------------+      |  timeout, if it has one / end (info), result
 *     |                                   |
 *     |                   cutOff <--------+  link.down / end (info); all futures fail
 *     |  ready               |
 *     +----- reconnecting <--+  reconnect
 *
 * Timeouts are up to the client (RFC 6), and most clients have none. A handle does not recover by
 * itself. The program is notified (`flux_comms_error_set`), and has to reconnect (`flux_reconnect`)
 * and subscribe again.
 */
import type { AnyStateMachine } from 'xstate';
import { begin, call, chartOf, end, reply, send, update, when } from '../../kernel/chart.ts';
import type { PartInput } from '../../kernel/part.ts';
import * as handle from './handle.ts';
import { READY, responseType, type Wire } from './messages.ts';

const { createMachine } = chartOf<handle.Handle, Wire>()('timeout');

/** XState cannot type the `*` wildcard. The rules declare their own input types. */
const handleMachine = createMachine as unknown as (chart: object) => AnyStateMachine;

const meanwhile = {
  start: { actions: [update(handle.keep), send(handle.askOn)] },
  cancel: { actions: send(handle.cancelFuture) },
  respond: { actions: reply(handle.answer) },
};

const others = [
  { guard: when(handle.isOfFuture), actions: [call(handle.tell), update(handle.drop)] },
  { guard: when(handle.isEvent), actions: call(handle.pass) },
  { guard: when(handle.isRequest), actions: call(handle.serve) },
];

const futuresFail = [call(handle.failFutures), update(handle.dropAll)];

/** Nothing can be sent until the program reconnects. */
const cutOff = {
  on: {
    invoke: {
      actions: [
        update(handle.takeUp),
        begin(handle.operation),
        end(handle.unsent),
        call(handle.unsentResult),
        update(handle.putDown),
      ],
    },
    start: { actions: call(handle.unsentFuture) },
    reconnect: 'reconnecting',
  },
};

/** `flux_reconnect` blocks, so the program's requests are queued until it completes. */
const reconnecting = {
  entry: send(handle.askReady),
  on: {
    invoke: { actions: update(handle.hold) },
    start: { actions: update(handle.hold) },
    'link.up': { target: 'reconnecting', reenter: true },
    [responseType(READY)]: {
      target: 'idle',
      actions: [call(handle.takeHeld), update(handle.letGo)],
    },
  },
};

/** Shared by all clients without a timeout. */
export const handleChart = chart({});

/** Variant for clients whose operations time out. */
export const impatientHandleChart = chart({
  timeout: {
    target: 'idle',
    actions: [end(handle.timedOut), call(handle.timeoutResult), update(handle.putDown)],
  },
});

/** @param after delayed transitions that end the wait for a response */
function chart(after: object): AnyStateMachine {
  return handleMachine({
    id: 'flux',
    context: ({ input }: { readonly input: PartInput }) => handle.opened(input),
    initial: 'starting',
    states: {
      starting: { always: [{ guard: when(handle.isReborn), target: 'closed' }, 'idle'] },
      // After a restart, the client's broker may be down.
      closed: {
        on: {
          invoke: { target: 'reconnecting', actions: update(handle.hold) },
          start: { target: 'reconnecting', actions: update(handle.hold) },
          // Forwarded to the program like an event.
          'link.up': { target: 'idle', actions: call(handle.pass) },
        },
      },
      idle: {
        on: {
          ...meanwhile,
          invoke: {
            target: 'waiting',
            actions: [update(handle.takeUp), begin(handle.operation), send(handle.ask)],
          },
          'link.down': { target: 'cutOff', actions: [call(handle.commsError), ...futuresFail] },
          '*': others,
        },
      },
      waiting: {
        after,
        on: {
          ...meanwhile,
          // The kernel rejects a second concurrent operation.
          invoke: { actions: begin(handle.operation) },
          'link.down': {
            target: 'cutOff',
            actions: [
              end(handle.cutOff),
              call(handle.commsError),
              update(handle.putDown),
              ...futuresFail,
            ],
          },
          '*': [
            {
              guard: when(handle.isAwaited),
              target: 'idle',
              actions: [end(handle.ended), call(handle.result), update(handle.putDown)],
            },
            ...others,
          ],
        },
      },
      cutOff,
      reconnecting,
    },
  });
}
