/**
 * The command table. It is the one source of the commands' options, of `lightcone help` and of
 * docs/reference/cli.md, which `npx vitest run cli/help/reference.test.ts -u` rewrites.
 */
import { CONVERT, JUDGE, OPEN, TEST } from './other-systems.js';
import { DIFF, LIST, REPLAY, RUN } from './runs.js';
import { CHECK, EXPLORE, INIT, MERGE, SHRINK } from './searches.js';
import { GRADE, SERVE, SITE } from './teaching.js';

/** Help and the reference page list the commands in this order. */
export const COMMANDS = {
  serve: SERVE,
  list: LIST,
  run: RUN,
  replay: REPLAY,
  diff: DIFF,
  init: INIT,
  check: CHECK,
  explore: EXPLORE,
  shrink: SHRINK,
  merge: MERGE,
  judge: JUDGE,
  convert: CONVERT,
  open: OPEN,
  test: TEST,
  site: SITE,
  grade: GRADE,
};

/** @typedef {keyof typeof COMMANDS} Command */

/**
 * @param {string} word
 * @returns {word is Command}
 */
export function isCommand(word) {
  return Object.hasOwn(COMMANDS, word);
}
