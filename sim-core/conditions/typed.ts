/** Deprecated path, kept for third-party code. Import from `./parse-event.ts`. */
export * from './parse-event.ts';
export { parseEvent as eventIn } from './parse-event.ts';
