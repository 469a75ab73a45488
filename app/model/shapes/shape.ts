/**
 * Typed reads of a trace's data. A view declares the fields that it reads as a shape, and the
 * compiler checks the shape against the protocol's own type:
 *
 *     const SERVER = { heard: ['string'], nextIndex: { '*': 'number' } } satisfies Shape<Server>;
 *
 * A recording or a user's protocol may keep anything under the same names, and a disk has only some
 * of the fields. Reading therefore never fails: a missing or mistyped value becomes an empty one.
 */
import { getFields, type Fields } from '../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import type { PartSnapshot } from '../../../sim-core/trace/states.ts';

const LEAVES = {
  json: (data: Json = null) => data,
  'json?': (data?: Json) => data,
  number: (data?: Json) => (typeof data === 'number' ? data : 0),
  'number?': (data?: Json) => (typeof data === 'number' ? data : null),
  // A recording may number its nodes.
  string: (data: Json = '') => (typeof data === 'object' ? '' : String(data)),
};

type Leaf = keyof typeof LEAVES;

/** Some of a type's fields. `[item]` is a list, and `{ '*': item }` is a record with any keys. */
export type Shape<T> =
  | 'json'
  | 'json?'
  | (T extends number
      ? 'number' | 'number?'
      : T extends string
        ? 'string'
        : T extends readonly (infer Item)[]
          ? [Shape<Item>]
          : { [Field in keyof T]?: Shape<T[Field]> });

export type Shaped<S> = S extends Leaf
  ? ReturnType<(typeof LEAVES)[S]>
  : S extends [infer Item]
    ? readonly Shaped<Item>[]
    : { readonly [Field in keyof S as Field extends '*' ? string : Field]: Shaped<S[Field]> };

export type AnyShape = Leaf | [AnyShape] | { [field: string]: AnyShape };

/** Fields outside the shape are kept, so that comparing two results compares all of their data. */
export function read<S extends AnyShape>(shape: S, data?: Json): Shaped<S> {
  // `Shaped` has the same three cases as `conform`.
  return conform(shape, data) as Shaped<S>;
}

/** Returns the part's context, or its durable state if its process is down. */
export function getPartFields(part?: PartSnapshot | null): Fields {
  return part?.value === null ? getFields(part.durable) : (part?.context ?? {});
}

function conform(shape: AnyShape, data?: Json): unknown {
  if (typeof shape === 'string') return LEAVES[shape](data);
  if (Array.isArray(shape)) {
    const items = Array.isArray(data) ? data : [];
    // A log may be long, and is not copied.
    return shape[0] === 'json' ? items : items.map((item) => conform(shape[0], item));
  }
  const fields = getFields(data ?? null);
  if (shape['*'] === 'json') return fields;
  const names = Object.keys('*' in shape ? fields : shape);
  const typed = names.map((name) => [name, conform(shape['*'] ?? shape[name]!, fields[name])]);
  return { ...fields, ...Object.fromEntries(typed) };
}
