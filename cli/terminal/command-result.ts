/** The result of a command: standard output, error messages and exit code. */
import { toProblem, type Details, type Problem, type Result } from '../../sim-core/base/result.ts';

/** The details are those of the last error. */
export interface CommandResult extends Details {
  /** Text for standard output; '' for none. */
  readonly out: string;
  /** Messages for standard error. */
  readonly errors: readonly string[];
  /** Present if the errors precede the output, because its summary should come last. */
  readonly areErrorsFirst?: true;
  readonly exit: ExitCode;
}

/** 0: success. 1: a check failed. 2: invalid input, a run that was cut off, or no verdict. */
export type ExitCode = 0 | 1 | 2;

export function commandResult(out: string, exit: ExitCode = 0): CommandResult {
  return { out, errors: [], exit };
}

/** Rejects invalid input with an error message and exit code 2. */
export function inputError(problem: string | Problem): CommandResult {
  const { error, ...details } = toProblem(problem);
  return { out: '', errors: [error], ...details, exit: 2 };
}

/** Formats a job's result, or reports its error. */
export function formatResult<Value, Context>(
  result: Result<Value>,
  format: (value: Value, context: Context) => CommandResult,
  context: Context,
): CommandResult {
  return result.ok ? format(result.value, context) : inputError(result);
}

export function toJson(value: unknown): string {
  return JSON.stringify(value, null, 2);
}
