/** The shape of a JSON value, without its contents. */

/** Lists each path once, with the type of its value: `.rows[].ok boolean`. */
export function listFields(value: unknown, path = ''): string[] {
  if (value === null) return [`${path} null`];
  if (typeof value !== 'object') return [`${path} ${typeof value}`];
  const inner = Array.isArray(value)
    ? [`${path} array`, ...value.flatMap((item) => listFields(item, `${path}[]`))]
    : [
        `${path} object`,
        ...Object.entries(value).flatMap(([key, item]) => listFields(item, `${path}.${key}`)),
      ];
  return [...new Set(inner)];
}
