/**
 * Validates the exact values in a sandbox's reply. Other code reads them in place of the packed
 * values, so one that differed could carry data past the diagram and an assignment's rules.
 */
import { getFields, isObject, type Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { CLASS, dropSubclasses, isOwnKey, ITEMS, MAP, SET } from '../../conventions/packed.ts';
import { describes } from '../../conventions/plain-order.ts';
import type { Effect } from '../../kernel/parts/effects.ts';
import type { RoleDeclaration } from '../program/declaration.ts';
import { EXACT_FIELD, isExactObject } from '../program/fidelity.ts';
import { toBody } from '../program/payload.ts';
import type { StepReply } from '../program/program.ts';

export function findExactProblem(
  role: RoleDeclaration,
  { changes, effects }: StepReply,
  { context }: { readonly context: Fields },
): string | null {
  const state: Fields = { ...(role.machine ? {} : role.state), ...context, ...changes };
  const isValid =
    (changes === null || hasTrueFields(state[EXACT_FIELD], state, null)) &&
    effects.every((effect) => isTrueEffect(effect, role));
  return isValid ? null : 'an exact value differs from its packed value';
}

/** @param durable the only fields that may have a value, or null for a context */
function hasTrueFields(
  given: Json | undefined,
  state: Fields,
  durable: readonly string[] | null,
): boolean {
  if (given === undefined) return true;
  if (!isObject(given)) return false;
  const texts = new Map<number, string>();
  return Object.entries(given).every(([field, exact]) => {
    if (durable && !durable.includes(field)) return false;
    const packed = state[field];
    if (!isOwnKey(field) || packed === undefined) return true;
    return isWellFormed(exact, texts, durable === null) && describes(exact, packed);
  });
}

function isTrueEffect({ type, params }: Effect, { durable }: RoleDeclaration): boolean {
  switch (type) {
    case 'send':
    case 'reply':
      return [params].flat().every(({ payload = {} }) => isCopy(payload, toBody(payload)));
    case 'persist':
      return !params || hasTrueFields(params[EXACT_FIELD], params, durable);
    case 'begin':
      return isCopy(params, { ...params.args, key: params.key }, toOperand);
    case 'end':
      return isCopy(params, params.value ?? null, dropSubclasses);
    case 'fact':
      return params.every((fact) => fact.fact !== 'marked' || isCopy(fact, fact.data));
    default:
      return true;
  }
}

/** Arguments without a key have an empty one. */
function toOperand(args: Json): Json {
  return dropSubclasses({ key: '', ...getFields(args) });
}

function isCopy(
  owner: { readonly $exact?: Json },
  packed: Json,
  map?: (one: Json) => Json,
): boolean {
  const { $exact } = owner;
  return (
    $exact === undefined ||
    (isWellFormed($exact, new Map(), false) && describes($exact, packed, map))
  );
}

/**
 * False for a part that only the runtime would see.
 * @param texts the text of each id so far
 * @param isState false for a copy, which has no constants
 */
function isWellFormed(exact: Json, texts: Map<number, string>, isState: boolean): boolean {
  if (!isExactObject(exact)) return true;
  const [empty, status, id, ...items] = exact;
  const text = id === 0 ? '' : JSON.stringify(exact);
  const isSame = (texts.get(id) ?? text) === text;
  texts.set(id, text);
  const keys = items.filter((_, index) => index % 2 === 0);
  return (
    isSame &&
    Number.isInteger(id) &&
    (isState || status === 0) &&
    items.length % 2 === 0 &&
    hasValidKeys(empty, keys, items.at(-1)) &&
    items.every((item) => isWellFormed(item, texts, isState))
  );
}

function hasValidKeys(empty: Json, keys: readonly Json[], last: Json | undefined): boolean {
  if (Array.isArray(empty)) {
    const length = keys.at(-1) === 'length' ? Number(last) : keys.length;
    const indexes = keys.at(-1) === 'length' ? keys.slice(0, -1) : keys;
    const isIndex = (key: Json): boolean =>
      Number.isInteger(key) && Number(key) >= 0 && Number(key) < length;
    return empty.length === 0 && indexes.every(isIndex);
  }
  const { [CLASS]: id, [SET]: members, [MAP]: entries, ...others } = getFields(empty);
  if (ITEMS in others) return id !== undefined;
  const isEmpty =
    Object.keys(others).length === 0 && [members ?? [], entries ?? []].flat().length === 0;
  return (
    isEmpty &&
    (members !== undefined || entries !== undefined || keys.every((key) => typeof key === 'string'))
  );
}
