/** Guard against a misspelt field in a claim, which could otherwise make the claim hold. */
import { suggestName, UsageError } from '../program/errors.ts';

export type FieldGuard = <Value extends object>(value: Value) => Value;

interface OtherFields {
  /** True for a field that may be missing. */
  readonly isOptional?: (field: string) => boolean;
  /** Fields that are computed from the object when they are read. */
  readonly computed?: Readonly<Record<string, (object: object) => unknown>>;
}

/**
 * Returns a function that makes an object throw when a field that it lacks is read. The check is in
 * the object's prototype, so reading a field that exists costs nothing.
 * @param subject names such an object in the error message
 */
export function createFieldGuard(
  subject: string,
  { isOptional, computed = {} }: OtherFields = {},
): FieldGuard {
  const handler: ProxyHandler<object> = {
    get(target, field, object: object) {
      if (typeof field === 'symbol' || field in target || field === 'toJSON') {
        return Reflect.get(target, field, object);
      }
      if (field in computed || isOptional?.(field)) return computed[field]?.(object);
      const hint = suggestName(field, [
        ...Object.getOwnPropertyNames(object),
        ...Object.keys(computed),
      ]);
      const advice = isOptional ? ` If it is optional, first test '${field}' in context.` : '';
      throw new UsageError(`${subject} has no field “${field}”. ${hint}${advice}`);
    },
    getPrototypeOf: () => null,
  };
  const prototype = new Proxy({}, handler);
  return (value) => Object.setPrototypeOf(value, prototype);
}
