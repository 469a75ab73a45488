/** The command table as text for a terminal. */
import { COMMANDS } from './table.js';
import { formatUsage, listOptionRows } from './wording.js';

/** The package's folder, as seen from the user's project. */
const PACKAGE = import.meta.url.includes('/node_modules/') ? 'node_modules/lightcone/' : '';
const WIDTH = 80;
/** The column at which the meaning of an option starts. */
const MEANING_COLUMN = 24;

export function describeAllCommands() {
  return [
    'Lightcone is a deterministic simulator of distributed systems.',
    'Usage: lightcone <command> [arguments] [options]',
    '',
    ...Object.entries(COMMANDS).map(([name, { summary }]) => `  ${name.padEnd(9)}${summary}`),
    '',
    'Run “lightcone help <command>” for its examples, options and exit codes.',
    'Run “lightcone --version” for the version.',
    `The manual is in ${PACKAGE}docs/, and in the page at #/docs.`,
  ].join('\n');
}

/** @param {import('./table.js').Command} command */
export function describeCommand(command) {
  const entry = COMMANDS[command];
  const { examples, description, options, exits, guide } = entry;
  const route = `#/${guide.replace(/\.md$/, '')}`;
  return [
    examples.length > 1 ? 'Examples:' : 'Example:',
    ...examples.map((example) => `  lightcone ${example}`),
    '',
    `Usage: lightcone ${formatUsage(command, entry)}`,
    '',
    wrap(description),
    '',
    'Options:',
    ...listOptionRows(options).map(({ names, meaning }) => formatRow(names.join(', '), meaning)),
    '',
    'Exit codes:',
    wrap('Success.', '  0   '),
    ...(exits[1] ? [wrap(`If ${exits[1]}.`, '  1   ')] : []),
    wrap(`If the input is invalid${exits[2] ? `, or if ${exits[2]}` : ''}.`, '  2   '),
    wrap('If Lightcone is not built, has an internal error or cannot print.', '  70  '),
    '',
    wrap(`See ${PACKAGE}${guide}, which the page has at ${route}.`),
  ].join('\n');
}

/** @type {(names: string, meaning: string) => string} */
function formatRow(names, meaning) {
  const label = `  ${names}  `;
  if (label.length <= MEANING_COLUMN) return wrap(meaning, label.padEnd(MEANING_COLUMN));
  return `  ${names}\n${wrap(meaning, ' '.repeat(MEANING_COLUMN))}`;
}

/**
 * Wraps Markdown as plain text, with a hanging indent. A code span of several words gets quotes.
 *
 * @param {string} markdown
 */
function wrap(markdown, label = '') {
  const text = markdown.replace(/`([^`]*)`/g, (_, code) =>
    /^\S+$|^\{/.test(code) ? code : `“${code}”`,
  );
  const lines = [];
  let line = '';
  for (const word of text.split(/\s+/)) {
    if (line !== '' && `${label}${line} ${word}`.length > WIDTH) {
      lines.push(line);
      line = word;
    } else line = line === '' ? word : `${line} ${word}`;
  }
  return label + [...lines, line].join(`\n${' '.repeat(label.length)}`);
}
