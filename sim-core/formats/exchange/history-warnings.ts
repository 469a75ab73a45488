/**
 * Reasons to doubt a verdict on objects. The checker drops a failed operation unless the model
 * knows its error, so a misspelt error name can hide a violation, and a timeout logged as `fail`
 * can invent one. A history without results is linearizable but proves nothing.
 */
import { nearest } from '../../base/text/nearest.ts';
import { getItem } from '../../base/checked.ts';
import { count } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import { quoted } from '../../base/text/quoted.ts';
import type { HistoryOperation } from '../../checkers/histories/history.ts';
import { getInitialState } from '../../checkers/linearizability/linearizability.ts';
import type { AnyModel } from '../../checkers/models/all.ts';
import type { HistoryFile } from './history-file.ts';

/** False if no operation has a result that the model could reject. */
export function isExercised({ model, operations }: HistoryFile): boolean {
  return operations.some((operation) => hasCheckedResult(model, operation));
}

/** Returns null if the history is exercised. */
export function explainUnexercised(file: HistoryFile): string | null {
  if (isExercised(file)) return null;
  const cause = describeUnexercised(file.operations);
  return `Nothing was checked: ${cause}. Log reads and their results.`;
}

/**
 * True if a store that ignores updates would give every result, because each object could have
 * stayed in its initial state.
 *
 * The exception is an example of a single race with the initial state: every update succeeded, and
 * none followed another. Each needs a read that ended after it began and missed its effect, or a
 * result that shows preloaded content, which a store that keeps nothing could not.
 */
export function isNeverUpdated({ model, operations, initial }: HistoryFile): boolean {
  const getState = ({ key }: HistoryOperation, states = initial): Json =>
    getInitialState(model, key, { initial: states });
  const isImpossible = (one: HistoryOperation, state: Json): boolean =>
    hasCheckedResult(model, one) && model.apply(state, one) === null;
  if (operations.some((one) => isImpossible(one, getState(one)))) return false;
  const preloaded = operations.filter((one) => isImpossible(one, getState(one, {})));
  const updates = operations.filter(({ name }) => !model.operations[name]?.reads);
  if (updates.length === 0) return preloaded.length === 0;
  if (updates.length > RACE.updates || operations.length > RACE.operations) return true;
  const isObserved = (update: HistoryOperation): boolean => {
    const { key, begun } = update;
    const next = model.apply(getState(update), update);
    const misses = (one: HistoryOperation): boolean =>
      one.key === key && one.ended > begun && next !== null && isImpossible(one, next.state);
    return (
      preloaded.some((one) => one.key === key) ||
      operations.some((one) => !updates.includes(one) && misses(one))
    );
  };
  const lastBegun = Math.max(...updates.map(({ begun }) => begun));
  return !updates.every((one) => one.outcome === 'ok' && one.ended > lastBegun && isObserved(one));
}

/** The size of the classic litmus tests. The largest has two writes and four independent reads. */
const RACE = { updates: 2, operations: 6 };

interface Failure extends Pick<HistoryOperation, 'name' | 'outcome' | 'error'> {
  /** The error with its details, if `error` is only its name. */
  readonly wholeError?: string;
}

function listRefusals(model: AnyModel, { name }: Failure): readonly string[] {
  return model.operations[name]?.refusals ?? [];
}

function isRefusal(model: AnyModel, operation: Failure): boolean {
  return listRefusals(model, operation).includes(operation.error);
}

/**
 * True if the model could reject this result. A plain write succeeds in every state, so its success
 * cannot be rejected. The success of a `cas` or an `acquire` can.
 */
function hasCheckedResult(model: AnyModel, operation: HistoryOperation): boolean {
  const { name, outcome, value } = operation;
  if (outcome !== 'ok') return outcome === 'fail' && isRefusal(model, operation);
  const returns = model.operations[name]?.returns;
  const hasValue = returns !== undefined && (value !== null || returns === 'anything');
  return hasValue || listRefusals(model, operation).length > 0;
}

function describeUnexercised(operations: readonly HistoryOperation[]): string {
  if (operations.length === 0) return 'the history has no operations';
  return operations.some(({ outcome }) => outcome === 'ok')
    ? 'only writes succeeded, and no operation observed their effect'
    : 'every operation is unfinished, has an unknown outcome, or failed without effect';
}

/** True if a call failed with an error that may stand for one of the model's. */
export function hasUnknownError(model: AnyModel, operation: Failure): boolean {
  const { outcome, error } = operation;
  if (outcome !== 'fail' || error === '' || isRefusal(model, operation)) return false;
  if (listRefusals(model, operation).length === 0 || model.failures?.includes(error)) return false;
  return findSimilarError(model, operation) !== null || !isInfrastructureError(error);
}

