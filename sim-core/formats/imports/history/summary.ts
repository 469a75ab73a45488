/** The summary of a history: what was recognised, and what the check assumes. */
import { shorten } from '../../../conventions/packed.ts';
import { countLarge, formatList } from '../../../base/text/format.ts';
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import type { AnyModel } from '../../../checkers/models/all.ts';
import { isEqualJson } from '../../../checkers/models/model.ts';
import type { History } from './history.ts';
import { format } from './labels.ts';

/** "Jepsen history: 1,500 operations by 10 clients on 5 keys". */
export function describeHistory(history: History): string {
  const { title, operations, keySource, clients, keys: allKeys } = history;
  const keys = new Set(allKeys);
  if (clients === 0) return `${title}: no operations`;
  // A read that is invoked without its key, and then fails, has none.
  if (keys.size === 1 || keySource !== 'field') keys.delete('');
  const onKeys = keys.size === 0 ? '' : ` on ${countLarge(keys.size, 'key')}`;
  const size = countLarge(operations.length, 'operation');
  return `${title}: ${size} by ${countLarge(clients, 'client')}${onKeys}`;
}

const NOUNS = new Map([
  ['cas-register', 'compare-and-set register'],
  ['key-value', 'string'],
  ['entry-store', 'entry'],
  ['queue', 'FIFO queue'],
]);

const PLURALS = new Map(Object.entries({ entry: 'entries', mutex: 'mutexes' }));

/**
 * "checked as registers that start empty".
 * @param initial the initial value of each key
 */
export function describeCheck(model: AnyModel, initial: readonly Json[]): string {
  const [first = model.initial] = initial;
  const noun = NOUNS.get(model.name) ?? model.name;
  const objects =
    initial.length > 1
      ? `${PLURALS.get(noun) ?? `${noun}s`} that start`
      : `one ${noun} that starts`;
  const isEmpty = first !== 0 && isEqualJson(first, model.initial);
  let state = isEmpty ? 'empty' : `as ${shorten(format(first), 40)}`;
  if (isEmpty && model.name === 'mutex') state = 'free';
  if (initial.some((other) => !isEqualJson(other, first))) state = 'with the given values';
  return `checked as ${objects} ${state}`;
}

const MAX_NAMES = 5;

/** Says why a history is not checked unasked, if it has operations. */
export function explainNoModel({ operations }: History, offered: readonly string[]): string {
  if (operations.length === 0) return 'There is nothing to check.';
  if (offered.length > 0) {
    const names = offered.join(' or ');
    const reason = 'its values do not show which one is meant';
    return `It is not checked unless you choose a model (${names}), because ${reason}.`;
  }
  const names = [...new Set(operations.map(({ name }) => name))].map(quoted);
  const listed = names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES), 'others'] : names;
  return `It is not checked, because no model fits its operations (${formatList(listed)}).`;
}
