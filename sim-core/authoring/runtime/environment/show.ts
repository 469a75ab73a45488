/** A user's value in an error message. */
import { checkValue } from '../memory/stand-ins.ts';

export function show(value: unknown): string {
  if (typeof value === 'string') return `“${value.slice(0, 60)}”`;
  if (Array.isArray(value)) return `[${value.slice(0, 4).map(show).join(', ')}]`;
  if (typeof checkValue(value) === 'function') return 'a function';
  if (typeof value === 'bigint') return `${value}n`;
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}
