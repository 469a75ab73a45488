/** Ctrl+C during a write. By default it ends the process at once, and leaves half of the work. */

export interface Interrupts {
  /** A signal shows here only after an `await`. */
  readonly signal: AbortSignal;
  release(): void;
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Until `release`, these signals do not end the process. */
export function catchInterrupts(): Interrupts {
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  for (const name of SIGNALS) process.on(name, abort);
  return {
    signal: controller.signal,
    release() {
      for (const name of SIGNALS) process.off(name, abort);
    },
  };
}
