/**
 * Model of an entry in wrpme, a key-value store. The state is the content, or null if the entry is
 * absent. Calls and errors are those of the C API without their prefix. The model follows the
 * manual and is independent of the simulated server.
 */
import {
  getArgument,
  becomes,
  hasKind,
  expectRejection,
  expectResult,
  isEqualJson,
} from './model.ts';
import type { Model, ModelCall, NextState, OperationModel } from './model.ts';
import { formatValue } from './format-value.ts';
import { mergeCellStates, createCellSupply, type CellCall } from './supply.ts';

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
    put: writeOperation('put', [ALREADY]),
    get: { ...nullaryOperation('got', [MISSING]), returns: 'text', reads: true },
    update: writeOperation('updated to', []),
    get_update: { ...writeOperation('got and updated to', [MISSING]), returns: 'text' },
    compare_and_swap: {
      takes: { content: 'text', comparand: 'text' },
      returns: 'text',
      refusals: [MISSING, UNMATCHED],
      brings: [UNMATCHED],
      past: 'swapped',
      hasParentheses: true,
      object: (call) =>
        ['comparand', 'content'].map((name) => formatValue(getArgument(call, name))).join(' → '),
    },
    remove: { ...nullaryOperation('removed', [MISSING]), object: () => 'the entry' },
    remove_if: {
      takes: { comparand: 'text' },
      refusals: [MISSING, UNMATCHED],
      past: 'removed',
      object: (call) => formatValue(getArgument(call, 'comparand')),
    },
    get_remove: { ...nullaryOperation('got and removed', [MISSING]), returns: 'text' },
    open_stream: {
      ...nullaryOperation('opened', [MISSING]),
      reads: true,
      object: () => 'a stream',
    },
    get_stream: {
      takes: { offset: 'integer', buffer_size: 'integer', 'token?': 'integer' },
      returns: 'text',
      refusals: [MISSING, PAST_THE_END],
      reads: true,
      past: 'streamed',
      object: ({ value }) => formatValue(value === '' ? null : value),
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
    const content = String(getArgument(call, 'content'));
    if (call.name === 'update') return unlessFailed(call, becomes(content));
    if (call.name === 'put') {
      return entry === null
        ? unlessFailed(call, becomes(content))
        : expectRejection(call, ALREADY, entry);
    }
    return entry === null ? expectRejection(call, MISSING, entry) : applyToEntry(entry, call);
  },
  words: (content) => (content === null ? 'has no entry' : `holds ${formatValue(content)}`),
  plain(call) {
    if (call.name === 'update') return { is: 'write', value: getArgument(call, 'content') };
    // A get that found no entry counts as a read of null.
    const value = call.outcome === 'fail' ? null : call.value;
    return call.name === 'get' ? { is: 'read', value } : null;
  },
  supply: (content) => createCellSupply(toCellCall, content),
  // The cast is safe because the function returns one of the states that it was given.
  mergeStates: (calls) =>
    mergeCellStates(toCellCall, calls) as ((content: Content) => Content) | null,
  holds: (value): value is Content => hasKind('text or nothing', value),
};

/** Applies a call to an existing entry. */
function applyToEntry(entry: string, call: ModelCall): NextState<Content> {
  const content = String(getArgument(call, 'content'));
  const matches = isEqualJson(entry, getArgument(call, 'comparand'));
  switch (call.name) {
    case 'get':
      return unlessFailed(call, expectResult(call, entry, entry));
    case 'get_update':
      return unlessFailed(call, expectResult(call, entry, content));
    case 'compare_and_swap':
      // The original content is returned whether or not it matched.
      return matches
        ? unlessFailed(call, expectResult(call, entry, content))
        : expectRejection(call, UNMATCHED, entry) && expectResult(call, entry, entry);
    case 'remove':
      return unlessFailed(call, becomes(null));
    case 'remove_if':
      return matches ? unlessFailed(call, becomes(null)) : expectRejection(call, UNMATCHED, entry);
    case 'get_remove':
      return unlessFailed(call, expectResult(call, entry, null));
    case 'open_stream':
      return unlessFailed(call, becomes(entry));
    case 'get_stream':
      return applyStream(entry, call);
    default:
      return null;
  }
}

/**
 * Returns a chunk of the current content. Earlier chunks may have come from other content, and the
 * reply does not show this.
 */
function applyStream(entry: string, call: ModelCall): NextState<Content> {
  const offset = Number(getArgument(call, 'offset'));
  if (entry.length <= offset) return expectRejection(call, PAST_THE_END, entry);
  const chunk = entry.slice(offset, offset + Number(getArgument(call, 'buffer_size')));
  return unlessFailed(call, expectResult(call, chunk, entry));
}

function toCellCall(call: ModelCall): CellCall {
  const { name, outcome, error, value } = call;
  const comparand = getArgument(call, 'comparand');
  const writes = WRITING.has(name)
    ? { brings: getArgument(call, 'content') }
    : REMOVING.has(name)
      ? { brings: null }
      : {};
  if (name === 'update') return writes;
  if (outcome === 'info') {
    const from = name === 'put' ? { from: null } : COMPARING.has(name) ? { from: comparand } : {};
    return { ...writes, ...from, asks: [null, comparand] };
  }
  if (outcome === 'fail') return error === MISSING ? { needs: null } : toRejectedCellCall(call);
  if (name === 'put') return { ...writes, needs: null };
  if (name === 'get_stream') return { asks: 'all' };
  if (name === 'remove' || name === 'open_stream') return { ...writes, asks: [null] };
  return { ...writes, needs: name === 'remove_if' ? comparand : value };
}

const WRITING: ReadonlySet<string> = new Set(['put', 'update', 'get_update', 'compare_and_swap']);
const COMPARING: ReadonlySet<string> = new Set(['compare_and_swap', 'remove_if']);
const REMOVING: ReadonlySet<string> = new Set(['remove', 'remove_if', 'get_remove']);

/** Describes a call that was rejected although the entry exists. */
function toRejectedCellCall(call: ModelCall): CellCall {
  if (call.name === 'get_stream') return { asks: 'all' };
  const compares = [null, getArgument(call, 'comparand')];
  return call.name === 'compare_and_swap'
    ? { needs: call.value, asks: compares }
    : { asks: compares };
}

/** Returns null if the call failed although it must succeed in this state. */
function unlessFailed(call: ModelCall, next: NextState<Content>): NextState<Content> {
  return call.outcome === 'fail' ? null : next;
}

function writeOperation(past: string, refusals: readonly string[]): OperationModel {
  return {
    takes: { content: 'text' },
    refusals,
    past,
    object: (call) => formatValue(getArgument(call, 'content')),
  };
}

function nullaryOperation(past: string, refusals: readonly string[]): OperationModel {
  return { takes: {}, refusals, past, object: ({ value }) => formatValue(value) };
}
