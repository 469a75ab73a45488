/** JSON serialisation of objects that preserves the caller's field order. */

/** A name, and the JSON text of its value. */
export type Field = readonly [name: string, text: string];

export function formatObject(fields: readonly Field[]): string {
  return `{${fields.map(([name, text]) => `${JSON.stringify(name)}:${text}`).join(',')}}`;
}