/** True for a failed read whose error seems to say that the object is empty. */
export function isMiss(model: AnyModel, operation: Failure): boolean {
  const { outcome, name } = operation;
  if (outcome !== 'fail' || (name !== 'read' && name !== 'get')) return false;
  return listRefusals(model, operation).length === 0 && reportsAbsence(operation);
}

function reportsAbsence({ error, wholeError = error }: Failure): boolean {
  return MISSING.test(simplify(wholeError).replace(OTHER_ABSENCE, ''));
}

const MISSING = matchAny([
  'notfound|nosuch(key|element)|nokey|notexist|missing|absent|empty|exhausted$|enoent',
  '^(http|status|code|error)*404',
]);

/** Phrases in which something other than the object is missing. */
const OTHER_ABSENCE = matchAny([
  '(leader|primary|node|server|host|region|shard|session)(notfound|missing)',
  'missing(leader|quorum)|empty(reply|response)|(pool|retries|resources?)exhausted',
]);

/** Returns the model's error that a Jepsen test's own name for it stands for. */
export function findStateError(model: AnyModel, operation: Failure): string | null {
  if (operation.outcome !== 'fail') return null;
  const fits = (refusal: string): boolean =>
    (refusal === 'mismatch' && /precondition/i.test(operation.error)) ||
    ((refusal === 'mismatch' || refusal === 'empty') && reportsAbsence(operation));
  return findSimilarError(model, operation) ?? listRefusals(model, operation).find(fits) ?? null;
}

/** Returns the model's error that is similar, or else its only one for the operation. */
export function findMeantError(model: AnyModel, operation: Failure): string | null {
  const [only = null, second] = listRefusals(model, operation);
  return findSimilarError(model, operation) ?? (second === undefined ? only : null);
}

/** Describes one of the unknown errors. A likely misspelling comes first. */
export function describeUnknownError(model: AnyModel, all: readonly HistoryOperation[]): string {
  const first = all.find((one) => findSimilarError(model, one) !== null) ?? getItem(all, 0);
  const similar = findSimilarError(model, first);
  const known = listRefusals(model, first).map(quoted).join(' or ');
  const advice =
    similar === null
      ? `If the object’s state caused the failure, write ${known}; otherwise omit “error”.`
      : `Did you mean “${similar}”?`;
  const failure = describeFailure([first, ...all.filter((one) => one !== first)]);
  return `${failure} The model ${model.name} has no such error for ${first.name}. ${advice}`;
}

/** Ignores case and punctuation, and finds a name inside a longer one such as `ERR_MISMATCH`. */
function findSimilarError(model: AnyModel, operation: Failure): string | null {
  const refusals = listRefusals(model, operation);
  if (operation.error === '' || refusals.length === 0) return null;
  const written = simplify(operation.error);
  const names = refusals.map(simplify);
  const near = nearest(written, names) ?? names.find((name) => isPartOf(name, written));
  return refusals.find((name) => simplify(name) === near) ?? null;
}

function isPartOf(name: string, written: string): boolean {
  return written.includes(name) || (written.length >= 4 && name.includes(written));
}

function simplify(error: string): string {
  return error.toLowerCase().replace(/[^a-z\d]/g, '');
}

/** Errors after which the client cannot know the outcome, as `simplify` spells them. */
const TIMEOUT = matchAny([
  'timed?out|deadline|noresponse|noreply|indeterminate|indefinite',
  'conn(ection)?(was)?(reset|lost|closed)|brokenpipe|epipe',
]);

export function isTimeout(error: string): boolean {
  return TIMEOUT.test(simplify(error));
}

/** Errors of the network or the cluster, which say nothing about the object. */
const UNAVAILABLE = matchAny([
  'conn|network|socket|unreachable|unavailable|partition|(node|server|host)(is)?down',
  'leader|primary|quorum|readonly|notready|crash|shutdown',
  'overload|throttl|ratelimit|toomany|diskfull|nospace|(no|outof)memory',
  'tryagain|unauthori|(access|permission)denied|notsupported|internal',
]);

/** Words that report a conflict, which does depend on the object's state. */
const CONFLICT = /conflict|condition|compare|mismatch|exists|held|locked/;

function matchAny(patterns: readonly string[]): RegExp {
  return new RegExp(patterns.join('|'));
}

function isInfrastructureError(error: string): boolean {
  const name = simplify(error);
  return !CONFLICT.test(name) && (TIMEOUT.test(name) || UNAVAILABLE.test(name));
}

/** True for a mutation that timed out but is logged as `fail`. A read changes nothing anyway. */
export function isLoggedTimeout(model: AnyModel, { outcome, name, error }: Failure): boolean {
  return outcome === 'fail' && !model.operations[name]?.reads && isTimeout(error);
}

export function describeFailure(failed: readonly HistoryOperation[]): string {
  const { ended, name, error } = getItem(failed, 0);
  const others = failed.length > 1 ? ` (and ${count(failed.length - 1, 'similar event')})` : '';
  return `Event ${ended}${others}: ${name} failed with ${quoted(error)}.`;
}
