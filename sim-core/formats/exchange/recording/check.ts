/** Validation of an external object against a shape. */
import type { Json } from '../../../base/json.ts';
import { nearest, suggest } from '../../../base/text/nearest.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { getOwn, isObject, type Fields } from '../../../base/text/fields.ts';
import { COUNT } from './kinds.ts';
import type { Shape } from './shapes.ts';

/** An error message without the object's position, or null if the object is valid. */
export type Problem = string | null;

/** Callback for each field that the shape lacks. The message suggests similar names, if any. */
export type OnUnknownField = (message: string) => void;

/**
 * Validates an object. An unknown field is not an error, because a later version of Lightcone may
 * have added it. It is still reported, because it may be a typo.
 */
export function checkShape(shape: Shape, value: Json, onUnknownField: OnUnknownField): Problem {
  if (!isObject(value)) return `${shape.what} must be an object, not ${quoted(value)}.`;
  let found = 0;
  for (const field in value) {
    const kind = getOwn(shape.fields, field);
    if (kind === undefined) onUnknownField(describeUnknownField(shape, field));
    else if (kind.is(value[field] ?? null)) found += shape.required.includes(field) ? 1 : 0;
    else if (kind.isLenient) onUnknownField(`“${field}” is not ${kind.words}`);
    else return describeWrongKind(field, kind.words, value[field]);
  }
  return found === shape.required.length ? null : describeMissingField(shape, value);
}

/** Returns the fields that the shape has and whose values are valid. */
export function pickValid({ fields }: Pick<Shape, 'fields'>, value: Fields): Fields {
  const valid: Record<string, Json> = {};
  for (const field in value) {
    if (Object.hasOwn(fields, field) && fields[field]!.is(value[field]!))
      valid[field] = value[field]!;
  }
  return valid;
}

export function describeWrongKind(field: string, words: string, value: Json | undefined): string {
  if (words === COUNT.words && typeof value === 'number' && value < 0) {
    return `“${field}” must not be negative.`;
  }
  return `“${field}” must be ${words}, not ${quoted(value)}.`;
}

function describeUnknownField({ what, fields }: Shape, field: string): string {
  const names = Object.keys(fields);
  const hint = nearest(field, names) === null ? '' : `. ${suggest(field, names)}`;
  return `${what} has no field ${quoted(field)}${hint}`;
}

function describeMissingField({ required, fields }: Shape, value: Fields): string {
  const field = required.find((one) => !Object.hasOwn(value, one)) ?? '';
  const unknownFields = Object.keys(value).filter((one) => !Object.hasOwn(fields, one));
  const near = nearest(field, unknownFields);
  return `“${field}” is missing${near === null ? '.' : `. Is ${quoted(near)} a typo?`}`;
}
