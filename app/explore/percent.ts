/** Percentage formatting. */

/** Formats a fraction as "46%". Never rounds to 0 or 100. */
export function percent(share: number): string {
  const whole = Math.round(100 * share);
  if (whole === 0 && share > 0) return `${Number((100 * share).toPrecision(1))}%`;
  return whole === 100 && share < 1 ? 'over 99%' : `${whole}%`;
}
