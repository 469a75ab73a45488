/** Deprecated path, kept for outside families. Import from `./machine.ts`. */
export * from './machine.ts';
export { defineMachine as chartOf, getWrappedRule as ruleBehind } from './machine.ts';
