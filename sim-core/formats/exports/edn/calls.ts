/** Translation of operations to Jepsen's calls, which have a function and one value. */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { Operation } from '../../../trace/spans.ts';

export type Call = Pick<Operation, 'name' | 'key' | 'args' | 'outcome' | 'value' | 'error'>;

/** Returns the `:value` of an invocation. */
export function toInput({ name, key, args }: Call): Json {
  if (name === 'cas' && 'from' in args) return [args['from'] ?? null, args['to'] ?? null];
  const fields = Object.entries(args).filter(([field, value]) => field !== 'key' || value !== key);
  return fields.length > 1 ? Object.fromEntries(fields) : (fields[0]?.[1] ?? null);
}

/** Returns calls that take an object from the model's initial state to this one. */
export function listInitialCalls(model: string, key: string, state: Json): Call[] {
  const call = (name: string, args: Fields): Call => {
    return { name, key, args, outcome: 'ok', value: null, error: '' };
  };
  const items: readonly Json[] = Array.isArray(state) ? state : [];
  if (model === 'queue') return items.map((value) => call('enqueue', { value }));
  if (model === 'set') return items.map((element) => call('add', { element }));
  if (model === 'counter') return state ? [call('add', { by: state })] : [];
  if (model === 'key-value') return state ? [call('put', { value: state })] : [];
  if (model === 'mutex' && state === null) return [];
  // The state of a mutex that is held is an object with its owner.
  return [model === 'mutex' ? call('acquire', state as Fields) : call('write', { value: state })];
}

/**
 * Translates a call on the entry store to the closest call on a register, or returns null for a
 * stream. A call that only needs some entry to exist loses that condition.
 */
export function toRegisterCall(call: Call): Call | null {
  const { name, outcome, value, error } = call;
  const { content = null, comparand = null } = call.args;
  if (name.endsWith('_stream')) return null;
  const isMissing = outcome === 'fail' && error === 'alias_not_found';
  const isUnmatched = name === 'compare_and_swap' && error === 'unmatched_content';
  if (isMissing || isUnmatched)
    return { ...call, name: 'read', args: {}, outcome: 'ok', error: '' };
  if (name === 'get') return { ...call, name: 'read', args: {} };
  const isConditional = name === 'put' || name === 'compare_and_swap' || name === 'remove_if';
  const from = isConditional ? comparand : value;
  return isConditional || (name.startsWith('get_') && outcome === 'ok')
    ? { ...call, name: 'cas', args: { from, to: content }, value: null }
    : { ...call, name: 'write', args: { value: content }, value: null };
}

/** Replaces nil in a register's arguments and results. */
export function replaceNil(call: Call, substitute: string): Call {
  const args = Object.entries(call.args).map(([name, value]) => [name, value ?? substitute]);
  const isResult = call.name === 'read' && call.outcome === 'ok';
  const value = isResult ? (call.value ?? substitute) : call.value;
  return { ...call, args: Object.fromEntries(args), value };
}
