/**
 * Fast formatting of an integer between two fixed texts. A template literal gives V8 a rope, which
 * it has to flatten before hashing, and keeps the digits in a cache that burdens the collector.
 */

const MAX_DIGITS = 9;
const ZERO = 0x30;

/** Returns a function that is equivalent to `${prefix}${value}${suffix}`. */
export function createIntegerFormatter(prefix: string, suffix: string): (value: number) => string {
  const templates = Array.from({ length: MAX_DIGITS + 1 }, (_, digits) =>
    `${prefix}${'0'.repeat(digits)}${suffix}`.split('').map((unit) => unit.charCodeAt(0)),
  );
  return (value) => {
    let digits = 1;
    for (let limit = 10; limit <= value && digits <= MAX_DIGITS; limit *= 10) digits++;
    const units = templates[digits];
    if (!units || value < 0 || !Number.isInteger(value)) return `${prefix}${value}${suffix}`;
    for (let rest = value; digits > 0; digits--, rest = Math.floor(rest / 10)) {
      units[prefix.length + digits - 1] = ZERO + (rest % 10);
    }
    return String.fromCharCode(...units);
  };
}
