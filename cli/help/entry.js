/**
 * The form of an entry in the command table, and the options that several commands share. Text is
 * Markdown with code spans only, except for a command's notes.
 */

/**
 * @typedef {object} Option
 * @property {string} name Without its dashes.
 * @property {'switch' | 'value' | 'list'} kind A list is a value that may be given several times.
 * @property {string} [letter] A one-letter name, as in `-w echo`.
 * @property {string} [placeholder] Stands for the value, as in `--seed n`.
 * @property {string} meaning Has no final full stop, because the default may follow.
 * @property {number | string | undefined} [usual] The default. `cli/help.test.ts` compares a number
 *   with the code.
 *
 * @typedef {object} Entry
 * @property {string} summary The command's line in `lightcone help`.
 * @property {readonly string[]} examples Arguments of `lightcone`. A test runs them all, in order.
 * @property {string} operands The arguments other than options.
 * @property {string} description
 * @property {readonly Option[]} options
 * @property {{ readonly 1?: string, readonly 2?: string }} exits The condition for each exit code,
 *   as a clause. Invalid input always gives 2.
 * @property {string} guide The path of the page that explains the command.
 * @property {readonly string[]} [notes] Paragraphs for the reference page only.
 */

/** @type {(name: string, meaning: string) => Option} */
export const flag = (name, meaning) => ({ name, kind: 'switch', meaning });

/**
 * @type {(name: string, placeholder: string, meaning: string, usual?: number | string) => Option}
 */
export const value = (name, placeholder, meaning, usual) => {
  return { name, kind: 'value', placeholder, meaning, usual };
};

/** @type {typeof value} */
export const list = (...fields) => ({ ...value(...fields), kind: 'list' });

export const JSON_OUTPUT = flag('json', 'Prints JSON');
export const FAMILY = value('family', 'folder', 'Adds the lessons of an outside family');
const TRUST = flag('trust', 'Runs untrusted code with all your rights, and not in QuickJS');

/** The options of every command that takes a lesson or a link. */
export const COMMON = [JSON_OUTPUT, FAMILY, TRUST];

export const VARIANT = value('variant', 'v', 'The variant', 'the first');
export const CORES = value('cores', 'n', 'The workers', 'as many as CPU and memory allow');
export const PORT = value('port', 'n', 'The first port to try', 4173);
export const SHARD = value('shard', '3/8', 'Runs the third of eight shards, for `merge`');
