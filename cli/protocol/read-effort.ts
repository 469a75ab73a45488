/** `--effort`, which scales the budget of the guided search. */
import { quoted } from '../../sim-core/base/text/quoted.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { DEFAULT_EFFORT, MAX_EFFORT } from '../../sim-core/reports/guided.ts';
import { parseNumber, type Arguments } from '../input/arguments.ts';

/** The effort may be a fraction. 0 skips the guided search. */
export function readEffort({ values }: Arguments): Result<number> {
  const text = values.get('effort') ?? String(DEFAULT_EFFORT);
  return /^(?:\d+\.?\d*|\.\d+)$/.test(text) && Number(text) <= MAX_EFFORT
    ? ok(Number(text))
    : err(`--effort should be a number from 0 to ${MAX_EFFORT}, not ${quoted(parseNumber(text))}.`);
}
