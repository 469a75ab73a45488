/** The optional `state()` method of monitors and observers, which the model checker compares. */

/** Returns the object's bound `state()` method, or null if `state` is absent or is data. */
export function findStateMethod<State>(source: { state?(): State }): (() => State) | null {
  return typeof source.state === 'function' ? source.state.bind(source) : null;
}
