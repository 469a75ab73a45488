/**
 * A pipelining client library, whose calls do not wait for each other. "All calls are synchronous
 * unless otherwise noted" (manual, "Concurrency"), so a client that wants several in flight opens a
 * handle or a thread for each call. The two are equivalent here. This part opens the handles and
 * replaces the synchronous library, so programs need no changes.
 *
 *              invoke / open a handle, give it the call
 *   serving --------------------------------------------> serving
 *
 * Each handle is an instance of the synchronous library (`client.machine.ts`). It sends the call
 * under its own request number and returns the result to the program. Only the network keeps the
 * handles' calls in order.
 *
 * Threads also share this part. "All API are thread safe", so concurrent calls do not interfere and
 * each thread gets its own reply.
 */
import { call, defineMachine, open, update } from '../../../../sim-core/kernel/parts/machine.ts';
import type { Open, PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import type { ProgramCall } from './messages.ts';

type Pipeline = {
  /** Number of calls so far, used as the key of the next handle. */
  readonly calls: number;
};

/** A call from the program or from one of several threads. */
type IncomingCall = ProgramCall & { readonly from: string };

const pipeline = defineMachine<Pipeline, IncomingCall>()();

export function pipeliningMachine() {
  return pipeline.createMachine({
    id: 'store',
    context: { calls: 0 },
    initial: 'serving',
    states: {
      serving: { on: { invoke: { actions: [update(count), open(handle), call(forwardCall)] } } },
    },
  });
}

function count({ calls }: Pipeline): Partial<Pipeline> {
  return { calls: calls + 1 };
}

function handle({ calls }: Pipeline): Open {
  return { part: 'handle', key: String(calls) };
}

function forwardCall({ calls }: Pipeline, { request, from }: IncomingCall): PartCall {
  const payload = from === 'program' ? { request } : { request, caller: from };
  return { part: `handle#${calls}`, type: 'invoke', payload };
}
