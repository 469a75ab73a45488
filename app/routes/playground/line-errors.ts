/** Errors in the user's code, from the loader and from verdicts, as the editor shows them. */
import { withLine, type Problem } from '../../../sim-core/base/result.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import type { LineError } from './editor/code-editor.ts';

/**
 * The editor shows the line before the message, so the message need not repeat it. An imported file
 * is not in the editor, so only the message names its line.
 */
export function toLineError({ error, line = 0, file }: Problem): LineError {
  if (file !== undefined) return { line: 0, message: error };
  const { error: place } = withLine(line, '');
  return { line, message: error.replace(place, '') };
}

export function listRunErrors(verdicts: readonly Verdict[]): readonly LineError[] {
  return verdicts
    .filter(({ code }) => code === 'handler-error' || code === 'claim-error')
    .map(({ sentence, line, file }) => toLineError({ error: sentence, line, file }));
}
