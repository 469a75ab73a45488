/** Deprecated path, kept for outside families. Import from `./required-count.ts`. */
export * from './required-count.ts';
export { countRequired as askedBy } from './required-count.ts';
