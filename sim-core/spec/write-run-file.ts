/**
 * Run file writer. The reader is separate, in `run-file.ts`, so that the page loads its parser only
 * when a file is opened.
 */
import type { Link } from './link.ts';
import { packStamp } from './stamp.ts';

export const RUN_FORMAT = 'lightcone-run';
export const RUN_VERSION = 1;

/** Maximum size in bytes, which is enough for the most interventions that a link holds. */
export const MAX_RUN_FILE_SIZE = 400_000;

export const MAX_TITLE_LENGTH = 200;

export function writeRunFile({ spec, view, fingerprint, ...stamp }: Link, title: string): string {
  const file = {
    format: RUN_FORMAT,
    version: RUN_VERSION,
    title: title.slice(0, MAX_TITLE_LENGTH),
  };
  const engine = packStamp(stamp);
  return `${JSON.stringify({ ...file, spec, view, fingerprint, engine }, null, 2)}\n`;
}
