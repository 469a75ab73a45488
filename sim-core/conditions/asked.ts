/** Deprecated path, kept for third-party code. Import from `./required-count.ts`. */
export * from './required-count.ts';
export { countRequired as askedBy } from './required-count.ts';
