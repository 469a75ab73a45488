/** Replay check. Compares a run with the fingerprint stored in its link or run file. */
import { ENGINE_FORMAT } from '../base/engine-format.ts';
import type { ParsedLink } from './link.ts';
import { CURRENT_STAMP } from './stamp.ts';

const NOW_ALLOWED =
  'in 0.2.0, a node may have stopped on data or a console call that is now allowed';

export interface Replay {
  /** True if the events are the same. Null if the link has no fingerprint. */
  readonly same: boolean | null;
  /** True if the events are the same, but the verdicts may not be. */
  readonly isPartial?: boolean;
  readonly sentence: string;
}

/**
 * Compares the fingerprint of the new run with the one in the link or file. A fingerprint omits the
 * nodes' states, which the claims of a user's protocol read, so it does not imply their verdicts.
 * @param isCorrected true if a claim of the lesson has been corrected, which can change its verdict
 */
export function compareReplay(
  link: ParsedLink,
  fingerprint: string,
  where: 'link' | 'file' = 'link',
  isCorrected = false,
): Replay {
  const linkFormat = link.format ?? ENGINE_FORMAT;
  if (link.fingerprint === undefined) {
    return { same: null, sentence: `The ${where} has no fingerprint to compare with.` };
  }
  if (link.fingerprint === fingerprint) {
    if (link.spec.code === undefined && !isCorrected)
      return { same: true, sentence: `The run is identical (fingerprint ${fingerprint}).` };
    const events = `The events are the same (fingerprint ${fingerprint}).`;
    return { same: true, isPartial: true, sentence: `${events} The ${where} stores no verdicts.` };
  }
  const differ = `The run differs from the one in the ${where} (${link.fingerprint})`;
  if ((link.revision ?? 0) > CURRENT_STAMP.revision)
    return { same: false, sentence: `${differ}: the ${where} is from a newer Lightcone.` };
  if (linkFormat === ENGINE_FORMAT) {
    // Files are easy to edit, and an edited file still has the original run's fingerprint.
    const edited = where === 'file' ? ', or the file was edited' : '';
    const cause =
      link.spec.code === undefined || link.revision !== undefined
        ? 'either the link was edited, or the lesson has changed since'
        : NOW_ALLOWED;
    return { same: false, sentence: `${differ}: ${cause}${edited}.` };
  }
  const formats = `from format ${linkFormat} to ${ENGINE_FORMAT}`;
  return { same: false, sentence: `${differ}: the engine has changed since (${formats}).` };
}
