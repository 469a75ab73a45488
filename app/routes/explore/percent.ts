/** Percentage formatting. */

/** Formats a fraction as "46%". Never rounds to 0 or 100. */
export function formatPercent(fraction: number): string {
  const whole = Math.round(100 * fraction);
  if (whole === 0 && fraction > 0) return `${Number((100 * fraction).toPrecision(1))}%`;
  return whole === 100 && fraction < 1 ? 'over 99%' : `${whole}%`;
}
