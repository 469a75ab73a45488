/** The keys of a Jepsen history, which may be in a field, in the values or in the locks' names. */
import type { Json } from '../../../base/json.ts';
import { isEqualJson, isList } from '../../../checkers/models/model.ts';
import { isTransaction } from '../../../checkers/transactions/steps.ts';
import { toText } from '../edn/atoms.ts';
import { isPair, STEP_LISTS, type Call } from './operations.ts';

/**
 * - `field`: the entry's `:key`, if any.
 * - `pairs`: every value is `[key value]`, as in the tests that use `jepsen.independent`.
 * - `results`: the same, except that the invocation of a read has only the key, or nothing.
 * - `locks`: the value of `acquire` names the lock.
 * - `owners`: there is one lock, and that value is the process, or a token in the completion.
 *
 * The last three are guesses. One register could hold pairs, and a value could name a lock's owner.
 */
export type KeySource = 'field' | 'pairs' | 'results' | 'locks' | 'owners';

export function findKeySource(calls: readonly Call[]): KeySource {
  if (calls.some(({ invocation }) => invocation.key !== null)) return 'field';
  const others = calls.filter((call) => !hasKeyedInput(call));
  if (others.length === 0) return 'pairs';
  const isMixed = others.length < calls.length && others.every(hasKeyedResult);
  const isTelling = isMixed && others.some((call) => splitPair(call).key !== '');
  return isTelling && !swapsPairs(calls) ? 'results' : findLockSource(calls);
}

const KEY_LISTS = /^(?:assign|subscribe|list.committed.offsets|debug-topic-partitions)$/;

function hasKeyedInput({ invocation: { name, value } }: Call): boolean {
  if (!isPair(value) || name === 'echo') return false;
  // Two steps of a transaction or a log are a pair too, and so are two keys of a log.
  if (isList(value[0]) && (STEP_LISTS.has(name) || isTransaction(value))) return false;
  if (!isList(value[1]) && KEY_LISTS.test(name)) return false;
  return name !== 'cas' || isPair(value[1]);
}

function hasKeyedResult({ invocation: { name, value: key }, completion }: Call): boolean {
  if ((name !== 'read' && name !== 'get') || isList(key)) return false;
  const result = completion?.type === 'ok' ? completion.value : null;
  return key !== null || result === null || isPair(result);
}

/** True if a `cas` has a list where the writes have a scalar, so that list is not a key. */
function swapsPairs(calls: readonly Call[]): boolean {
  const has = (isSwap: boolean, isComposite: boolean): boolean =>
    calls.some(({ invocation: { name, value } }) => {
      return (name === 'cas') === isSwap && isPair(value) && isList(value[0]) === isComposite;
    });
  return has(true, true) && has(false, false);
}

function findLockSource(calls: readonly Call[]): KeySource {
  if (!calls.every(({ invocation: { name } }) => name === 'acquire' || name === 'release')) {
    return 'field';
  }
  const acquires = calls.filter(({ invocation, completion }) => {
    return invocation.name === 'acquire' && completion?.type !== 'fail';
  });
  if (acquires.every((call) => getLockName(call) === null)) return 'field';
  const isNamed = acquires.every(({ invocation }) => invocation.value !== null);
  const isOwner = ({ invocation: { value, process } }: Call): boolean => toText(value) === process;
  return isNamed && !acquires.every(isOwner) ? 'locks' : 'owners';
}

function getLockName({ invocation, completion }: Call): Json {
  return invocation.value ?? (completion?.type === 'ok' ? completion.value : null);
}

interface KeyedValues {
  readonly key: string;
  readonly input: Json;
  readonly output: Json;
}

/** Returns a function that takes the calls in order of invocation. */
export function createKeySplitter(source: KeySource): (call: Call) => KeyedValues {
  if (source === 'pairs' || source === 'results') return splitPair;
  const heldLocks = new Map<string, string>();
  return (call) => {
    const { invocation, completion } = call;
    const input = invocation.value;
    const output = completion?.value ?? null;
    if (source !== 'locks') return { key: invocation.key ?? completion?.key ?? '', input, output };
    // A release without a name is of the lock that its process acquired last.
    const key = toText(getLockName(call) ?? heldLocks.get(invocation.process) ?? '');
    const isAcquired = invocation.name === 'acquire' && completion?.type !== 'fail';
    if (isAcquired) heldLocks.set(invocation.process, key);
    return { key, input, output };
  };
}

function splitPair({ invocation: { value: input }, completion }: Call): KeyedValues {
  const output = completion?.value ?? null;
  const [key, rest] = isPair(input) ? input : [input ?? (isPair(output) ? output[0] : ''), null];
  const hasKey = isPair(output) && isEqualJson(output[0], key);
  return { key: toText(key), input: rest, output: hasKey ? output[1] : output };
}
