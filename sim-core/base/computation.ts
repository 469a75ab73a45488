/**
 * Long computations, as generators that yield often. The caller decides when to continue, so it can
 * show progress, serve other requests or cancel.
 */

export type Computation<Value, Interim = unknown> = Generator<Progress<Interim>, Value>;

/** Progress can be costly to describe, so a caller computes only what it shows. */
interface Progress<Interim = unknown> {
  /** One line for the user. */
  readonly text?: (() => string) | undefined;
  /** A line that should stay on the screen, such as a finding. It may be repeated. */
  readonly notice?: string | undefined;
  /** The result so far. */
  readonly result?: (() => Interim) | undefined;
}

export type ProgressListener<Interim = unknown> = (progress: Progress<Interim>) => void;

/** Runs a computation to its end. */
export function finish<Value, Interim>(
  computation: Computation<Value, Interim>,
  onProgress?: ProgressListener<Interim>,
): Value {
  for (let next = computation.next(); ; next = computation.next()) {
    if (next.done) return next.value;
    onProgress?.(next.value);
  }
}

/** Converts a computation's results so far, or drops them. Its final value stays as it is. */
export function* mapInterim<Value, From, To = never>(
  computation: Computation<Value, From>,
  convert?: (result: From) => To,
): Computation<Value, To> {
  for (let next = computation.next(); ; next = computation.next()) {
    if (next.done) return next.value;
    const { text, notice, result } = next.value;
    yield { text, notice, result: result && convert && (() => convert(result())) };
  }
}
