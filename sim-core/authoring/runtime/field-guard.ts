/** Guard against a misspelt field in a claim, which could otherwise make the claim hold. */
import { suggestName, UsageError } from '../program/errors.ts';

/**
 * Returns a function that makes an object throw when a field that it lacks is read. The check is in
 * the object's prototype, so reading a field that exists costs nothing.
 * @param subject names such an object in the error message
 */
export function createFieldGuard(subject: string): <Value extends object>(value: Value) => Value {
  const handler: ProxyHandler<object> = {
    get(target, field, object: object) {
      if (typeof field === 'symbol' || field in target || field === 'toJSON') {
        return Reflect.get(target, field, object);
      }
      const hint = suggestName(field, Object.getOwnPropertyNames(object));
      throw new UsageError(`${subject} has no field “${field}”. ${hint}`);
    },
    getPrototypeOf: () => null,
  };
  const prototype = new Proxy({}, handler);
  return (value) => Object.setPrototypeOf(value, prototype);
}
