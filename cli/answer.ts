/** The result of a command: standard output, error messages and exit code. */
export interface Answer {
  /** Text for standard output; '' for none. */
  readonly out: string;
  /** Messages for standard error. */
  readonly errors: readonly string[];
  readonly exit: Exit;
}

/** 0: success. 1: a check failed. 2: invalid input, a run that was cut off, or no verdict. */
export type Exit = 0 | 1 | 2;

export function answer(out: string, exit: Exit = 0): Answer {
  return { out, errors: [], exit };
}

/** Rejects invalid input with an error message and exit code 2. */
export function refusal(sentence: string): Answer {
  return { out: '', errors: [sentence], exit: 2 };
}

export function json(value: unknown): string {
  return JSON.stringify(value, null, 2);
}
