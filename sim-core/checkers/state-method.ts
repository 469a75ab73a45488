/** The optional `state()` method of monitors and observers, which the model checker compares. */

/** Returns the object's bound `state()` method, or null if it has none. */
export function findStateMethod<State>(source: { state?(): State }): (() => State) | null {
  return source.state?.bind(source) ?? null;
}
