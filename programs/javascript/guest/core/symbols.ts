/** The symbols by which Node's objects take part in `using` and `util.promisify`. */

export const DISPOSE: symbol = Reflect.get(Symbol, 'dispose');
export const ASYNC_DISPOSE: symbol = Reflect.get(Symbol, 'asyncDispose');
export const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');
