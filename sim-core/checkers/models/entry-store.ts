/**
 * Model of an entry in wrpme's store. The state is the content, or null if the entry is absent.
 * Calls and errors are those of the C API without their prefix. The model follows the manual and is
 * independent of our server.
 */
import { argument, becomes, isA, refusing, returning, same } from './model.ts';
import type { Model, ModelCall, Next, OperationModel } from './model.ts';
import { shown } from './shown.ts';
import { cellAlike, cellSupply, type CellCall } from './supply.ts';

type Content = string | null;

const ALREADY = 'alias_already_exists';
const MISSING = 'alias_not_found';
const UNMATCHED = 'unmatched_content';
const PAST_THE_END = 'out_of_bounds';

export const entryStore: Model<Content> = {
  name: 'entry-store',
  noun: 'store',
  source: 'wrpme manual, C API: put, get, update, get_update, compare_and_swap, remove (2012)',
  operations: {
    put: writing('put', [ALREADY]),
    get: { ...asking('got', [MISSING]), returns: 'text', reads: true },
    update: writing('updated to', []),
    get_update: { ...writing('got and updated to', [MISSING]), returns: 'text' },
    compare_and_swap: {
      takes: { content: 'text', comparand: 'text' },
      returns: 'text',
      refusals: [MISSING, UNMATCHED],
      brings: [UNMATCHED],
      past: 'swapped',
      hasParentheses: true,
      object: (call) =>
        `${shown(argument(call, 'comparand'))} → ${shown(argument(call, 'content'))}`,
    },
    remove: asking('removed', [MISSING]),
    remove_if: {
      takes: { comparand: 'text' },
      refusals: [MISSING, UNMATCHED],
      past: 'removed',
      object: (call) => shown(argument(call, 'comparand')),
    },
    get_remove: { ...asking('got and removed', [MISSING]), returns: 'text' },
    open_stream: { ...asking('opened', [MISSING]), reads: true, object: () => 'a stream' },
    get_stream: {
      takes: { offset: 'integer', buffer_size: 'integer', 'token?': 'integer' },
      returns: 'text',
      refusals: [MISSING, PAST_THE_END],
      reads: true,
      past: 'streamed',
      object: ({ value }) => shown(value === '' ? null : value),
      isNamedByAnswer: true,
    },
  },
  failures: [
    'no_memory',
    'conflict',
    'invalid_handle',
    'unstable_hive',
    'wrong_peer',
    'try_again',
    'skipped',
  ],
  initial: null,
  apply(entry, call) {
    const content = String(argument(call, 'content'));
    if (call.name === 'update') return refusable(call, becomes(content));
    if (call.name === 'put') {
      return entry === null ? refusable(call, becomes(content)) : refusing(call, ALREADY, entry);
    }
    return entry === null ? refusing(call, MISSING, entry) : applied(entry, call);
  },
  words: (content) => (content === null ? 'has no entry' : `holds ${shown(content)}`),
  plain(call) {
    if (call.name === 'update') return { is: 'write', value: argument(call, 'content') };
    // A get that found no entry counts as a read of null.
    const value = call.outcome === 'fail' ? null : call.value;
    return call.name === 'get' ? { is: 'read', value } : null;
  },
  supply: (content) => cellSupply(cellOf, content),
  // The cast is safe because the function returns one of the states that it was given.
  mergeStates: (calls) => cellAlike(cellOf, calls) as ((content: Content) => Content) | null,
  holds: (value): value is Content => isA('text or nothing', value),
};

/** Applies a call to an existing entry. */
function applied(entry: string, call: ModelCall): Next<Content> {
  const content = String(argument(call, 'content'));
  const matches = same(entry, argument(call, 'comparand'));
  switch (call.name) {
    case 'get':
      return refusable(call, returning(call, entry, entry));
    case 'get_update':
      return refusable(call, returning(call, entry, content));
    case 'compare_and_swap':
      // The original content is returned whether or not it matched.
      return matches
        ? refusable(call, returning(call, entry, content))
        : refusing(call, UNMATCHED, entry) && returning(call, entry, entry);
    case 'remove':
      return refusable(call, becomes(null));
    case 'remove_if':
      return matches ? refusable(call, becomes(null)) : refusing(call, UNMATCHED, entry);
    case 'get_remove':
      return refusable(call, returning(call, entry, null));
    case 'open_stream':
      return refusable(call, becomes(entry));
    case 'get_stream':
      return streamed(entry, call);
    default:
      return null;
  }
}

/** Returns a chunk of the current content. The reply does not show if it matches earlier chunks. */
function streamed(entry: string, call: ModelCall): Next<Content> {
  const offset = Number(argument(call, 'offset'));
  if (entry.length <= offset) return refusing(call, PAST_THE_END, entry);
  const piece = entry.slice(offset, offset + Number(argument(call, 'buffer_size')));
  return refusable(call, returning(call, piece, entry));
}

function cellOf(call: ModelCall): CellCall {
  const { name, outcome, error, value } = call;
  const comparand = argument(call, 'comparand');
  const brings = BRINGING.has(name)
    ? { brings: argument(call, 'content') }
    : REMOVING.has(name)
      ? { brings: null }
      : {};
  if (name === 'update') return brings;
  if (outcome === 'info') {
    const from = name === 'put' ? { from: null } : COMPARING.has(name) ? { from: comparand } : {};
    return { ...brings, ...from, asks: [null, comparand] };
  }
  if (outcome === 'fail') return error === MISSING ? { needs: null } : refusedCell(call);
  if (name === 'put') return { ...brings, needs: null };
  if (name === 'get_stream') return { asks: 'all' };
  if (name === 'remove' || name === 'open_stream') return { ...brings, asks: [null] };
  return { ...brings, needs: name === 'remove_if' ? comparand : value };
}

const BRINGING: ReadonlySet<string> = new Set(['put', 'update', 'get_update', 'compare_and_swap']);
const COMPARING: ReadonlySet<string> = new Set(['compare_and_swap', 'remove_if']);
const REMOVING: ReadonlySet<string> = new Set(['remove', 'remove_if', 'get_remove']);

/** Describes a call that was rejected although the entry exists. */
function refusedCell(call: ModelCall): CellCall {
  if (call.name === 'get_stream') return { asks: 'all' };
  const asks = [null, argument(call, 'comparand')];
  return call.name === 'compare_and_swap' ? { needs: call.value, asks } : { asks };
}

/** Returns null if the call failed although it must succeed in this state. */
function refusable(call: ModelCall, next: Next<Content>): Next<Content> {
  return call.outcome === 'fail' ? null : next;
}

function writing(past: string, refusals: readonly string[]): OperationModel {
  return {
    takes: { content: 'text' },
    refusals,
    past,
    object: (call) => shown(argument(call, 'content')),
  };
}

function asking(past: string, refusals: readonly string[]): OperationModel {
  return { takes: {}, refusals, past, object: ({ value }) => shown(value) };
}
