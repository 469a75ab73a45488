/** Replay check. Compares a run with the fingerprint stored in its link or run file. */
import { ENGINE_FORMAT } from '../trace/fingerprint.ts';
import type { ParsedLink } from './link.ts';

export interface Replay {
  /** Null if the link has no fingerprint. */
  readonly same: boolean | null;
  readonly sentence: string;
}

/** Compares the fingerprint of the new run with the one in the link or file. */
export function compareReplay(
  link: ParsedLink,
  fingerprint: string,
  where: 'link' | 'file' = 'link',
): Replay {
  const linkFormat = link.format ?? ENGINE_FORMAT;
  if (link.fingerprint === undefined) {
    return { same: null, sentence: `The ${where} has no fingerprint to compare with.` };
  }
  if (link.fingerprint === fingerprint) {
    return { same: true, sentence: `The run is identical (fingerprint ${fingerprint}).` };
  }
  const differ = `The run differs from the one in the ${where} (${link.fingerprint})`;
  if (linkFormat === ENGINE_FORMAT) {
    // Files are easy to edit, and an edited file still has the original run's fingerprint.
    const edited = where === 'file' ? ', or the file was edited' : '';
    return { same: false, sentence: `${differ}: the lesson has changed since${edited}.` };
  }
  const formats = `from format ${linkFormat} to ${ENGINE_FORMAT}`;
  return { same: false, sentence: `${differ}: the engine has changed since (${formats}).` };
}
