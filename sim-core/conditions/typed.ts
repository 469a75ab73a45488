/** Deprecated path, kept for outside families. Import from `./parse-event.ts`. */
export * from './parse-event.ts';
export { parseEvent as eventIn } from './parse-event.ts';
