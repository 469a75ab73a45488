/** Phrases made from the command table, which the terminal and the reference page share. */

/** @import { Entry, Option } from './entry.js' */

/** @type {(command: string, entry: Entry) => string} */
export const formatUsage = (command, { operands }) => {
  const [before = '', rest] = operands.split(/ (?=\[-- )/);
  return [command, before, '[options]', rest].filter(Boolean).join(' ');
};

/**
 * Returns a row for each option. Neighbours with the same meaning share one.
 *
 * @param {readonly Option[]} options
 */
export function listOptionRows(options) {
  /** @type {{ names: string[], meaning: string }[]} */
  const rows = [];
  for (const option of options) {
    const last = rows.at(-1);
    const meaning = describeOption(option);
    if (last?.meaning === meaning) last.names.push(formatOption(option));
    else rows.push({ names: [formatOption(option)], meaning });
  }
  return rows;
}

/** @param {Option} option */
function formatOption({ name, letter, placeholder }) {
  return [letter && `-${letter},`, `--${name}`, placeholder].filter(Boolean).join(' ');
}

/** @param {Option} option */
function describeOption({ kind, meaning, usual }) {
  const shown = typeof usual === 'number' ? ` ${usual}` : `: ${usual}`;
  const asides = [usual !== undefined && `default${shown}`, kind === 'list' && 'repeatable'];
  const aside = asides.filter(Boolean).join('; ');
  return `${meaning.replace(/\s+/g, ' ')}${aside && ` (${aside})`}.`;
}
