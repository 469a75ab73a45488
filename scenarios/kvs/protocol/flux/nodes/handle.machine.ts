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
import {
  begin,
  call,
  defineMachine,
  end,
  reply,
  send,
  update,
  when,
} from '../../../../../sim-core/kernel/parts/machine.ts';
import type { PartInput } from '../../../../../sim-core/kernel/parts/part.ts';
import * as handle from './handle.ts';
import { READY, responseType, type WireMessage } from './messages.ts';

const { createMachine } = defineMachine<handle.Handle, WireMessage>()('timeout');

/** XState cannot type the `*` wildcard. The rules declare their own input types. */
const createUntypedMachine = createMachine as unknown as (config: object) => AnyStateMachine;

const asyncCalls = {
  start: { actions: [update(handle.addFuture), send(handle.sendAsyncRequest)] },
  cancel: { actions: send(handle.cancelFuture) },
  respond: { actions: reply(handle.response) },
};

const otherInputs = [
  {
    guard: when(handle.isFutureResponse),
    actions: [call(handle.deliverResponse), update(handle.removeFuture)],
  },
  { guard: when(handle.isEvent), actions: call(handle.forwardToProgram) },
  { guard: when(handle.isRequest), actions: call(handle.deliverRequest) },
];

const futuresFail = [call(handle.failFutures), update(handle.clearFutures)];

/** The program may also have connections to other clients, which do not concern its handle. */
function onOwnBroker(transition: object): readonly object[] {
  return [{ guard: when(handle.isOwnBroker), ...transition }, {}];
}

/** Nothing can be sent until the program reconnects. */
const cutOff = {
  on: {
    invoke: {
      actions: [
        update(handle.startOperation),
        begin(handle.beginOperation),
        end(handle.unsent),
        call(handle.unsentResult),
        update(handle.clearOperation),
      ],
    },
    start: { actions: call(handle.failUnsentFuture) },
    reconnect: 'reconnecting',
  },
};

/** `flux_reconnect` blocks, so the program's requests are queued until it completes. */
const reconnecting = {
  entry: send(handle.sendReadyRequest),
  on: {
    invoke: { actions: update(handle.queueCall) },
    start: { actions: update(handle.queueCall) },
    'link.up': onOwnBroker({ target: 'reconnecting', reenter: true }),
    [responseType(READY)]: {
      target: 'idle',
      actions: [call(handle.replayQueuedCalls), update(handle.clearQueue)],
    },
  },
};

/** Shared by all clients without a timeout. */
export const handleMachine = createHandleMachine({});

/** Variant for clients whose operations time out. */
export const timeoutHandleMachine = createHandleMachine({
  timeout: {
    target: 'idle',
    actions: [end(handle.timedOut), call(handle.timeoutResult), update(handle.clearOperation)],
  },
});

/** @param after delayed transitions that end the wait for a response */
function createHandleMachine(after: object): AnyStateMachine {
  return createUntypedMachine({
    id: 'flux',
    context: ({ input }: { readonly input: PartInput }) => handle.openHandle(input),
    initial: 'starting',
    states: {
      starting: { always: [{ guard: when(handle.hasRestarted), target: 'closed' }, 'idle'] },
      // After a restart, the client's broker may be down.
      closed: {
        on: {
          invoke: { target: 'reconnecting', actions: update(handle.queueCall) },
          start: { target: 'reconnecting', actions: update(handle.queueCall) },
          // Forwarded to the program like an event.
          'link.up': {
            guard: when(handle.isOwnBroker),
            target: 'idle',
            actions: call(handle.forwardToProgram),
          },
        },
      },
      idle: {
        on: {
          ...asyncCalls,
          invoke: {
            target: 'waiting',
            actions: [
              update(handle.startOperation),
              begin(handle.beginOperation),
              send(handle.sendRequest),
            ],
          },
          'link.down': onOwnBroker({
            target: 'cutOff',
            actions: [call(handle.commsError), ...futuresFail],
          }),
          '*': otherInputs,
        },
      },
      waiting: {
        after,
        on: {
          ...asyncCalls,
          // The kernel rejects a second concurrent operation.
          invoke: { actions: begin(handle.beginOperation) },
          'link.down': onOwnBroker({
            target: 'cutOff',
            actions: [
              end(handle.connectionLost),
              call(handle.commsError),
              update(handle.clearOperation),
              ...futuresFail,
            ],
          }),
          '*': [
            {
              guard: when(handle.isAwaited),
              target: 'idle',
              actions: [
                end(handle.endOperation),
                call(handle.reportResult),
                update(handle.clearOperation),
              ],
            },
            ...otherInputs,
          ],
        },
      },
      cutOff,
      reconnecting,
    },
  });
}
