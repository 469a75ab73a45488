/**
 * `lightcone help` and `lightcone --version`. This file and `help/` are plain JavaScript, so that
 * they print without the TypeScript loader. The compiler still type-checks them.
 */
import { readFileSync } from 'node:fs';

/**
 * Returns the help or version text that the arguments ask for, or null if `main.ts` has to run. It
 * also reports an unknown command.
 *
 * @param {readonly string[]} args
 * @returns {Promise<string | null>}
 */
export async function getHelpText(args) {
  if (args[0] === '--version') return readVersion();
  const topic = findHelpTopic(args);
  if (topic === null) return null;
  // Every command passes through this file, so the table loads only now.
  const { describeAllCommands, describeCommand } = await import('./help/text.js');
  const { isCommand } = await import('./help/table.js');
  if (topic === '') return describeAllCommands();
  return isCommand(topic) ? describeCommand(topic) : null;
}

/**
 * Returns the word that the user wants help on, '' for the overview, or null for no help.
 *
 * @param {readonly string[]} args
 * @returns {string | null}
 */
export function findHelpTopic(args) {
  // The arguments after -- are a tested program's.
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  if (args.length > 0 && !own.some(isHelp)) return null;
  const [topic = ''] = own.filter((arg) => !isHelp(arg));
  return topic.startsWith('-') ? '' : topic;
}

/** @param {string} word */
function isHelp(word) {
  return ['help', '--help', '-h'].includes(word);
}

/** @returns {string} */
function readVersion() {
  const manifest = readFileSync(new URL('../package.json', import.meta.url), 'utf8');
  return JSON.parse(manifest).version;
}
