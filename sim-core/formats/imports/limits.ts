/** Limits on the files of other tools. `docs/reference/imports.md` states them. */

/** The limit for all files of one input together, both before and after decompression. */
export const MAX_INPUT_BYTES = 256 * 1024 * 1024;

export const INPUT_TOO_LARGE =
  'The input is larger than the limit of 256 MiB, which also applies after decompression. ' +
  'Split it, or export a shorter time.';

export const MAX_FILES = 20_000;

export const TOO_MANY_FILES = 'There are more than 20,000 files. Open the folder of one run.';
