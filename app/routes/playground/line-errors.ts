/** Extracts errors in the user's code from the messages of the loader and from verdicts. */
import type { Verdict } from '../../../sim-core/checkers/claim.ts';
import type { LineError } from './editor/code-editor.ts';

/** Splits "S1 fails. Line 8: …" into its line and the rest. */
export function parseLineError(text: string): LineError {
  const [marker = '', line = 0] = LINE.exec(text) ?? [];
  const message = text.replace(marker, '');
  return { line: Number(line), message };
}

export function listRunErrors(verdicts: readonly Verdict[]): readonly LineError[] {
  return verdicts
    .filter(
      ({ claim, outcome, sentence }) =>
        outcome !== 'holds' && (claim === 'no-errors' || LINE.test(sentence)),
    )
    .map(({ sentence }) => parseLineError(sentence));
}

const LINE = /\bLine (\d+): /;
