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
import { idOf } from '../../base/circle.ts';
import { address, type NodeId } from '../../base/names.ts';
import { begin, call, chartOf, end, send, update, when } from '../../kernel/chart.ts';
import type { Begin, End, OperationOutcome, Outgoing, PartCall } from '../../kernel/effects.ts';
import * as batch from './batch.ts';
import * as library from './client.machine.ts';
import type { RemoveAll, RunBatch, Successor } from './hive-messages.ts';
import {
  fieldsOf,
  type Answerable,
  type ProgramCall,
  type Reply,
  type StoreResult,
} from './messages.ts';

export type Finder = library.Library & {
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

export interface FinderSettings {
  /** The node addresses that the client starts with. */
  readonly nodes: readonly NodeId[];
  /** "Three consecutive errors will result in a definitive error returned to the user." */
  readonly attempts: number;
  /** True if the client backs off before it retries. */
  readonly hasBackoff: boolean;
  /** Number of nodes that hold each entry. Reads go to each of them in turn. */
  readonly replicas: number;
}

type Input = ProgramCall | RunBatch | RemoveAll | Answerable<Reply> | Answerable<Successor>;

const finder = chartOf<Finder, Input>()('timeout', 'backoff');

export function hiveClientChart({ nodes, attempts, hasBackoff, replicas }: FinderSettings) {
  const ask = (finder: Finder) => askHolder(finder, replicas);
  const mayTryAgain = ({ failures }: Finder) => failures + 1 < attempts;
  const next = hasBackoff ? 'resting' : 'locating';
  const again = { target: next, reenter: true, actions: update(fail) } as const;
  const onward = { target: 'locating', reenter: true } as const;

  /** Transitions on a reply: retry, continue the batch, or finish. */
  function answered(isMine: (finder: Finder, reply: Answerable<Reply>) => boolean) {
    const isRefused = (finder: Finder, reply: Answerable<Reply>) =>
      isMine(finder, reply) && ELSEWHERE.includes(reply.error) && mayTryAgain(finder);
    const isNotLast = (finder: Finder, reply: Answerable<Reply>) =>
      isMine(finder, reply) && batch.hasMore(finder);
    return [
      { guard: when(isRefused), ...again },
      { guard: when(isNotLast), ...onward, actions: update(batch.goOn) },
      {
        guard: when(isMine),
        target: 'idle',
        actions: [end(batch.answeredAll), call(batch.resultOfAll), putDown],
      },
    ] as const;
  }

  /** Transitions on a timeout. */
  function unanswered(outcome: 'fail' | 'info') {
    const ended = (finder: Finder): End =>
      finder.batch ? batch.endWithout(finder) : { outcome, error: 'timeout' };
    const told = (finder: Finder): PartCall =>
      finder.batch ? batch.resultWithout(finder) : library.unansweredResult(finder, outcome);
    return [
      { guard: when(batch.hasMore), ...onward, actions: update(batch.goOnWithout) },
      { target: 'idle', actions: [end(ended), call(told), putDown] },
    ] as const;
  }

  return finder.createMachine({
    id: 'store',
    context: ({ input }) => ({
      self: input.self.node,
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
        entry: [update(search), send(findSuccessor)],
        // The request was never sent to the entry's owner, so the outcome is `fail`.
        after: { timeout: [{ guard: when(mayTryAgain), ...again }, ...unanswered('fail')] },
        on: {
          successor: { guard: when(isSearched), target: 'sent', actions: update(find) },
          reply: answered(isSearched),
        },
      },
      sent: {
        entry: send(ask),
        after: { timeout: unanswered('info') },
        on: { reply: answered(library.isAwaited) },
      },
      removing: removing(mayTryAgain),
      ...(hasBackoff ? { resting: { after: { backoff: 'locating' } } } : {}),
    },
  });
}

const putDown = update(library.putDown);

const idle = finder.createStateConfig({
  on: {
    invoke: {
      target: 'locating',
      actions: [update(library.takeUp), update(beginAnew), begin(library.operation)],
    },
    run_batch: [
      {
        guard: when(batch.isAllSkipped),
        actions: [begin(batch.operation), end(batch.skipped), call(batch.skippedResult)],
      },
      { target: 'locating', actions: [update(batch.takeUp), begin(batch.operation)] },
    ],
    remove_all: { target: 'removing', actions: [update(takeUpRemoval), begin(removal)] },
  },
});

/** The node that receives the call replies for all. A node outside the ring rejects it. */
function removing(mayTryAgain: (finder: Finder) => boolean) {
  const isRefused = (finder: Finder, reply: Answerable<Reply>) =>
    library.isAwaited(finder, reply) && reply.error !== null && mayTryAgain(finder);
  return finder.createStateConfig({
    entry: send(removeAll),
    after: {
      timeout: {
        target: 'idle',
        actions: [end(library.unknown), call(removedPerhaps), update(fail)],
      },
    },
    on: {
      reply: [
        { guard: when(isRefused), target: 'removing', reenter: true, actions: update(fail) },
        {
          guard: when(library.isAwaited),
          target: 'idle',
          actions: [end(library.answered), call(removed)],
        },
      ],
    },
  });
}

function beginAnew(): Partial<Finder> {
  return { failures: 0, batch: null };
}

// Rules of the `locating` state.

function search({ searches }: Finder): Partial<Finder> {
  return { searches: searches + 1 };
}

function findSuccessor(finder: Finder): Outgoing {
  const { request, known } = finder;
  return {
    to: address(known[0] ?? '', 'ring'),
    type: 'find_successor',
    payload: { id: idOf(request?.alias ?? '') },
    request: searchId(finder),
  };
}

/** Returns the current lookup's id. `A?3` is A's third lookup. Requests have separate ids. */
function searchId({ self, searches }: Finder): string {
  return `${self}?${searches}`;
}

function isSearched(finder: Finder, { request }: { readonly request: string }): boolean {
  return request === searchId(finder);
}

/** "A client will automatically discover the nodes as needed." */
function find({ known }: Finder, { successors }: Successor): Partial<Finder> {
  const found = successors.map(({ node }) => node);
  return { found, known: [...new Set([...known, ...found.slice(0, 1)])] };
}

/** "The client will then look for another node on the ring able to answer its query." */
function fail({ known, failures }: Finder): Partial<Finder> {
  return { failures: failures + 1, known: [...known.slice(1), ...known.slice(0, 1)] };
}

// Rules of the `sent` state.

function askHolder(finder: Finder, replicas: number): Outgoing | readonly Outgoing[] {
  const { request, found, sent, failures } = finder;
  if (request === null) return [];
  // After a failure, a read goes to the entry's owner instead of a replica.
  const isShared = request.type === 'get' && failures === 0;
  const holders = found.slice(0, isShared ? replicas : 1);
  return {
    to: address(holders[sent % holders.length] ?? '', 'store'),
    type: request.type,
    payload: fieldsOf(request),
    request: library.requestId(finder),
  };
}

/** Errors that mean this node did not execute the call and another node might. */
const ELSEWHERE: readonly Reply['error'][] = ['unstable_hive', 'wrong_peer', 'try_again'];

// Rules of the `removing` state.

function takeUpRemoval({ sent }: Finder): Partial<Finder> {
  return { sent: sent + 1, failures: 0 };
}

function removal(finder: Finder): Begin {
  return { operation: 'remove_all', key: '', args: {}, request: library.requestId(finder) };
}

function removeAll(finder: Finder): Outgoing {
  return {
    to: address(finder.known[0] ?? '', 'store'),
    type: 'remove_all',
    payload: { done: [] },
    request: library.requestId(finder),
  };
}

function removed(_finder: Finder, { error }: Reply): PartCall {
  return resultOfRemoval(error === null ? 'ok' : 'fail', error);
}

function removedPerhaps(): PartCall {
  return resultOfRemoval('info', 'timeout');
}

function resultOfRemoval(outcome: OperationOutcome, error: StoreResult['error']): PartCall {
  const payload = { operation: 'remove_all', outcome, error, content: null };
  return { part: 'program', type: 'result', payload };
}
