/**
 * The client library for a hive (manual, "Protocol"). It looks up the node that owns the entry and
 * sends the request there. If the ring has changed in between, it repeats the lookup. The third
 * consecutive failure is returned to the program.
 *
 *          invoke                successor                reply
 *   idle ----------> locating --------------> sent ----------------> idle
 *                       ^   | no successor     | wrong_peer, unstable_hive, try_again
 *                       +---+<-----------------+
 *                       |
 *                    resting                  with a backoff: some time between two attempts
 *
 * The code shared with the single-server library is in `client.machine.ts`.
 */
import { hashToId } from '../../../shared/circle.ts';
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import {
  begin,
  call,
  defineMachine,
  end,
  send,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type {
  Begin,
  End,
  OperationOutcome,
  Outgoing,
  PartCall,
} from '../../../../sim-core/kernel/parts/effects.ts';
import * as batch from './batch.ts';
import * as library from './client.machine.ts';
import type { RemoveAll, RunBatch, Successor } from './hive-messages.ts';
import {
  getFields,
  type Received,
  type ProgramCall,
  type Reply,
  type StoreResult,
} from './messages.ts';

export type HiveClientContext = library.ClientContext & {
  /** Known nodes. Lookups go to the first. */
  readonly known: readonly NodeId[];
  /** Number of lookups so far. */
  readonly searches: number;
  /** The entry's owner and its successors. */
  readonly found: readonly NodeId[];
  /** Number of consecutive failed attempts. */
  readonly failures: number;
  /** The batch in progress, or null for a single call. */
  readonly batch: batch.Batch | null;
};

export interface HiveClientSettings {
  /** The node addresses that the client starts with. */
  readonly nodes: readonly NodeId[];
  /** "Three consecutive errors will result in a definitive error returned to the user." */
  readonly attempts: number;
  /** True if the client backs off before it retries. */
  readonly hasBackoff: boolean;
  /** Number of nodes that hold each entry. Reads go to each of them in turn. */
  readonly replicas: number;
}

type Input = ProgramCall | RunBatch | RemoveAll | Received<Reply> | Received<Successor>;

const client = defineMachine<HiveClientContext, Input>()('timeout', 'backoff');

export function hiveClientMachine({ nodes, attempts, hasBackoff, replicas }: HiveClientSettings) {
  const ask = (client: HiveClientContext) => sendRequest(client, replicas);
  const canRetry = ({ failures }: HiveClientContext) => failures + 1 < attempts;
  const next = hasBackoff ? 'resting' : 'locating';
  const again = { target: next, reenter: true, actions: update(recordFailure) } as const;
  const onward = { target: 'locating', reenter: true } as const;

  /** Transitions on a reply: retry, continue the batch, or finish. */
  function onReply(isMine: (client: HiveClientContext, reply: Received<Reply>) => boolean) {
    const isRejected = (client: HiveClientContext, reply: Received<Reply>) =>
      isMine(client, reply) && RETRYABLE.includes(reply.error) && canRetry(client);
    const isNotLast = (client: HiveClientContext, reply: Received<Reply>) =>
      isMine(client, reply) && batch.hasMore(client);
    return [
      { guard: when(isRejected), ...again },
      { guard: when(isNotLast), ...onward, actions: update(batch.continueBatch) },
      {
        guard: when(isMine),
        target: 'idle',
        actions: [end(batch.endOnReply), call(batch.resultOnReply), clearRequest],
      },
    ] as const;
  }

  /** Transitions on a timeout. */
  function onTimeout(outcome: 'fail' | 'info') {
    const ended = (client: HiveClientContext): End =>
      client.batch ? batch.endOnTimeout(client) : { outcome, error: 'timeout' };
    const timeoutResult = (client: HiveClientContext): PartCall =>
      client.batch ? batch.resultOnTimeout(client) : library.timeoutResult(client, outcome);
    return [
      { guard: when(batch.hasMore), ...onward, actions: update(batch.continueAfterTimeout) },
      { target: 'idle', actions: [end(ended), call(timeoutResult), clearRequest] },
    ] as const;
  }

  return client.createMachine({
    id: 'store',
    context: ({ input }) => ({
      ...library.identify(input),
      sent: 0,
      request: null,
      batch: null,
      known: nodes,
      searches: 0,
      found: [],
      failures: 0,
    }),
    initial: 'idle',
    states: {
      idle,
      locating: {
        entry: [update(startLookup), send(findSuccessor)],
        // The request was never sent to the entry's owner, so the outcome is `fail`.
        after: { timeout: [{ guard: when(canRetry), ...again }, ...onTimeout('fail')] },
        on: {
          successor: {
            guard: when(isCurrentLookup),
            target: 'sent',
            actions: update(recordSuccessors),
          },
          reply: onReply(isCurrentLookup),
        },
      },
      sent: {
        entry: send(ask),
        after: { timeout: onTimeout('info') },
        on: { reply: onReply(library.isAwaited) },
      },
      removing: removing(canRetry),
      ...(hasBackoff ? { resting: { after: { backoff: 'locating' } } } : {}),
    },
  });
}

const clearRequest = update(library.clearRequest);

const idle = client.createStateConfig({
  on: {
    invoke: {
      target: 'locating',
      actions: [update(library.startRequest), update(resetAttempts), begin(library.operation)],
    },
    run_batch: [
      {
        guard: when(batch.isAllSkipped),
        actions: [begin(batch.operation), end(batch.skipped), call(batch.skippedResult)],
      },
      { target: 'locating', actions: [update(batch.startBatch), begin(batch.operation)] },
    ],
    remove_all: { target: 'removing', actions: [update(startRemoval), begin(removal)] },
  },
});

/**
 * Creates the state for `remove_all`. The node that receives the call replies for the whole hive. A
 * node outside the ring rejects the call.
 */
function removing(canRetry: (client: HiveClientContext) => boolean) {
  const isRejected = (client: HiveClientContext, reply: Received<Reply>) =>
    library.isAwaited(client, reply) && reply.error !== null && canRetry(client);
  return client.createStateConfig({
    entry: send(removeAll),
    after: {
      timeout: {
        target: 'idle',
        actions: [end(library.endAsUnknown), call(removalTimedOut), update(recordFailure)],
      },
    },
    on: {
      reply: [
        {
          guard: when(isRejected),
          target: 'removing',
          reenter: true,
          actions: update(recordFailure),
        },
        {
          guard: when(library.isAwaited),
          target: 'idle',
          actions: [end(library.endWithReply), call(removed)],
        },
      ],
    },
  });
}

function resetAttempts(): Partial<HiveClientContext> {
  return { failures: 0, batch: null };
}

// Rules of the `locating` state.

function startLookup({ searches }: HiveClientContext): Partial<HiveClientContext> {
  return { searches: searches + 1 };
}

function findSuccessor(client: HiveClientContext): Outgoing {
  const { request, known } = client;
  return {
    to: address(known[0] ?? '', 'ring'),
    type: 'find_successor',
    payload: { id: hashToId(request?.alias ?? '') },
    request: searchId(client),
  };
}

/** Returns the current lookup's id. `A?3` is A's third lookup. Requests have separate ids. */
function searchId(client: HiveClientContext): string {
  return `${client.self}?${client.searches}${library.formatLife(client)}`;
}

function isCurrentLookup(
  client: HiveClientContext,
  { request }: { readonly request: string },
): boolean {
  return request === searchId(client);
}

/** "A client will automatically discover the nodes as needed." */
function recordSuccessors(
  { known }: HiveClientContext,
  { successors }: Successor,
): Partial<HiveClientContext> {
  const found = successors.map(({ node }) => node);
  return { found, known: [...new Set([...known, ...found.slice(0, 1)])] };
}

/** "The client will then look for another node on the ring able to answer its query." */
function recordFailure({ known, failures }: HiveClientContext): Partial<HiveClientContext> {
  return { failures: failures + 1, known: [...known.slice(1), ...known.slice(0, 1)] };
}

// Rules of the `sent` state.

function sendRequest(client: HiveClientContext, replicas: number): Outgoing | readonly Outgoing[] {
  const { request, found, sent, failures } = client;
  if (request === null) return [];
  // After a failure, a read goes to the entry's owner instead of a replica.
  const isShared = request.type === 'get' && failures === 0;
  const holders = found.slice(0, isShared ? replicas : 1);
  return {
    to: address(holders[sent % holders.length] ?? '', 'store'),
    type: request.type,
    payload: getFields(request),
    request: library.requestId(client),
  };
}

/** Errors that mean this node did not execute the call and another node might. */
const RETRYABLE: readonly Reply['error'][] = ['unstable_hive', 'wrong_peer', 'try_again'];

// Rules of the `removing` state.

function startRemoval({ sent }: HiveClientContext): Partial<HiveClientContext> {
  return { sent: sent + 1, failures: 0 };
}

function removal(client: HiveClientContext): Begin {
  return { operation: 'remove_all', key: '', args: {}, request: library.requestId(client) };
}

function removeAll(client: HiveClientContext): Outgoing {
  return {
    to: address(client.known[0] ?? '', 'store'),
    type: 'remove_all',
    payload: { done: [] },
    request: library.requestId(client),
  };
}

function removed(_finder: HiveClientContext, { error }: Reply): PartCall {
  return resultOfRemoval(error === null ? 'ok' : 'fail', error);
}

function removalTimedOut(): PartCall {
  return resultOfRemoval('info', 'timeout');
}

function resultOfRemoval(outcome: OperationOutcome, error: StoreResult['error']): PartCall {
  const payload = { operation: 'remove_all', outcome, error, content: null };
  return { part: 'program', type: 'result', payload };
}
