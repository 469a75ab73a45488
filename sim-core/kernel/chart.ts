/** Deprecated path, kept for third-party code. Import from `./machine.ts`. */
export * from './machine.ts';
export { defineMachine as chartOf, getWrappedRule as ruleBehind } from './machine.ts';
