/** The symbols by which Node's objects take part in `using` and `util.promisify`. */

// Before Node 24, only the host's own realm has these.
for (const name of ['dispose', 'asyncDispose'])
  if (!(name in Symbol)) Reflect.set(Symbol, name, Symbol.for(`nodejs.${name}`));

export const DISPOSE: symbol = Reflect.get(Symbol, 'dispose');
export const ASYNC_DISPOSE: symbol = Reflect.get(Symbol, 'asyncDispose');
export const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');
